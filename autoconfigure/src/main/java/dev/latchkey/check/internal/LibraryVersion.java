package dev.latchkey.check.internal;

import java.math.BigInteger;
import java.util.Arrays;
import org.springframework.boot.SpringBootVersion;

/** A version of Spring Boot or of another library, such as {@code 4.1.2} or {@code 4.2.0-M1}. */
public record LibraryVersion(String text) {

  /** Returns the version of Spring Boot on the class path. */
  public static LibraryVersion ofSpringBoot() {
    return new LibraryVersion(String.valueOf(SpringBootVersion.getVersion()));
  }

  /**
   * Whether this version precedes another. A milestone counts as its release, and a missing number
   * as zero. A text that does not begin with a number precedes no version.
   */
  public boolean isBefore(LibraryVersion other) {
    BigInteger[] own = numbers();
    BigInteger[] others = other.numbers();
    BigInteger[] padded = new BigInteger[others.length];
    Arrays.setAll(padded, i -> i < own.length ? own[i] : BigInteger.ZERO);
    return own.length > 0 && Arrays.compare(padded, others) < 0;
  }

  private BigInteger[] numbers() {
    return Arrays.stream(text.split("[.-]", -1))
        .takeWhile(part -> part.matches("\\d+"))
        .map(BigInteger::new)
        .toArray(BigInteger[]::new);
  }

  @Override
  public String toString() {
    return text;
  }
}
