package dev.latchkey.fields.internal.mapping;

import dev.latchkey.LatchkeyException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides from its own annotations whether an attribute of an entity can be encrypted. */
public final class AttributeRules {

  /** The annotations of attributes whose values the database or Hibernate must compare. */
  private static final Map<String, String> COMPARED =
      Map.of(
          "Id",
          "it is an ID",
          "EmbeddedId",
          "it is an ID",
          "Version",
          "it is a version",
          "TenantId",
          "it is the ID of a tenant",
          "PartitionKey",
          "it is a partition key",
          "ElementCollection",
          "it is a collection with a table of its own");

  private AttributeRules() {}

  /**
   * Why an attribute cannot be encrypted; empty if its annotations allow it.
   *
   * @param annotations the simple names of its annotations from JPA and Hibernate
   */
  public static Optional<LatchkeyException> refusal(
      String name, Collection<String> annotations, boolean hasIndex) {
    return annotations.stream()
        .sorted()
        .flatMap(each -> Stream.ofNullable(COMPARED.get(each)))
        .findFirst()
        .map(reason -> compared(name, reason))
        .or(
            () ->
                annotations.contains("NaturalId") && !hasIndex
                    ? Optional.of(naturalId(name))
                    : Optional.empty());
  }

  /** The error for an attribute whose values the database or Hibernate must compare. */
  public static LatchkeyException compared(String name, String reason) {
    return new LatchkeyException(
        "%s cannot be encrypted: %s".formatted(name, reason),
        "Ciphertexts of equal values differ, so nothing can compare them. Remove @Encrypted, or"
            + " encrypt another attribute.");
  }

  /** Why these elements of {@code @BlindIndex} are invalid together; empty if they are valid. */
  public static Optional<LatchkeyException> refusalOfNextColumn(
      String name, String attribute, String nextColumn) {
    if (nextColumn.isEmpty()) {
      return Optional.empty();
    }
    if (nextColumn.isBlank()) {
      return Optional.of(
          new LatchkeyException(
              "%s cannot be indexed: nextColumn is blank".formatted(name),
              "Name a column, or remove nextColumn from @BlindIndex."));
    }
    return attribute.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LatchkeyException(
                "%s cannot be indexed: @BlindIndex has both attribute and nextColumn"
                    .formatted(name),
                ("Delete the attribute %s, name its column with column instead of attribute, and move"
                        + " unique to the encrypted attribute. Stored rows do not change. If you need the"
                        + " attribute, remove nextColumn.")
                    .formatted(attribute)));
  }

  /** The error for a unique attribute without an index, which can take over the constraint. */
  public static LatchkeyException unique(String name) {
    return new LatchkeyException(
        "%s cannot be encrypted: it has a unique constraint".formatted(name),
        "Ciphertexts of equal values differ, so the constraint would notice no duplicate. Add"
            + " index = @BlindIndex(keyset = ...) to @Encrypted: the constraint then applies to"
            + " the index.");
  }

  private static LatchkeyException naturalId(String name) {
    return new LatchkeyException(
        "%s cannot be encrypted: it is a natural ID without a blind index".formatted(name),
        "Add index = @BlindIndex(keyset = ...) to @Encrypted, which keeps the attribute unique. Find"
            + " the entity with a query instead of byNaturalId.");
  }

  /** What changes for a natural ID that has an index. */
  public static String noteOnNaturalId(String name) {
    return ("%s is encrypted, so its @NaturalId works as a unique key. Loading by natural ID, as with"
            + " bySimpleNaturalId, fails: use a query instead")
        .formatted(name);
  }
}
