package dev.latchkey.security;

import static dev.latchkey.security.Takeovers.keyIds;
import static dev.latchkey.security.Takeovers.resource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.test.internal.process.Programs;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the command that a message advises. Options stand in for the prompts for passwords. */
class KeyFileAdviceIntegrationTests {

  private static final String PASSWORDS = " -passin file:password -passout pass:changeit";

  @TempDir Path directory;

  /** Newer Java runtimes read some of these files without a conversion. */
  @ParameterizedTest
  @CsvSource({
    "rsa, pkey -des3, changeit, cannot decrypt",
    "rsa, rsa -traditional -des3, changeit, cannot decrypt",
    "ec, ec -aes128, changeit, cannot decrypt",
    "ec, pkcs8 -topk8 -scrypt, changeit, cannot decrypt",
    "ec, pkey -aes192, changeit, cannot decrypt",
    "ec, pkey -aes256, geändert, only printable ASCII",
    "ec, ec -param_enc explicit, changeit, parameters of its curve",
    "ec, pkcs12 -export -nocerts, geändert, only printable ASCII",
    "ec, pkcs12 -export -nocerts -keypbe des-ede3-cbc, changeit, cipher"
  })
  void readsAFileOfOpenSslOrSaysHow(String type, String command, String password, String cause)
      throws IOException {
    byte[] original = resource(type + "-pkcs8.pem");
    Files.write(directory.resolve("original"), original);
    Files.writeString(directory.resolve("password"), password);
    run("openssl " + command + " -in original -out OLD -passout file:password");

    Set<Long> imported;
    try {
      imported = read("OLD", password);
    } catch (LatchkeyException refusal) {
      assertThat(refusal).hasMessageContaining(cause);
      run(command(refusal) + PASSWORDS);
      imported = read("NEW", "changeit");
    }

    assertThat(imported).isEqualTo(keyIds(original, null));
  }

  @ParameterizedTest
  @CsvSource({"rsa, ''", "ec, changeit"})
  void convertsAKeyOfOpenSsh(String type, String password) throws IOException {
    byte[] original = resource(type + "-pkcs8.pem");
    Files.move(
        Files.write(Files.createTempFile(directory, "key", ""), original),
        directory.resolve("NEW"));
    run("ssh-keygen -p -a 1 -f NEW -N " + password);

    run(command(refusal("NEW", "OpenSSH")) + " -P " + password + " -N " + password);

    assertThat(read("NEW", password)).isEqualTo(keyIds(original, null));
  }

  @Test
  void advisesNoConversionOfAKeyThatCannotSignTokens() throws IOException {
    run("ssh-keygen -t ed25519 -f OLD -N changeit -a 1");

    assertThat(refusal("OLD", "Ed25519").action()).startsWith("Start with new keys");
  }

  @Test
  void convertsAKeyOfPutty() throws IOException {
    Files.write(directory.resolve("original"), resource("rsa-pkcs1.pem"));
    run("puttygen original -o OLD");

    run(command(refusal("OLD", "PuTTY")));

    assertThat(read("NEW", "")).isEqualTo(read("original", ""));
  }

  @Test
  void convertsAKeyStoreWithTwoPasswords() throws Exception {
    Files.write(directory.resolve("OLD"), KeyFilesTests.keyStore("JKS", "another"));

    run(
        command(refusal("OLD", "same password"))
                .replace("ALIAS", "jwt")
                .replace("PASSWORD", "changeit")
            + " -srcstorepass changeit -srckeypass another -deststorepass changeit");

    assertThat(read("NEW", "changeit")).isEqualTo(keyIds(resource("rsa-pkcs8.pem"), null));
  }

  private Set<Long> read(String file, String password) throws IOException {
    return keyIds(Files.readAllBytes(directory.resolve(file)), password);
  }

  private LatchkeyException refusal(String file, String cause) {
    return assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> read(file, "changeit"))
        .withMessageContaining(cause)
        .actual();
  }

  private static String command(LatchkeyException refusal) {
    return refusal.action().substring(refusal.action().lastIndexOf(": ") + 2);
  }

  private void run(String command) throws IOException {
    String[] words = command.split(" ", -1);
    Software software =
        switch (words[0]) {
          case "keytool" -> new Software(Path.of(System.getProperty("java.home")), "");
          case "ssh-keygen" -> Software.onPathOrFromApt(words[0], "openssh-client");
          case "puttygen" -> Software.onPathOrFromApt(words[0], "putty-tools");
          default -> Software.onPathOrFromApt(words[0], "openssl");
        };
    Programs.run(
        software
            .command(words[0], Arrays.copyOfRange(words, 1, words.length))
            .directory(directory.toFile()));
  }
}
