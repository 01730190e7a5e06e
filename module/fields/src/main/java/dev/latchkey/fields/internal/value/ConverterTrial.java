package dev.latchkey.fields.internal.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.codec.UnfaithfulValueException;
import dev.latchkey.internal.problem.Request;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides from the rows of a column whether the {@link FormerCipher} of this process has their key.
 * With a wrong key, a cipher without authentication returns a plausible value for about two short
 * rows in a million, so no single row can decide that.
 */
public final class ConverterTrial {

  /** How many rows have to pass or fail, unless the table ends. */
  private static final int ROWS = 200;

  private static final int NAMED = 5;

  /** How many different texts in a row prove the key, although the first rows have failed. */
  private static final int STREAK = 50;

  private final ValueCipher<?> cipher;
  private final FormerCipher converter;
  private final List<String> ids = new ArrayList<>();
  private final Set<Integer> streak = new HashSet<>();
  private long later;
  private String reason = "";
  private long moved;
  private long unchanged;
  private long ambiguous;
  private int passed;
  private int failed;
  private boolean hasGarbage;
  private boolean hasEncrypted;

  public ConverterTrial(ValueCipher<?> cipher, FormerCipher converter) {
    this.cipher = cipher;
    this.converter = converter.inBackground();
  }

  /**
   * Whether further rows are needed. Rows that come back unchanged do not count: a tolerant
   * converter with a wrong key returns nearly all rows that way, and only the rest show garbage.
   */
  public boolean isOpen() {
    return passed + failed < ROWS;
  }

  /** Whether further rows cannot change the result. */
  public boolean isDecided(boolean decrypts) {
    return !isOpen() && (decrypts || isProven(/* decrypts= */ false));
  }

  /** Whether any row has shown a text that the converter may have written. */
  public boolean hasOldRows() {
    return passed + failed + unchanged + ambiguous > 0;
  }

  /**
   * A later streak shows that the key reads some rows, but not that it is the key to write with.
   * For writing, each null that may hide a failure also counts against the key.
   */
  private boolean isProven(boolean decrypts) {
    return (passed > 0 && passed >= failed + (decrypts ? ambiguous : 0))
        || (!decrypts && streak.size() >= STREAK);
  }

  /** Tries a row. A blank text proves nothing, since converters pass it on without their key. */
  public void add(byte[] stored, Supplier<String> id) {
    String text = new String(stored, UTF_8);
    if (!cipher.isPlaintext(stored, StoredForm.TEXT)) {
      moved++;
    } else if (!text.isBlank() && isOpen()) {
      add(text, cipher.codec(), id);
    } else if (!text.isBlank()) {
      seekStreak(text);
    }
  }

  /** The first rows may have an earlier key. With a wrong key, few further rows are tried. */
  private void seekStreak(String stored) {
    if (streak.size() < STREAK && (!streak.isEmpty() || ++later % STREAK == 0)) {
      Reading reading = Reading.of(stored, converter, cipher.codec());
      if (reading == Reading.NEUTRAL || reading == Reading.NULL_OR_FAILED) {
        return;
      }
      if (reading.isBad()) {
        streak.clear();
      } else {
        streak.add(stored.hashCode());
      }
    }
  }

  private <T> void add(String stored, FieldCodec<T> codec, Supplier<String> id) {
    try {
      if (FormerCipher.looksGarbled(
          converter.readPlausible(stored, codec, /* takesPlaintext= */ false), codec)) {
        failed++;
        hasGarbage = true;
        note(id, converter + " returned control characters, as with a wrong key");
      } else {
        passed++;
      }
    } catch (FormerCipher.Failure ex) {
      boolean isPlaintext = ex.sign == FormerCipher.Sign.PLAINTEXT;
      boolean isUnchanged = ex.sign == FormerCipher.Sign.UNCHANGED;
      if ((isPlaintext || isUnchanged) && converter.acceptsUnchanged() && !hasEncrypted) {
        requireEncryption(stored);
      }
      if (ex.sign == FormerCipher.Sign.NULL_OR_FAILURE) {
        ambiguous++;
        return;
      }
      if (isPlaintext || ex.sign == FormerCipher.Sign.NULL) {
        return;
      }
      // bytes show no garbage, so only the unchanged rows reveal a wrong key
      boolean isSkipped = isUnchanged && !codec.type().hasRawClass(byte[].class);
      unchanged += isSkipped ? 1 : 0;
      failed += isSkipped ? 0 : 1;
      note(id, String.valueOf(ex.getMessage()));
    } catch (UnfaithfulValueException ex) {
      failed++;
      note(id, converter + " returned a value that cannot be encrypted");
    }
  }

  /** Without its key, a converter may return every text unchanged. */
  private void requireEncryption(String stored) {
    hasEncrypted = converter.probes().encrypts(stored, cipher.codec());
    if (!hasEncrypted) {
      throw new LatchkeyException(
          "%s is refused for %s: %s does not encrypt a test value in this process. Supply the key and the settings that the converter has in the application"
              .formatted(Request.ACCEPT_UNCHANGED, cipher, converter),
          "Then repeat the run.");
    }
  }

  private void note(Supplier<String> id, String why) {
    reason = ids.isEmpty() ? why : reason;
    if (ids.size() < NAMED) {
      ids.add(id.get());
    }
  }

  /**
   * Fails unless a run may write to the table.
   *
   * @param rows plural noun for messages
   * @param decrypts whether the run writes through the converter, and so needs a row as evidence
   */
  public void require(String rows, boolean decrypts) {
    long unread = failed + unchanged;
    boolean isProven = isProven(decrypts);
    // rows that each fail on their own must not block every later rotation
    boolean areStrays = !decrypts && isOpen() && !hasGarbage && unread < moved;
    if (!isProven && !areStrays && unread > 0) {
      throw new LatchkeyException(
          "Nothing was written to the %s: %s cannot read %s of %s sampled rows, so this process probably lacks the old key. Supply the key and the settings that the converter has in the application. ID %s: %s"
              .formatted(
                  rows, converter, unread, unread + passed, String.join(", ID ", ids), reason),
          "If the key is right, these rows may have another key: give that key to the converter in the process of the action, or save their right values with a JPQL update. Then repeat the run.");
    }
    if (!isProven && decrypts && moved > 0) {
      throw new LatchkeyException(
          "Nothing was written to the %s: no row shows whether %s has the old key in this process. Save one value through an instance in the mode write%s"
              .formatted(
                  rows,
                  converter,
                  ambiguous > 0 ? ", and set the rows that hold its text for null to NULL" : ""),
          "Then repeat the run.");
    }
  }
}
