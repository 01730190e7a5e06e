package dev.latchkey.reencryption.internal.catalog;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A name as a statement has it.
 *
 * @param parts such as schema and table, with their quotes
 */
public record SqlName(List<String> parts) {

  /** A regular expression for one part. */
  public static final String PART =
      "(?:[\\p{L}_][\\p{L}\\p{N}_$]*|\"[^\"]+\"|`[^`]+`|\\[[^\\]]+\\])";

  /** A regular expression for a name that may be qualified. */
  public static final String QUALIFIED = PART + "(?:\\." + PART + "){0,2}";

  private static final Pattern PARTS = Pattern.compile(PART);

  static SqlName of(String text) {
    return new SqlName(PARTS.matcher(text).results().map(MatchResult::group).toList());
  }

  /** The last part, without quotes. */
  String name() {
    return name(UnaryOperator.identity());
  }

  /**
   * The last part as the catalog has it.
   *
   * @param fold what the database does with names that are not quoted
   */
  String name(UnaryOperator<String> fold) {
    return stored(parts.get(parts.size() - 1), fold);
  }

  @Nullable String schema(UnaryOperator<String> fold) {
    return parts.size() < 2 ? null : stored(parts.get(parts.size() - 2), fold);
  }

  @Nullable String catalog(UnaryOperator<String> fold) {
    return parts.size() < 3 ? null : stored(parts.get(0), fold);
  }

  private static String stored(String part, UnaryOperator<String> fold) {
    return "\"`[".indexOf(part.charAt(0)) < 0
        ? fold.apply(part)
        : part.substring(1, part.length() - 1);
  }

  @Override
  public String toString() {
    return String.join(".", parts);
  }
}
