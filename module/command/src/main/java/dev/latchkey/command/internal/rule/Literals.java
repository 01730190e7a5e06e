package dev.latchkey.command.internal.rule;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Judges the string literals of sources that have the name of a secret. */
final class Literals {

  /** Words that can precede a constant's own name in a value that is still a secret. */
  private static final Set<String> INVENTED = Words.set("my super top very some default dev test");

  /** Words that are common in messages, and rare in passphrases. */
  private static final Set<String> GRAMMAR = Words.set("must should cannot not please enter is");

  private static final Pattern PROPERTY = Pattern.compile("[a-z]++(?:\\.[a-z-]++){3,}+");

  /** The length from which letters without a separator are rarely a name. */
  private static final int LONG = 24;

  private Literals() {}

  /**
   * Judges a constant that consists of words. Most such constants are messages, or names of fields
   * and headers.
   */
  static Verdict ofWords(Name name, String value) {
    boolean repeats = name.isRepeatedIn(value);
    if (name.isOfText() || (repeats && Values.isIdentifier(value) && value.matches(".*[.:].*"))) {
      return Verdict.NONE;
    }
    if (name.isOfToken()) {
      if (repeats || Values.isMessage(value)) {
        return Verdict.NONE;
      }
      return Words.of(value).stream().allMatch(each -> each.length() < LONG)
              && !RandomText.isOfLetters(value)
          ? Verdict.EXAMPLE
          : Verdict.SECRET;
    }
    List<String> words = Words.of(value);
    String own = String.join("", name.words());
    String letters = String.join("", words);
    boolean isItsName = own.equals(letters) || (words.size() > 1 && own.contains(letters));
    boolean isAboutPassword =
        name.isOfPassword()
            && repeats
            && (words.size() > 1 || letters.length() < LONG)
            && (Values.isMessage(value) || !(name.isOfLogin() || name.isOfProperty()));
    return isItsName || isAboutPassword || namesEntry(name, words)
        ? Verdict.EXAMPLE
        : Verdict.SECRET;
  }

  /** A constant with its own name, its initials, a class, an option, a prefix or a message. */
  static boolean nameSomethingElse(Name name, String value) {
    List<String> own = Words.of(name.text());
    List<String> words = Words.of(value);
    String initials = own.stream().map(each -> each.substring(0, 1)).collect(joining());
    return (own.size() > 1 && !name.isOfProperty() && own.equals(words))
        || (name.last(0).equals("key")
            && (value.equals(initials) || PROPERTY.matcher(value).matches()))
        || Values.isQualifiedName(value)
        || (Values.isWords(value) && (value.startsWith("--") || value.endsWith(":")))
        || (Values.isSentence(value)
            && (name.isOfPassword() || value.endsWith("."))
            && !Collections.disjoint(words, GRAMMAR));
  }

  /**
   * Whether a constant names an entry, as {@code JWT_KEY = "jwt"} and {@code PROVISION_SECRET =
   * "provisionDeviceSecret"} do.
   */
  private static boolean namesEntry(Name name, List<String> value) {
    if (value.isEmpty() || name.isOfProperty()) {
      return false;
    }
    boolean isSpelledOut =
        name.words().size() > 1
            && value.size() <= name.words().size() + 1
            && value.containsAll(name.words())
            && !name.isOfLogin()
            && (!INVENTED.contains(value.get(0)) || name.words().contains(value.get(0)));
    boolean isEntry =
        name.last(0).equals("key")
            && (name.words().containsAll(value) || (name.isOfAmbiguousKey() && value.size() <= 2));
    return isSpelledOut || isEntry;
  }
}
