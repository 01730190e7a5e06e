package dev.latchkey.rotation;

/**
 * The type of the {@link RotationStatus} bean.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.RotationStatus}
 */
@Deprecated(since = "0.1")
public interface RotationService extends RotationStatus {}
