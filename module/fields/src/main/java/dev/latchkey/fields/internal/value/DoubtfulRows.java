package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.internal.codec.FieldCodec;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Finds the rows that a run must leave: those that fail, and those that only seem to decrypt. Among
 * rows of another key, a cipher without authentication returns some plausible values, so each row
 * is judged with the old rows on both sides of it.
 *
 * <p>Rows that have moved are not evidence. So the rows that one run leaves have even more failures
 * around them in the next run, and stay again.
 */
public final class DoubtfulRows {

  /** How many rows on each side are the neighbors of a row. */
  private static final int REACH = 100;

  /** After so many average distances between failures without one, the other key has ended. */
  private static final int GAPS = 10;

  /** Fewer failures among the neighbors are taken for damaged rows. */
  private static final int SEVERAL = 5;

  private record Row(long name, Reading reading) {}

  private final FormerCipher converter;
  private final FieldCodec<?> codec;
  private final List<Row> window = new ArrayList<>();
  private final LongStream.Builder found = LongStream.builder();

  /** The place in the window of the next row to judge. */
  private int place;

  private String readable = "";
  private @Nullable Boolean decryptsAnything;

  public DoubtfulRows(ValueCipher<?> cipher) {
    this.converter = Objects.requireNonNull(cipher.former()).inBackground();
    this.codec = cipher.codec();
  }

  /** Whether one text shows a sign of another key. Adds no row. */
  public boolean isBad(String stored) {
    return Reading.of(stored, converter, codec).isBad();
  }

  /** Adds the next row, whose text is neither blank nor a ciphertext of Latchkey. */
  public void add(long name, String stored) {
    Reading reading = Reading.of(stored, converter, codec);
    if (reading != Reading.NEUTRAL) {
      readable = reading.hasFailed() ? readable : stored;
      window.add(new Row(name, reading));
      if (window.size() - place > REACH) {
        judgeNext();
      }
    }
  }

  /** Returns the sorted names of the rows to leave. */
  public long[] finish() {
    while (place < window.size()) {
      judgeNext();
    }
    return found.build().sorted().toArray();
  }

  private void judgeNext() {
    Row row = window.get(place);
    if (row.reading.hasFailed() || isDoubtful(row.reading)) {
      found.add(row.name);
    }
    if (place < REACH) {
      place++;
    } else {
      window.removeFirst();
    }
  }

  private boolean isDoubtful(Reading own) {
    boolean nullsCount =
        count(-REACH, REACH, it -> it == Reading.NULL_OR_FAILED) > 0 && mayBeGarbage(own);
    Predicate<Reading> isEvidence = it -> nullsCount || it != Reading.NULL_OR_FAILED;
    Predicate<Reading> isBad = isEvidence.and(Reading::isBad);
    int bad = count(-REACH, REACH, isBad);
    if (bad == 0) {
      return false;
    }
    int failed = count(-REACH, REACH, isEvidence.and(Reading::hasFailed));
    if (2 * failed > count(-REACH, REACH, isEvidence)) {
      return true;
    }
    // valid padding is rare, so odd values that outnumber the failures are real
    if (own.isOdd() && failed > 1 + count(-REACH, REACH, Reading::isOdd)) {
      return true;
    }
    if (own == Reading.CONVINCING || bad < SEVERAL) {
      return false;
    }
    if (decryptsAnything()) {
      int margin = margin(isBad);
      return count(-margin, margin, isBad) > 0
          || (count(-REACH, 0, isBad) > 0 && count(0, REACH, isBad) > 0);
    }
    // only text shows garbage, so another value may be the first or last row of another key
    return !codec.type().hasRawClass(String.class)
        && (count(-SEVERAL - 1, 0, isBad) >= SEVERAL || count(0, SEVERAL + 1, isBad) >= SEVERAL);
  }

  /**
   * Whether a wrong key could have produced a value. Only then do the nulls around the value count
   * as failures. A type such as a number or a boolean shows no garbage.
   */
  private boolean mayBeGarbage(Reading own) {
    Class<?> type = codec.type().getRawClass();
    return own.isOdd()
        || (type != String.class && ClassUtils.isSimpleValueType(type))
        || (own != Reading.CONVINCING && decryptsAnything());
  }

  /** How many rows can look right in succession, where rows fail as often as the neighbors do. */
  private int margin(Predicate<Reading> isBad) {
    IntSummaryStatistics bad =
        IntStream.range(0, window.size())
            .filter(i -> isBad.test(window.get(i).reading))
            .summaryStatistics();
    return GAPS + GAPS * (bad.getMax() - bad.getMin()) / (int) bad.getCount();
  }

  private boolean decryptsAnything() {
    if (decryptsAnything == null) {
      decryptsAnything = converter.probes().decryptsAnything(readable, codec);
    }
    return decryptsAnything;
  }

  /** Counts between two distances from the row that is judged, both included. */
  private int count(int from, int to, Predicate<Reading> test) {
    int count = 0;
    for (int i = Math.max(0, place + from); i <= Math.min(window.size() - 1, place + to); i++) {
      count += test.test(window.get(i).reading) ? 1 : 0;
    }
    return count;
  }
}
