package dev.latchkey.fields;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Normalization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalizationTests {

  @ParameterizedTest
  @CsvSource({
    "a@b.c, a@b.c, true, true, true",
    "\u00e9, e\u0301, false, true, true",
    "A@B.c, a@b.C, false, false, true",
    "STRASSE, stra\u00dfe, false, false, true",
    "\uff21, a, false, false, true",
    "a, b, false, false, false"
  })
  void treatsTextsAsEqual(String one, String other, boolean none, boolean unicode, boolean any) {
    assertThat(equal(Normalization.NONE, one, other)).isEqualTo(none);
    assertThat(equal(Normalization.UNICODE, one, other)).isEqualTo(unicode);
    assertThat(equal(Normalization.IGNORE_CASE, one, other)).isEqualTo(any);
  }

  @ParameterizedTest
  @CsvSource({
    "Mike@Example.com, mike@example.com, true",
    "m\u0131ke, mike, false",
    "M\u0130KE, mike, false",
    "STRA\u1e9eE, strasse, true",
    "\u039f\u0394\u039f\u03a3, \u03bf\u03b4\u03bf\u03c3, true",
    "\u03bf\u03c2, \u03bf\u03c3, true",
    "\u00c9, e\u0301, true",
    "\u00e9, e, false",
    "\uff21, a, true"
  })
  void foldsCaseAsUnicodeDoes(String one, String other, boolean isEqual) {
    assertThat(equal(Normalization.CASE_FOLD, one, other)).isEqualTo(isEqual);
  }

  private static boolean equal(Normalization by, String one, String other) {
    return by.apply(one).equals(by.apply(other));
  }
}
