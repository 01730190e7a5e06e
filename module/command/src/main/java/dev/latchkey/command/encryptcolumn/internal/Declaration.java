package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.annotation.Plaintext;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the classes of the application say about an attribute, beyond the names of its ciphertexts.
 *
 * @param name such as {@code Customer.email}
 * @param isLocated whether its table, its column and the ID of its rows are certain
 * @param plaintextBytes how many bytes its declared length allows; 0 if none is declared
 * @param isUnique whether its mapping declares the column unique
 * @param refusedMethods a sentence for each repository method that will stop working
 */
record Declaration(
    String name,
    boolean isLocated,
    long plaintextBytes,
    boolean isUnique,
    Plaintext plaintext,
    @Nullable Index index,
    List<String> refusedMethods) {

  /** Hibernate's length of a column for which none is declared. */
  private static final int DEFAULT_LENGTH = 255;

  private static final long BYTES_PER_CHARACTER = 4;

  /** As at startup, where a constraint of Bean Validation replaces the length of the column. */
  static long plaintextBytes(CompiledClass.Field field) {
    CompiledClass.Annotations annotations = field.annotations();
    int length =
        Stream.of(
                Stream.ofNullable(annotations.value("Size", "max")),
                Stream.ofNullable(annotations.value("Length", "max")),
                Stream.ofNullable(annotations.value("Column", "length")))
            .flatMap(values -> values)
            .filter(Integer.class::isInstance)
            .map(Integer.class::cast)
            .findFirst()
            .orElse(DEFAULT_LENGTH);
    if (length == DEFAULT_LENGTH) {
      return 0;
    }
    return field.type().equals("byte[]") ? length : length * BYTES_PER_CHARACTER;
  }

  /** The constant of an enum that a class file names. */
  static <E extends Enum<E>> E constant(@Nullable String name, E unset) {
    if (name == null) {
      return unset;
    }
    return Stream.of(unset.getDeclaringClass().getEnumConstants())
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "The command does not know %s.%s"
                        .formatted(unset.getDeclaringClass().getSimpleName(), name),
                    "Use the command of the application's version of Latchkey."));
  }

  /** The blind index of an attribute. */
  record Index(String column, Normalization normalization) {

    boolean foldsCase() {
      return normalization.apply("A").equals(normalization.apply("a"));
    }
  }
}
