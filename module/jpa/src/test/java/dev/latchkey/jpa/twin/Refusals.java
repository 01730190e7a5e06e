package dev.latchkey.jpa.twin;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The refusals by which an application with {@code @Encrypted} may differ from its plain twin. Any
 * other failure is a fault.
 */
final class Refusals {

  private static final List<String> MESSAGES =
      List.of(
          "cannot be encrypted: it is",
          "it has a unique constraint",
          "a natural ID without a blind index",
          "an association refers to it",
          "compares it",
          "another annotation converts it",
          "has the same column",
          "Hibernate does not map it to a column",
          "the database generates its value",
          "would compute with its ciphertext",
          "would read its ciphertext as the value",
          "does more than cast its ciphertext",
          "cannot be indexed",
          "cannot be bound to",
          "queries can only select it or test it for null",
          "cannot be searched",
          "queries can only select its entity",
          "which a statement cannot change",
          "a statement needs a separate parameter",
          "would not read back as it is saved",
          "cannot be saved",
          "it would be stored as plaintext in",
          "cannot be saved by a bulk statement",
          "the statement would store the default",
          "changes a ciphertext of",
          "replaced Hibernate's flush-entity listener");

  private Refusals() {}

  static boolean lists(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .map(cause -> String.valueOf(cause.getMessage()))
        .anyMatch(text -> MESSAGES.stream().anyMatch(text::contains));
  }
}
