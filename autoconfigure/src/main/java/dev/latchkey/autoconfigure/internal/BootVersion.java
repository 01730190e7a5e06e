package dev.latchkey.autoconfigure.internal;

import org.springframework.boot.SpringBootVersion;

/** A version of Spring Boot, such as {@code 4.1.2} or {@code 4.2.0-M1}. */
public record BootVersion(String text) {

  /** The version on the class path. */
  public static BootVersion current() {
    return new BootVersion(String.valueOf(SpringBootVersion.getVersion()));
  }

  /** Whether this version precedes a minor version. One that cannot be parsed does not. */
  public boolean isBefore(BootVersion other) {
    try {
      return number(0) < other.number(0)
          || (number(0) == other.number(0) && number(1) < other.number(1));
    } catch (NumberFormatException | IndexOutOfBoundsException ex) {
      return false;
    }
  }

  private int number(int position) {
    return Integer.parseInt(text.split("\\.", -1)[position]);
  }

  @Override
  public String toString() {
    return text;
  }
}
