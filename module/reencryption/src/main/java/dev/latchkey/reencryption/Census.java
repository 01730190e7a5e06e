package dev.latchkey.reencryption;

import java.util.Map;

/**
 * How many ciphertexts are encrypted with each key.
 *
 * @deprecated use {@link Reencryption.KeyCounts}
 */
@Deprecated(since = "0.1")
public record Census(Map<Long, Long> counts, long unknown) {

  public Census {
    counts = Map.copyOf(counts);
  }

  /** Returns how many ciphertexts are encrypted with a key. */
  public long under(long keyId) {
    return counts.getOrDefault(keyId, 0L);
  }
}
