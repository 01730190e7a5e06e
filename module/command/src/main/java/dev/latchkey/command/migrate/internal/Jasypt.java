package dev.latchkey.command.migrate.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.scan.Scan;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.core.env.Environment;

/**
 * Decrypts values as the application's jasypt does. Only those of {@link JasyptGcm} are
 * authenticated, so another value counts only if the possible settings yield exactly one text.
 */
public final class Jasypt {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]++(?::[^}]*+)?}");

  private static final String BY_HAND =
      "replace the value with its decrypted text, and run the command again before you commit.";

  private final char[] password;
  private final JasyptSettings settings;
  private final JasyptGcm gcm;

  public Jasypt(char[] password, Environment environment) {
    this.password = Normalizer.normalize(new String(password), Normalizer.Form.NFC).toCharArray();
    this.settings = new JasyptSettings(environment);
    this.gcm = new JasyptGcm(password, settings); // jasypt does not normalize it for GCM
  }

  /** Also tries the settings in the files of the application, and of the modules that it uses. */
  void addSettings(Scan scan, List<TextFile> ofModules) throws IOException {
    for (Map.Entry<String, Path> each : scan.files().entrySet()) {
      addSettings(TextFile.read(each.getValue(), each.getKey()).text());
    }
    ofModules.forEach(each -> addSettings(each.text()));
  }

  void addSettings(String text) {
    settings.addMentioned(text);
  }

  /**
   * @param encrypted a value without its prefix and suffix
   * @param location where the value is, for messages
   */
  public String decrypt(String encrypted, String location) {
    byte[] message = decoded(encrypted.strip());
    String text =
        JasyptGcm.isFormatOf(message)
            ? gcm.decrypt(message).orElseThrow(() -> notAuthentic(location))
            : onlyText(message, location);
    if (PLACEHOLDER.matcher(text).find()) {
      throw new LatchkeyException(
          location + " has an encrypted placeholder, which Spring would not expand in a secret",
          "Nothing was changed. To keep the placeholder, " + BY_HAND);
    }
    return text;
  }

  private String onlyText(byte[] message, String location) {
    Map<JasyptCipher, String> texts = texts(message, settings.candidates());
    // The slow candidates are needless after a text that is too long to be chance.
    if (texts.values().stream().allMatch(text -> text.length() < 8)) {
      texts.putAll(texts(message, settings.slowCandidates()));
    }
    if (texts.isEmpty()) {
      throw undecryptable(location);
    }
    if (texts.keySet().stream().anyMatch(settings::confirm)) {
      texts.keySet().removeIf(each -> !settings.confirm(each));
    }
    if (Set.copyOf(texts.values()).size() > 1
        || texts.keySet().stream().anyMatch(settings::mayTruncate)) {
      throw ambiguous(location);
    }
    return texts.values().iterator().next();
  }

  private Map<JasyptCipher, String> texts(byte[] message, List<JasyptCipher> candidates) {
    Map<JasyptCipher, String> texts = new HashMap<>();
    for (JasyptCipher each : candidates) {
      each.decrypt(message, password).ifPresent(text -> texts.put(each, text));
    }
    return texts;
  }

  /** Base64 of this length practically never has only hexadecimal digits. */
  private static byte[] decoded(String text) {
    try {
      return text.matches("\\p{XDigit}++")
          ? HexFormat.of().parseHex(text)
          : Base64.getMimeDecoder().decode(text);
    } catch (IllegalArgumentException ex) {
      return new byte[0];
    }
  }

  private static LatchkeyException notAuthentic(String location) {
    return new LatchkeyException(
        location + " cannot be decrypted with this password",
        """
        Nothing was changed. The value is encrypted with AES-GCM. Check the password, and that the value is complete.
        If the application has other settings, set jasypt.encryptor.gcm-secret-key-algorithm and
        jasypt.encryptor.gcm-max-decryption-iterations to them, also if a bean has them.\
        """);
  }

  private LatchkeyException undecryptable(String location) {
    List<String> unsupported = settings.algorithms(false);
    return new LatchkeyException(
        location + " cannot be decrypted with this password",
        """
        Nothing was changed. The command tried %s.
        Check the password. If the application has other settings, set jasypt.encryptor.algorithm and
        jasypt.encryptor.key-obtention-iterations to them, also if a bean has them.
        The command does not support %s. If the application uses that,
        %s\
        """
            .formatted(
                String.join(", ", settings.algorithms(true)),
                unsupported.isEmpty()
                    ? "a key pair, a suite, the gcm-secret-key properties, a fixed vector or a custom cipher"
                    : String.join(", ", unsupported),
                BY_HAND));
  }

  private static LatchkeyException ambiguous(String location) {
    return new LatchkeyException(
        location + " decrypts to different texts, depending on jasypt's settings",
        """
        Nothing was changed. Set the variable %s to what the application uses:

            org.jasypt.iv.RandomIvGenerator   the default of the starter since version 3
            org.jasypt.iv.NoIvGenerator       the default of a bean, and of older starters

        If it uses another generator, %s\
        """
            .formatted(JasyptSettings.VECTOR_VARIABLE, BY_HAND));
  }
}
