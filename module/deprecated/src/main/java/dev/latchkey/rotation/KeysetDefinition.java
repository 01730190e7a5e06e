package dev.latchkey.rotation;

import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.keyset.KeysetAccess;
import dev.latchkey.keyset.KeysetId;

/**
 * The configuration of a keyset.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.KeysetStatus}
 */
@Deprecated(since = "0.1")
public record KeysetDefinition(
    KeysetId id,
    KeysetTemplate template,
    RotationPolicy policy,
    boolean createIfAbsent,
    KeysetAccess access) {}
