package dev.latchkey.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.Printable;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses one {@link SecretReference} from left to right, and points at the first invalid character.
 */
final class ReferenceParser {

  private static final String ESCAPING =
      " Percent-encode other characters of a name, such as %20 for a space.";

  private static final String EXAMPLE =
      "Write a reference as vault@mount/path#field, such as vault@secret/orders-db#password, with"
          + " an optional ?version=3 or ?generate=32 before the '#'."
          + ESCAPING;

  private static final String OTHER_PREFIXES =
      " References to mounted files start with 'dir@', and to AWS with 'aws@'.";

  private static final int MAX_DIGITS = 18;

  private static final Pattern PREFIX = Pattern.compile("([a-z][a-z0-9-]*)@");

  private static final Pattern NEARLY_PREFIX =
      Pattern.compile("(?i)(" + String.join("|", SecretReference.BUILT_IN_PREFIXES) + ")[:@]");

  /** The name of a secret is followed by six random characters. */
  private static final Pattern ARN =
      Pattern.compile("arn(?::|$)(?:[^#]*:secret:([\\w/+=.@!-]+)-\\w{6}(?![\\w/+=.@!-]))?");

  /** Whatever can be resolved was, before the reference is parsed. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^{}:]+)");

  private static final Pattern ESCAPES = Pattern.compile("(?:%[0-9A-Fa-f]{2})+");

  /** What a decoder makes of bytes that are not UTF-8. */
  private static final char UNDECODABLE = '\uFFFD';

  private final String text;
  private int position;
  private String prefix = SecretReference.VAULT;

  ReferenceParser(String text) {
    this.text = text;
  }

  SecretReference parse(boolean withField) {
    Matcher unset = VARIABLE.matcher(text);
    if (unset.find()) {
      String name = unset.group(1);
      throw refused(
          "contains ${%s}, which is not set".formatted(name),
          "Set %s, or give it a default: ${%s:default}.".formatted(name, name));
    }
    Matcher start = PREFIX.matcher(text);
    if (!start.lookingAt()) {
      prefix = intendedPrefix();
      throw refused(
          "does not start with '%s@'".formatted(prefix),
          example() + (isVault() ? OTHER_PREFIXES : ""));
    }
    position = start.end();
    prefix = start.group(1);
    refuseArn();
    String path = isVault() ? mountAndPath() : path();
    String version = accept("?version=") ? version() : null;
    Integer generate = version == null && accept("?generate=") ? length() : null;
    String field = withField ? field() : null;
    if (!withField && generate != null) {
      throw refused(
          "has ?generate, but names a whole path instead of a field",
          "Only a field can be generated. Name it in a ${} placeholder, as in"
              + " ${%s@%s?generate=%s#password}.".formatted(prefix, path, generate));
    }
    if (position < text.length()) {
      throw unexpected(
          withField || text.charAt(position) != '#'
              ? example()
              : "Remove the field: this reference is to all fields of its path.");
    }
    return new SecretReference(prefix, path, version, generate, field);
  }

  private String intendedPrefix() {
    Matcher near = NEARLY_PREFIX.matcher(text);
    return near.lookingAt() ? near.group(1).toLowerCase(Locale.ROOT) : SecretReference.VAULT;
  }

  private boolean isVault() {
    return prefix.equals(SecretReference.VAULT);
  }

  private String example() {
    return isVault()
        ? EXAMPLE
        : "Write a reference as %1$s@path#field, or as %1$s@path# for a whole text.%2$s"
            .formatted(prefix, ESCAPING);
  }

  /** The colons in it would separate a fallback. */
  private void refuseArn() {
    Matcher arn = ARN.matcher(text).region(position, text.length());
    if (arn.lookingAt()) {
      throw refused(
          "contains an ARN, whose colons would separate a fallback",
          arn.group(1) == null
              ? "Use the name of the secret. For a secret in another account, write each"
                  + " ':' of the ARN as %3A."
              : "Use the name of the secret: %1$s@%2$s. For one in another account, encode the ARN: %1$s@%3$s."
                  .formatted(
                      prefix,
                      PercentEncoding.encode(arn.group(1)),
                      PercentEncoding.encode(arn.group())));
    }
  }

  private String mountAndPath() {
    int start = position;
    name("a mount");
    if (!accept("/")) {
      throw unexpected("The mount must be followed by a path. " + EXAMPLE);
    }
    return segments(start);
  }

  /** Names in AWS often begin with a slash. */
  private String path() {
    int start = position;
    if (isEndOfPath()) {
      return "";
    }
    boolean ignored = accept("/");
    return segments(start);
  }

  private boolean isEndOfPath() {
    return position == text.length() || "?#".indexOf(text.charAt(position)) >= 0;
  }

  private String segments(int start) {
    do {
      name("a path segment");
    } while (accept("/") && !(prefix.equals("ssm") && isEndOfPath()));
    return PercentEncoding.encode(PercentEncoding.decode(text.substring(start, position)));
  }

  private String version() {
    return isVault() ? String.valueOf(number()) : PercentEncoding.decode(name("a version"));
  }

  private String field() {
    if (!accept("#")) {
      boolean isMissing = position == text.length();
      throw unexpected(
          isMissing && !isVault()
              ? "Name the field, as in %1$s#password, or write %1$s# for the whole text."
                  .formatted(text)
              : isMissing ? "Name the field. " + example() : example());
    }
    return position == text.length() && !isVault() ? "" : PercentEncoding.decode(name("a field"));
  }

  private String name(String what) {
    int start = position;
    while (position < text.length()
        && (PercentEncoding.isPlain(text.charAt(position))
            || text.charAt(position) == '!'
            || isEscape())) {
      if (text.charAt(position) == '.' && position > start && text.charAt(position - 1) == '.') {
        throw unexpected("'..' is not allowed: a reference never leaves its path.");
      }
      position++;
    }
    if (position == start) {
      throw unexpected(
          "Expected %s of letters, digits, '-', '_' and '.'. %s".formatted(what, example()));
    }
    String name = text.substring(start, position);
    if (name.equals(".")) {
      position = start;
      throw unexpected("'.' is not a name. " + example());
    }
    return name;
  }

  /**
   * Whether a percent-encoded character is next; moves to its last digit. A character that needs no
   * escape has none, so that there is one way to write a name.
   */
  private boolean isEscape() {
    Matcher escape = ESCAPES.matcher(text).region(position, text.length());
    if (!escape.lookingAt()) {
      return false;
    }
    String decoded = PercentEncoding.decode(escape.group());
    if (decoded.chars().anyMatch(c -> c == UNDECODABLE || c == '/' || Character.isISOControl(c))
        || decoded.chars().anyMatch(c -> PercentEncoding.isPlain((char) c))) {
      return false;
    }
    position = escape.end() - 1;
    return true;
  }

  private long number() {
    int start = position;
    while (position < text.length() && isDigit(text.charAt(position))) {
      if (position - start == MAX_DIGITS) {
        throw unexpected("The number is too long.");
      }
      position++;
    }
    if (position == start) {
      throw unexpected("Expected a number, 1 or more.");
    }
    if (text.charAt(start) == '0') {
      position = start;
      throw unexpected("Expected a number, 1 or more, without leading zeros.");
    }
    return Long.parseLong(text, start, position, 10);
  }

  private int length() {
    long length = number();
    if (length < SecretReference.MIN_GENERATED_LENGTH
        || length > SecretReference.MAX_GENERATED_LENGTH) {
      throw refused(
          "requests %s random characters".formatted(length),
          "Request at least %s (fewer can be guessed) and at most %s, such as ?generate=32."
              .formatted(
                  SecretReference.MIN_GENERATED_LENGTH, SecretReference.MAX_GENERATED_LENGTH));
    }
    return (int) length;
  }

  private boolean accept(String expected) {
    boolean found = text.startsWith(expected, position);
    position += found ? expected.length() : 0;
    return found;
  }

  private LatchkeyException unexpected(String action) {
    return refused(
        position == text.length()
            ? "ends unexpectedly at position %s".formatted(position + 1)
            : "has an unexpected %s at position %s"
                .formatted(display(text.codePointAt(position)), position + 1),
        action);
  }

  private LatchkeyException refused(String what, String action) {
    return new LatchkeyException("Reference '%s' %s".formatted(Printable.name(text), what), action);
  }

  private static String display(int character) {
    return character > ' ' && character < 0x7F
        ? "'" + Character.toString(character) + "'"
        : "character U+%04X".formatted(character);
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
