package dev.latchkey.rotation;

import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.keyset.KeyUsage;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The status of a keyset. It has {@link #metadata()} instead of {@code snapshot()}, which exposed
 * private keys.
 *
 * @deprecated use {@link dev.latchkey.key.rotation.KeysetStatus}
 */
@Deprecated(since = "0.1")
public record KeysetStatus(
    KeysetDefinition definition,
    KeysetMetadata metadata,
    NextStep next,
    Freshness freshness,
    boolean frozen,
    @Nullable String problem,
    Counts counts,
    Map<Long, KeyUsage.Count> usage,
    OptionalLong activeKeyTotal,
    Map<Long, OpenDestruction> openDestructions) {

  /** What this instance has done since it started. */
  public record Counts(long refreshes, long failures, long rotations, long failedRotations) {}
}
