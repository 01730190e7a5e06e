package dev.latchkey.fields.internal.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test knows which rows have another key, and repeats the run on the rows that it leaves. */
@Tag("slow")
class DoubtfulRowsTests {

  private static final int ROWS = 2_000;

  @ParameterizedTest
  @CsvSource({"CTR,UTF-8,1,80", "CBC,ISO-8859-1,9,0", "GCM,UTF-8,3,0"})
  void leavesEveryRowOfAnotherKeyAndFewOthers(String mode, String charset, int length, int margin) {
    for (int size : List.of(30, 1_000)) {
      IntPredicate block = id -> id >= 500 && id < 500 + size;

      assertThat(left(mode, charset, id -> digits(id, length), block))
          .containsAll(ids(block))
          .hasSizeLessThanOrEqualTo(size + margin);
    }
    for (IntPredicate mixed :
        List.<IntPredicate>of(id -> id % 2 == 0, id -> id % 4 == 0, id -> id % 5 != 0)) {
      assertThat(left(mode, charset, id -> digits(id, length), mixed)).containsAll(ids(mixed));
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"CTR,UTF-8,3,50", "CTR,ISO-8859-1,4,80", "CTR,UTF-8,16,0", "CBC,UTF-8,3,0"})
  void leavesEveryRowOfAnotherKeyWithOtherLengthsAndCharsets(
      String mode, String charset, int length, int margin) {
    leavesEveryRowOfAnotherKeyAndFewOthers(mode, charset, length, margin);
  }

  @ParameterizedTest
  @CsvSource({"GCM,3,3", "CBC,3,3", "CTR,16,3"})
  void movesTheRowsBetweenFailuresIfChanceCannotExplainThem(String mode, int length, int step) {
    IntPredicate other = id -> id % step == 1;

    assertThat(left(mode, "UTF-8", id -> digits(id, length), other)).isEqualTo(ids(other));
  }

  @Test
  void movesShortValuesBesideAFewDamagedRows() {
    IntPredicate other = id -> id % 100 == 1;

    assertThat(left("CTR", "UTF-8", id -> digits(id, other.test(id) ? 20 : 3), other))
        .isEqualTo(ids(other));
  }

  @Test
  void movesRealValuesWithControlCharacters() {
    IntPredicate other = id -> id % 30 == 1;

    assertThat(left("CBC", "UTF-8", id -> "O" + (char) (id < 900 ? 0x92 : 0x1F) + id, other))
        .isEqualTo(ids(other));
  }

  private static String digits(int id, int length) {
    return "%020d".formatted(id).substring(20 - length);
  }

  private static List<Integer> ids(IntPredicate test) {
    return IntStream.range(0, ROWS).filter(test).boxed().toList();
  }

  private static List<Integer> left(
      String mode, String charset, IntFunction<String> value, IntPredicate hasOtherKey) {
    OldCipher own = new OldCipher(mode, charset, 1);
    OldCipher other = new OldCipher(mode, charset, 2);
    List<String> texts =
        IntStream.range(0, ROWS)
            .mapToObj(id -> (hasOtherKey.test(id) ? other : own).encrypt(value.apply(id)))
            .toList();
    ValueCipher<String> column =
        OldCipher.column(OldCipher.converter("Old", own::encrypt, own::decrypt));
    List<Integer> left = ids(id -> true);
    for (int run = 0; run < 3; run++) {
      DoubtfulRows rows = new DoubtfulRows(column);
      left.forEach(id -> rows.add(id, texts.get(id)));
      left = LongStream.of(rows.finish()).mapToObj(id -> (int) id).toList();
    }
    return left;
  }
}
