package dev.latchkey.jpa.index.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Normalization;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/** Decides whether an index finds every row that the comparison of a plain column would find. */
public final class Searchable {

  /** The types, other than enums, whose equal values have one form and thus one index. */
  private static final Set<Class<?>> TYPES =
      Set.of(
          String.class,
          Character.class,
          Boolean.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          BigInteger.class,
          UUID.class,
          LocalDate.class,
          byte[].class);

  private Searchable() {}

  /**
   * Why a search would miss rows; empty if it would not.
   *
   * @param ignoresCase whether the query changes the case of the attribute
   */
  public static Optional<LatchkeyException> obstacle(
      String attribute, Class<?> declared, BlindIndex index, boolean ignoresCase) {
    Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(declared);
    if (type == BigDecimal.class && !usesOnly(index, Normalization.NUMERIC)) {
      return refusal(
          attribute,
          "its index does not treat 7.5 and 7.50 as equal",
          toChange(index, Normalization.NUMERIC));
    }
    if (type != BigDecimal.class && !type.isEnum() && !TYPES.contains(type)) {
      return refusal(
          attribute,
          "equal values of %s can have different indexes".formatted(type.getSimpleName()),
          "Search by an attribute that is text, an integer, a UUID, a LocalDate, an enum or bytes."
              + " To find only values of the same form, map the index with @BlindIndex(attribute ="
              + " ...), and search that attribute with BlindIndex.of.");
    }
    if (ignoresCase && !(type == String.class && foldsCase(index))) {
      return refusal(
          attribute,
          "the query ignores case, but the index does not",
          toChange(index, Normalization.CASE_FOLD));
    }
    return Optional.empty();
  }

  public static boolean foldsCase(BlindIndex index) {
    return usesOnly(index, Normalization.CASE_FOLD, Normalization.IGNORE_CASE);
  }

  private static boolean usesOnly(BlindIndex index, Normalization... allowed) {
    return Stream.concat(Stream.of(index.normalization()), Stream.of(index.formerly()))
        .allMatch(Set.of(allowed)::contains);
  }

  private static String toChange(BlindIndex index, Normalization needed) {
    return ("Set normalization = %s in @BlindIndex, and keep the previous one in formerly. Send"
            + " \"reencrypt\" to keyset %s, and then remove formerly.")
        .formatted(needed, index.keyset());
  }

  private static Optional<LatchkeyException> refusal(String attribute, String reason, String fix) {
    return Optional.of(refused(attribute, reason, fix));
  }

  /** The error of a search that would miss rows. */
  public static LatchkeyException refused(String attribute, String reason, String fix) {
    return new LatchkeyException("%s cannot be searched: %s".formatted(attribute, reason), fix);
  }
}
