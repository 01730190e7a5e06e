package dev.latchkey.command.migrate.internal;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/**
 * The settings that a project may give jasypt. A bean, a profile or a start script can replace the
 * properties, and the defaults depend on the version. So each setting that the project mentions is
 * a candidate, and the ciphertext decides.
 */
final class JasyptSettings {

  static final String VECTOR_VARIABLE = "JASYPT_ENCRYPTOR_IVGENERATORCLASSNAME";

  private static final String PREFIX = "jasypt.encryptor.";

  private static final String AES = "PBEWITHHMACSHA512ANDAES_256";

  private static final Pattern RELEVANT = Pattern.compile("(?i)jasypt|PBEWith");

  private static final Pattern ALGORITHM =
      Pattern.compile("(?i)\\bPBEWith(?:Hmac|MD\\d|SHA)[\\w/-]++");

  private static final Pattern KEY_DERIVATION = Pattern.compile("(?i)\\bPBKDF2WithHmac[\\w/]++");

  /** What makes version 7 read values of {@link #AES} although nothing names that algorithm. */
  private static final Pattern IMPLIES_AES = Pattern.compile("(?i)dual-?read|CompatiblePBEConfig");

  /** In a call, an assignment, a property, the default of a placeholder, or XML. */
  private static final Pattern ITERATIONS =
      Pattern.compile(
          "(?i)iteration\\w*+(?:[\\s\"'(=:]|value=|\\$\\{[\\w.-]++)++(?:\\w++\\.)*+(\\w++)");

  private static final Pattern FIXED_SALT =
      Pattern.compile("StringFixedSaltGenerator\\(\\s*+(?:\"([^\"]++)\"|(\\w++))");

  private static final Pattern OWN_VECTOR =
      Pattern.compile(
          "Fixed\\w*IvGenerator|(?:implements|new|object *:|class .*:) *IvGenerator\\b");

  private final Set<String> algorithms = new LinkedHashSet<>();
  private final Set<String> keyDerivations = new LinkedHashSet<>(List.of("PBKDF2WithHmacSHA256"));
  private final Set<Integer> iterations = new LinkedHashSet<>();
  private final Set<String> fixedSalts = new LinkedHashSet<>();
  private final String vectorGenerator;
  private final boolean isVectorInShell;
  private boolean hasEncryptor;
  private boolean hasOwnVector;

  JasyptSettings(Environment environment) {
    Stream.of(
            "algorithm",
            "key-obtention-iterations",
            "salt-generator-classname",
            "gcm-secret-key-algorithm",
            "gcm-max-decryption-iterations",
            "password-gcm-dual-read",
            "password-gcm-legacy-algorithm")
        .filter(each -> !property(each, environment).isEmpty())
        .forEach(each -> addMentioned(PREFIX + each + "=" + property(each, environment)));
    vectorGenerator = property("iv-generator-classname", environment);
    isVectorInShell = environment.containsProperty(VECTOR_VARIABLE);
    hasOwnVector = !vectorGenerator.matches("|.*(?:Random|No)IvGenerator");
  }

  private static String property(String name, Environment environment) {
    return environment.resolvePlaceholders("${" + PREFIX + name + ":}").strip();
  }

  void addMentioned(String text) {
    if (!RELEVANT.matcher(text).find()) {
      return;
    }
    ALGORITHM
        .matcher(text)
        .results()
        .forEach(each -> algorithms.add(each.group().toUpperCase(Locale.ROOT)));
    if (IMPLIES_AES.matcher(text).find()) {
      algorithms.add(AES);
    }
    KEY_DERIVATION.matcher(text).results().forEach(each -> keyDerivations.add(each.group()));
    ITERATIONS
        .matcher(text)
        .results()
        .map(each -> constant(each.group(1), text).replace("_", ""))
        .filter(each -> each.matches("[1-9]\\d{0,7}"))
        .forEach(each -> iterations.add(Integer.valueOf(each)));
    FIXED_SALT
        .matcher(text)
        .results()
        .map(each -> each.group(1) != null ? each.group(1) : constant(each.group(2), text))
        .forEach(fixedSalts::add);
    hasEncryptor |= text.contains("PBEStringEncryptor");
    hasOwnVector |= OWN_VECTOR.matcher(text).find();
    if (text.contains("ZeroSaltGenerator")) {
      fixedSalts.add("");
    }
  }

  /** The literal that a source assigns to a word, or else the word itself. */
  private static String constant(String word, String source) {
    return Pattern.compile("\\b" + word + "(?:: *\\w+)?\\s*=\\s*(\"[^\"]*\"|\\d\\w*)")
        .matcher(source)
        .results()
        .map(each -> each.group(1).replace("\"", ""))
        .findFirst()
        .orElse(word);
  }

  /** Starts with the defaults of the starter's versions 3 and 4, and of jasypt itself. */
  List<String> algorithms(boolean supported) {
    return Stream.concat(Stream.of(AES, "PBEWITHMD5ANDDES"), algorithms.stream())
        .distinct()
        .filter(each -> JasyptCipher.supports(each) == supported)
        .toList();
  }

  Set<String> keyDerivations() {
    return keyDerivations;
  }

  /** Returns how many iterations a value of GCM may ask for. A damaged one could take hours. */
  int maxIterations() {
    return iterations.stream().reduce(1_000_000, Math::max);
  }

  List<JasyptCipher> candidates() {
    return Stream.concat(Stream.of(1000), iterations.stream())
        .distinct()
        .flatMap(count -> algorithms(true).stream().flatMap(each -> candidates(each, count)))
        .toList();
  }

  /** Returns what version 7 uses if a project names an algorithm, but no number of iterations. */
  List<JasyptCipher> slowCandidates() {
    return algorithms.stream()
        .filter(each -> iterations.isEmpty() && JasyptCipher.supports(each))
        .flatMap(each -> candidates(each, each.contains("SHA512") ? 210_000 : 600_000))
        .toList();
  }

  private Stream<JasyptCipher> candidates(String algorithm, int count) {
    List<JasyptCipher> all = new ArrayList<>();
    for (boolean hasVector : List.of(true, false)) {
      all.add(new JasyptCipher(algorithm, count, null, hasVector));
      fixedSalts.forEach(salt -> all.add(new JasyptCipher(algorithm, count, salt, hasVector)));
    }
    return all.stream();
  }

  /**
   * Whether a candidate may lose the start of a text. A value does not contain a fixed vector. If
   * its first block is taken for the vector, AES decrypts the other blocks without an error.
   */
  boolean mayTruncate(JasyptCipher candidate) {
    return hasOwnVector && candidate.algorithm().contains("AES") && !confirm(candidate);
  }

  /**
   * Whether values are known to have a vector, or none, as a candidate expects. An encryptor in the
   * application's code may ignore the property, so then only the user's variable counts.
   */
  boolean confirm(JasyptCipher candidate) {
    return (isVectorInShell || !hasEncryptor)
        && vectorGenerator.endsWith(candidate.hasVector() ? "RandomIvGenerator" : "NoIvGenerator");
  }
}
