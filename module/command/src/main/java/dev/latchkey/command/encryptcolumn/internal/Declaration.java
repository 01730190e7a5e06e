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
 * @param table what it requires of its table
 * @param refusedMethods a sentence for each repository method that will stop working
 * @param mapping what startup will say about its mapping
 */
public record Declaration(
    String name,
    boolean isLocated,
    TableDeclaration table,
    Plaintext plaintext,
    @Nullable Index index,
    List<String> refusedMethods,
    MappingReview.Verdict mapping) {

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

  /**
   * The blind index of an attribute.
   *
   * @param next its next column; null if it has none
   */
  public record Index(
      String column,
      @Nullable String next,
      Normalization normalization,
      List<Normalization> formerly) {

    boolean foldsCase() {
      return normalization.apply("A").equals(normalization.apply("a"));
    }
  }
}
