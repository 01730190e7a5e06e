package dev.latchkey.rotation;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a keyset rotates.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.RotationPolicy}
 */
@Deprecated(since = "0.1")
public record RotationPolicy(
    @Nullable Duration period,
    Duration propagation,
    Duration emergencyPropagation,
    boolean rejectCompromised,
    @Nullable Long maxOperations,
    @Nullable Duration decryptFor,
    @Nullable Duration destroyAfter) {}
