package dev.latchkey.command.internal.rule;

import dev.latchkey.command.internal.file.Setting.Form;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The classification of a value that has the name of a secret. */
enum Verdict {
  SECRET,
  /** The value looks like something else, but could be a secret: the report counts it. */
  EXAMPLE,
  NONE;

  private static final Pattern HEADER =
      Pattern.compile("X(?:-[A-Z][a-z]++)++-\\d{1,3}|(?i)x-[a-z-]++|authorization|bearer ?");

  /** Matches the name of a Kubernetes Secret, or of a key in a Secret. */
  private static final Pattern RESOURCE = Pattern.compile("[a-z]++(?:[-_.][a-z]++)*+");

  private static final Pattern NAMED_RESOURCE =
      Pattern.compile("[a-z._-]*[-_.](?:credentials|creds|secrets|tls|certs?)|creds");

  /** Matches the text after {@code PASSWORD=} in a command: a variable, and then the program. */
  private static final Pattern COMMAND = Pattern.compile("\\$\\$?[A-Z]++_[A-Z_]++ ");

  private static final Pattern MARKED = Pattern.compile("[:#@?%~^_$]++[A-Za-z_.-]++\\W*+");

  private static final int MIN_PIN = 4;

  private static final int MIN_TOKEN = 6;

  static Verdict of(Name name, String value, Form form) {
    boolean isInCode = form == Form.SOURCE || form == Form.TEXT;
    boolean isText =
        Values.isWords(value)
            || Values.isMessage(value)
            || (isInCode
                && Values.isIdentifier(value)
                && (name.isOfToken() || name.isRepeatedIn(value)));
    if (isNoSecret(name, value) || (form == Form.TEXT && (isText || isTooWeak(name, value)))) {
      return NONE;
    }
    if ((form == Form.YAML && namesResource(name, value))
        || (isInCode && Literals.nameSomethingElse(name, value))
        || (form == Form.DATA && isOfRecord(name, value))) {
      return EXAMPLE;
    }
    Verdict verdict = form == Form.SOURCE && isText ? Literals.ofWords(name, value) : SECRET;
    return verdict == SECRET && looksLikeAnother(name, value, isText) ? EXAMPLE : verdict;
  }

  /**
   * An amount, an error code, an algorithm, a pattern for tokens, a kind of credentials, or the pin
   * of a chip.
   */
  static boolean isNoSecret(Name name, String value) {
    return (name.isOfQuantity() && Values.isQuantity(value))
        || (value.startsWith("-") && value.matches("-\\d{1,4}"))
        || (!name.isOfPassword() && Values.isAlgorithm(value))
        || (name.last(0).equals("pin") && (value.length() < MIN_PIN || value.matches("[a-z]++")))
        || (name.words().equals(List.of("pass")) && value.matches("\\d"))
        || (name.last(0).equals("credentials") && value.matches("include|omit|same-origin"))
        || (name.isOfToken() && Values.isRegularExpression(value))
        || (name.last(0).startsWith("credential") && name.isOfText() && Values.isWords(value));
  }

  /**
   * Whether a value is too weak to count as a secret if only its position suggests a name for it.
   */
  private static boolean isTooWeak(Name name, String value) {
    return Values.isRegularExpression(value) || (name.isOfToken() && value.length() < MIN_TOKEN);
  }

  /** The label of a form, or the hash in the record of a user. */
  private static boolean isOfRecord(Name name, String value) {
    return name.isOfPassword()
        && (value.equals("Password") || (name.isInRecordOfUser() && Values.isDigest(value)));
  }

  private static boolean namesResource(Name name, String value) {
    return name.isOfKubernetes()
        && RESOURCE.matcher(value).matches()
        && (Words.of(value).size() > 1 || name.isRepeatedIn(value));
  }

  private static boolean looksLikeAnother(Name name, String value, boolean isText) {
    return (Examples.isLikely(value) && !Examples.isNamedAfterProject(name, value))
        || (name.isOfToken() && Values.isSentence(value))
        || (name.last(0).equals("token") && Values.isWords(value) && value.matches(".+[.:].+"))
        || COMMAND.matcher(value).lookingAt()
        || isMarkedName(name, value)
        || (name.last(0).matches("secret|credentials") && NAMED_RESOURCE.matcher(value).matches())
        || (value.startsWith("^") && Values.isRegularExpression(value))
        || Values.isLocation(value)
        || (HEADER.matcher(value).matches() && !isOwnSecret(name, value))
        || (name.last(1).equals("access") && value.matches("(\\d)\\1{4,}+"))
        || (name.isOfToken() && isLifetime(value))
        || (name.isOfPattern() && value.chars().anyMatch(each -> "[\\^".indexOf(each) >= 0))
        || (name.isOfCiphertext() && RandomText.isIn(value))
        || (name.isOfText() && isText && (Values.isMessage(value) || name.isRepeatedIn(value)));
  }

  /** The name of a header for a secret would say so, or else the name of its constant would. */
  private static boolean isOwnSecret(Name name, String value) {
    return name.last(0).equals("secret") && name.isOfLogin() && !name.isRepeatedIn(value);
  }

  /** A parameter, a selector or a variable, such as {@code :password} and {@code #password}. */
  private static boolean isMarkedName(Name name, String value) {
    List<String> words = Words.of(value);
    return MARKED.matcher(value).matches()
        && words.contains(name.last(0))
        && name.words().containsAll(words);
  }

  private static boolean isLifetime(String value) {
    return Values.isDuration(value) || (Values.isQuantity(value) && value.endsWith("00"));
  }

  Optional<PlaintextSecret> on(String value, String why) {
    return this == NONE
        ? Optional.empty()
        : Optional.of(new PlaintextSecret(0, value.length(), why, this == EXAMPLE));
  }
}
