package dev.latchkey.command.internal.rule;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Secrets that follow their name within a longer text. */
final class NamedValues {

  private static final Hints<String> NAMES = new Hints<>(Name.hints(), List::of);

  /** The most characters that {@link #NAME} has before or after a name, apart from spaces. */
  private static final int AROUND_NAME = 5;

  /**
   * A name before its value: in a URL, a command, a connection string, JSON, or the arguments of a
   * call.
   */
  private static final Pattern NAME =
      Pattern.compile(
          "(?<![\\w.-])([\\w.-]++)(?:=(?!=)| ?= ?(?=[\"'])|\\\\?[\"'] ?: ?(?=\\\\?[\"']))"
              + "|\\((?<!\\bGet\\w{0,30}\\()[\"']([\\w.-]++)[\"'], ?(?=[\"'])"
              + "|(?<!\\S)(?:(-[A-Z]\\w++|--[a-z-]++)|set ([\\w.]++)) ++(?![-=<>|])");

  private static final Pattern VALUE =
      Pattern.compile(
          "\\\\?\"([^\"\\\\\\n"
              + "]*+)\\\\?\"|'([^'\\n"
              + "]*+)'|\\{([^{}\\s]++)}(?=;|$)|([^\\s\"'&;,]++)");

  /**
   * Matches options, as in {@code --secret id=m2}, and names of resources, such as {@code db-v2}.
   */
  private static final Pattern OPTIONS =
      Pattern.compile("^(?:id|src|source|type)=|^[a-z]++\\d?(?:[-_][a-z]++\\d?)++$");

  private static final Pattern STATEMENT = Pattern.compile("(?i)\\s*+(?:update|set|select|where) ");

  private final String text;
  private final Matcher name;
  private final Matcher value;

  /** The offset up to which the text has been searched. */
  private int position;

  private NamedValues(String text) {
    this.text = text;
    this.name = NAME.matcher(text).useTransparentBounds(true);
    this.value = VALUE.matcher(text);
  }

  /** The first secret, or else the first likely example. */
  static Optional<PlaintextSecret> find(String text) {
    List<Hints.Found<String>> hints = NAMES.in(text);
    Optional<PlaintextSecret> found = Optional.empty();
    if (!hints.isEmpty()) {
      NamedValues values = new NamedValues(text);
      for (Hints.Found<String> hint : hints) {
        found = PlaintextSecret.either(found, () -> values.around(hint.offset()));
      }
    }
    return found;
  }

  /** The pattern runs only on the word with a hint, and on the syntax around that word. */
  private Optional<PlaintextSecret> around(int hint) {
    if (hint < position) {
      return Optional.empty();
    }
    int start = hint;
    while (start > position && isInName(text.charAt(start - 1))) {
      start--;
    }
    int end = hint;
    while (end < text.length() && isInName(text.charAt(end))) {
      end++;
    }
    int limit = Math.min(text.length(), end + AROUND_NAME);
    while (limit < text.length() && text.charAt(limit) == ' ') {
      limit++;
    }
    name.region(Math.max(position, start - AROUND_NAME), limit);
    position = end;
    while (name.find()) {
      if (name.start(firstGroup(name)) == start) {
        position = name.end();
        return afterName();
      }
    }
    return Optional.empty();
  }

  private static boolean isInName(char character) {
    return Words.isLetterOrDigit(character) || "_.-".indexOf(character) >= 0;
  }

  private Optional<PlaintextSecret> afterName() {
    int syntax = firstGroup(name);
    Name named = Name.of(name.group(syntax));
    if (!named.isOfSecret() || !value.region(position, text.length()).lookingAt()) {
      return Optional.empty();
    }
    position = value.end();
    int group = firstGroup(value);
    // in braces, a word is a variable of a template; after a space, it can be prose
    boolean mustBeMixed = group == 3 || (syntax > 2 && (group == 4 || !named.isOfPassword()));
    boolean isPossible =
        !mustBeMixed
            || (Values.isMixed(value.group(group)) && !OPTIONS.matcher(value.group(group)).find());
    return isPossible
            && !isOrdinary(named, value.group(group))
            && !(named.isOfPassword() && group == 2 && isHashInSql(value.group(group)))
            && !(syntax > 2 && named.isOfReference())
        ? Captured.secret(value, group, "password or key within a value")
        : Optional.empty();
  }

  private boolean isHashInSql(String password) {
    return Values.isDigest(password) && STATEMENT.matcher(text).lookingAt();
  }

  private static int firstGroup(Matcher match) {
    int group = 1;
    while (match.start(group) < 0) {
      group++;
    }
    return group;
  }

  /** Whether a parameter such as {@code token=next} is something else than its name says. */
  private static boolean isOrdinary(Name name, String value) {
    boolean isVariable = name.text().contains("_") || name.text().contains(".");
    return Values.isLocation(value)
        || Verdict.isNoSecret(name, value)
        || (name.isOfToken() && Values.isIdentifier(value))
        || (Values.isQuantity(value) && name.isOfToken())
        || (Values.isMessage(value) && name.isOfText())
        || (Values.isWords(value)
            && !RandomText.isOfLetters(value)
            && (name.isOfToken() || !(name.isOfPassword() || isVariable)));
  }
}
