package dev.latchkey.keyset;

import java.time.Instant;
import java.util.List;

/**
 * Encloses the receipt of a destroyed key.
 *
 * @deprecated use {@link dev.latchkey.key.KeyDestruction}
 */
@Deprecated(since = "0.1")
public final class KeyDestruction {

  private KeyDestruction() {}

  /** The evidence that the bytes of a key are gone, and the places that are beyond reach. */
  public record Receipt(Instant verifiedAt, List<String> evidence, List<String> beyondReach) {
    public Receipt {
      evidence = List.copyOf(evidence);
      beyondReach = List.copyOf(beyondReach);
    }
  }
}
