package dev.latchkey.keyset;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Encloses the usage counts of a key.
 *
 * @deprecated use {@link dev.latchkey.key.KeyUsage}
 */
@Deprecated(since = "0.1")
public final class KeyUsage {

  private KeyUsage() {}

  /** How often this instance used a key. */
  public record Count(long protectedCount, long processedCount, @Nullable Instant lastProcessed) {

    /** A key that was not used. */
    public static final Count ZERO = new Count(0, 0, null);
  }
}
