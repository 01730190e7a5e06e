package dev.latchkey.command.internal.rule;

import dev.latchkey.secret.SecretReference;
import java.util.regex.Pattern;

/** What a value looks like. */
final class Values {

  /** References of shells, build tools, deployment tools and secret managers. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?s)\\$\\$?[A-Z][A-Z_]*+(?:\\d{1,2}(?:_[A-Z_]++)?)?|\\$\\(.*\\)|\\(\\([\\w./:-]++\\)\\)"
              + "|@[\\w.-]++@|%[A-Za-z_][A-Za-z_.]*+%|__[A-Z_]++__|<%.*%>|@Microsoft\\.KeyVault\\(.*"
              + ("|(?:"
                  + String.join("|", SecretReference.BUILT_IN_PREFIXES)
                  + "|sm)@[\\w.-]++[/#].*")
              + "|(?:classpath\\*?|file|configtree|optional|arn|env|ref\\+\\w++):\\S++|(?:sm|op)://.*");

  /**
   * A project's own syntax for a variable: a name between two equal marks of several characters, as
   * in {@code ##name##}, between double brackets, or as the argument of a function.
   */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(\\p{Punct}\\S?\\p{Punct})[A-Za-z_.-]{3,80}?\\1|(?:\\[\\[|<<)[A-Za-z_.-]++(?:]]|>>)"
              + "|\\$?[A-Za-z_.]++\\(['\"][A-Za-z_.-]++['\"]\\)");

  /** Hashes and ciphertexts. {@code {noop}} marks a plaintext password. */
  private static final Pattern PROTECTED =
      Pattern.compile(
          "(?s)\\$\\$?(?:2[abxy]?|1|5|6|apr1|argon2\\w*+|scrypt|pbkdf2[\\w-]*+|y)\\$.{20,}"
              + "|ENC\\(.*\\)|ENC\\[.*]|\\$ANSIBLE_VAULT;.*|vault:v\\d++:.*|SCRAM-SHA-256\\$.*"
              + "|\\{(?i:cipher|enc|encrypted|aes|b?crypt|scrypt|argon2|pbkdf2|s?sha|md[45]|ldap)"
              + "[\\w@-]*+}.+|\\{[A-Za-z0-9+/]{40,}+={0,2}}|-----(?:BEGIN|END) [A-Z"
              + " ]++-----\\s*+|-----BEGIN (?:PUBLIC KEY|CERTIFICATE)-----.*");

  private static final Pattern DOUBTFUL =
      Pattern.compile("\\$[A-Z]++\\d{0,2}|@(?=[A-Za-z]*+\\d++[A-Za-z])[A-Za-z0-9]++@");

  private static final Pattern SUBJECT = Pattern.compile("(?i)pass|pw|secret|key|token|cred");

  private static final Pattern FLAG = Pattern.compile("(?i)(?:true|false)\\.?|yes|no|on|off");

  /** The punctuation of a structure that is read line by line. */
  private static final Pattern SYNTAX = Pattern.compile("[\\[\\]{}(), ]++");

  /** An object of JSON, or a list of them. */
  private static final Pattern STRUCTURE = Pattern.compile("\\[?\\s*+\\{\\s*+\\\\?\"[^\"]*+\" ?:");

  private static final Pattern REGULAR_EXPRESSION =
      Pattern.compile("^\\^[(\\[]|^\\.[*+]|\\.\\*$|\\(\\?[=:!i]|\\\\[.dsw]|\\[\\^?(?:a-z|A-Z|0-9)");

  /** Such as {@code error.STEP_3_FAILED}, {@code user:%s} and {@code X509_CERTIFICATE}. */
  private static final Pattern IDENTIFIER =
      Pattern.compile(
          "(?:[A-Za-z]++\\d{0,3}+)(?:[._:-](?:[A-Za-z]++\\d{0,3}+|\\d{1,2}+|%[sd]|\\{\\d?}))++:?");

  private static final Pattern DURATION =
      Pattern.compile("\\d++ ?(?:ms|[smhd])|P(?:\\d++[YMWD]|T[\\dHMS.]++){1,4}");

  private static final Pattern NUMBER = Pattern.compile("[-+]?\\d++(?:\\.\\d++)?");

  private static final Pattern LOCATION =
      Pattern.compile(
          "[a-z][a-z0-9+.:-]*://\\S*+|urn:\\S++|/[a-z][a-z_-]*+(?:[A-Z][a-z]++)*+"
              + "|(?:\\.{0,2}|~|[A-Z]:)(?:[/\\\\][\\w.@{}\\[\\]*-]++){2,}+/?|\\.{1,2}/[\\w.-]++"
              + "|(?:[A-Z]:\\\\)?[\\w./\\\\-]+(?:@\\dx)?\\.(?:p12|p8|pfx|jks|keystore|pem|key|pub|crt|cer|der|txt|json|html|xml|properties|ya?ml|conf|md|ftl|jsp|js|png|jpe?g|svg|pdf)");

  /** Words such as {@code client_credentials}, {@code X-Auth-Token} or {@code user:%s}. */
  private static final Pattern WORDS =
      Pattern.compile(
          "(?:[iI]18n|[bB]ase64|[oO]?[aA]uth2|[A-Z]?[a-z]++|[A-Z]++(?![a-z])|[A-Z]|%s|[-_.,:/ ]|\\{\\d?})++");

  private static final Pattern ALGORITHM =
      Pattern.compile(
          "(?:AES|DES(?:ede)?|RSA|SM[24])(?:/\\w++/\\w++)?|(?:PB\\w+With)?Hmac(?:SHA|MD)\\d++");

  private static final Pattern QUALIFIED_NAME =
      Pattern.compile("(?:com|org|net|io|javax?|jakarta)(?:\\.[A-Za-z]\\w*+){2,}+");

  /** MD5, SHA-1, SHA-256 or SHA-512. */
  private static final Pattern DIGEST =
      Pattern.compile("(?i)(?:[0-9a-f]{8}){4,5}|(?:[0-9a-f]{64}){1,2}");

  /** A letter with an accent, in HTML. */
  private static final Pattern ENTITY =
      Pattern.compile("&[A-Za-z](?:acute|grave|tilde|uml|circ|cedil);");

  private static final int MAX_TEXT = 300;

  private Values() {}

  /** Whether a value is provably not a plaintext secret, even under the name of one. */
  static boolean isNone(String value) {
    String text = value.strip();
    return text.isEmpty()
        || FLAG.matcher(text).matches()
        || SYNTAX.matcher(text).matches()
        || PublicData.isDeclared(text)
        || REFERENCE.matcher(text).matches()
        || (VARIABLE.matcher(text).matches() && SUBJECT.matcher(text).find())
        || (PROTECTED.matcher(text).matches() && !hasKey(text));
  }

  /**
   * Whether a value has the syntax of a reference, but nothing in it says that it names a secret.
   */
  static boolean isDoubtfulReference(String value) {
    return DOUBTFUL.matcher(value).matches() && !SUBJECT.matcher(value).find();
  }

  /** Whether a value refers to a variable as a shell does. Spring Boot takes that literally. */
  static boolean isShellVariable(String value) {
    return value.startsWith("$") && !value.startsWith("$(") && REFERENCE.matcher(value).matches();
  }

  /** A bundle has a private key after its certificates. */
  private static boolean hasKey(String text) {
    return text.lastIndexOf("-----BEGIN") > 0 && text.contains("PRIVATE KEY");
  }

  static boolean isStructure(String value) {
    return STRUCTURE.matcher(value).lookingAt();
  }

  static boolean isRegularExpression(String value) {
    return REGULAR_EXPRESSION.matcher(value).find();
  }

  /** Whether a value is a qualified name or a constant, as the keys of messages and events are. */
  static boolean isIdentifier(String value) {
    return value.length() <= MAX_TEXT
        && (value.contains(".")
            || value.contains(":")
            || value.chars().noneMatch(Character::isLowerCase))
        && IDENTIFIER.matcher(value).matches();
  }

  static boolean isAlgorithm(String value) {
    return value.length() <= MAX_TEXT && ALGORITHM.matcher(value).matches();
  }

  /** Whether a value is the name of a class or a package, or begins with one. */
  static boolean isQualifiedName(String value) {
    return QUALIFIED_NAME.matcher(value).matches();
  }

  static boolean isDigest(String value) {
    return DIGEST.matcher(value).matches();
  }

  static boolean isDuration(String value) {
    return DURATION.matcher(value).matches();
  }

  static boolean isQuantity(String value) {
    return NUMBER.matcher(value).matches() || isDuration(value);
  }

  /** Whether a value looks like a URL or the path of a file. */
  static boolean isLocation(String value) {
    return value.length() <= MAX_TEXT
        && LOCATION.matcher(value).matches()
        && !RandomText.isIn(value);
  }

  /** Whether a value consists of words, without digits and unusual characters. */
  static boolean isWords(String value) {
    return value.length() <= MAX_TEXT && WORDS.matcher(value).matches();
  }

  /** Whether a value can be meant to be read, such as a translated message. */
  static boolean isMessage(String value) {
    return value.chars().anyMatch(each -> Character.isWhitespace(each) || each > 0x7F)
        || (value.indexOf('&') >= 0 && ENTITY.matcher(value).find());
  }

  static boolean isSentence(String value) {
    return value.strip().contains(" ") && !isStructure(value) && !RandomText.isIn(value);
  }

  /** Whether a value mixes letters and digits as passwords and keys do. */
  static boolean isMixed(String value) {
    return value.length() >= 6
        && !isMessage(value)
        && value.chars().anyMatch(Character::isDigit)
        && value.chars().anyMatch(Character::isLetter)
        && !isWords(value)
        && !isDuration(value)
        && !isLocation(value);
  }
}
