package dev.latchkey.command.internal.rule;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The kind of value that a single word of a name indicates. */
enum Noun {
  PASSWORD(
      """
      pass passcode psw pswd pw pepper dbpass keypass storepass userpass adminpass rootpass mailpass
      smtppass sshpass requirepass rootpw bindpw psk pin phrase senha contrasena kennwort passe
      parola sifre wachtwoord haslo masterauth
      """,
      "password passwort passwd passphrase pwd"),
  SECRET(
      "apikey secretkey accesskey privatekey signingkey licensekey licencekey masterkey encryptionkey",
      "secret"),
  TOKEN("credential credentials", "token"),
  OTHER("", "");

  private static final List<Noun> OF_SECRETS = List.of(PASSWORD, SECRET, TOKEN);

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable set
  private final Set<String> words;

  /** The words that also count as the end of a word, as in {@code PGPASSWORD}. */
  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
  private final List<String> endings;

  Noun(String words, String endings) {
    this.words = Words.set(words);
    this.endings = List.copyOf(Words.of(endings));
  }

  static Noun of(String word) {
    String stem = Words.withoutNumber(word);
    for (Noun each : OF_SECRETS) {
      if (each.has(stem)) {
        return each;
      }
    }
    return OTHER;
  }

  private boolean has(String stem) {
    for (String ending : endings) {
      if (stem.endsWith(ending)) {
        return !stem.equals("oldpwd"); // a shell's previous directory
      }
    }
    return words.contains(stem);
  }

  /** All words for secrets. */
  static Stream<String> all() {
    return OF_SECRETS.stream()
        .flatMap(each -> Stream.concat(each.words.stream(), each.endings.stream()));
  }
}
