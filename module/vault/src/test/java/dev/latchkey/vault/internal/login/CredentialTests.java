package dev.latchkey.vault.internal.login;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
final class CredentialTests {

  @TempDir private Path directory;

  @Test
  void readsTheFileAtEachLogin() throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "first\n");
    Credential credential = Credential.inFile(file, "token", "latchkey.vault.token-file");
    assertThat(credential.get()).isEqualTo("first");

    Files.writeString(file, " second ");

    assertThat(credential.get()).isEqualTo("second");
  }

  @ParameterizedTest
  @CsvSource({
    "secret, rw-r--r--, true",
    "secret, rw-------, false",
    "mount/..2030_01_01/secret, rw-r--r--, false"
  })
  void warnsOnceAboutAFileThatOthersCanRead(
      String name, String mode, boolean warns, CapturedOutput output) throws Exception {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "canary-3f");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);
    Credential credential = Credential.inFile(link, "secret id", "latchkey.vault.x-file");

    assertThat(credential.get()).isEqualTo(credential.get());

    assertThat(output.toString().split("chmod 0400 " + link, -1)).hasSize(warns ? 2 : 1);
    assertThat(output).doesNotContain("canary-3f");
  }

  @Test
  void readsWhatWindowsPowerShellRedirectsToAFile() throws Exception {
    Path file = Files.writeString(directory.resolve("token"), "\uFEFFhvs.a\r\n", UTF_16LE);

    assertThat(Credential.inFile(file, "token", "latchkey.vault.token-file").get())
        .isEqualTo("hvs.a");
  }

  @Test
  void failsWithTheReasonWhenTheFileIsUnusable() throws Exception {
    Path file = directory.resolve("token");
    fails(file, "The token file %s does not exist".formatted(file));
    Files.writeString(file, " \n");
    fails(file, "The token file %s is empty".formatted(file));
    Files.writeString(file, "token=canary one\ntwo");
    fails(
        file,
        "The token file %s contains a character that is not valid in a token".formatted(file));
    Files.write(file, new byte[] {(byte) 0xff, 1});
    fails(
        file,
        "The token file %s is not UTF-8 text: it has invalid bytes, like an 8-bit encoding"
            .formatted(file));
  }

  @ParameterizedTest
  @CsvSource({"hvs.canary, 1", "6f1c-canary-77d0, 1", "canary/Zm9v+Y==, 1", "eyJcanary., 60"})
  void doesNotQuoteACredentialInPlaceOfItsFile(String text, int times) {
    Credential credential =
        Credential.inFile(Path.of(text.repeat(times)), "token", "latchkey.vault.token-file");

    assertThatThrownBy(credential::get)
        .hasMessage("The token file in latchkey.vault.token-file does not exist")
        .hasNoCause()
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains("not to the token itself")
                    .doesNotContain("canary"));
    assertThat(credential).hasToString("latchkey.vault.token-file");
  }

  @Test
  void namesAMissingFileBelowADirectoryThatExists() {
    Path file = Path.of("src", "token");

    fails(file, "The token file %s does not exist".formatted(file.toAbsolutePath()));
  }

  private static void fails(Path file, String message) {
    Credential credential = Credential.inFile(file, "token", "latchkey.vault.token-file");
    assertThatThrownBy(credential::get).isInstanceOf(LatchkeyException.class).hasMessage(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"canary\r\nX-Other: 1", "canary\u00e9", "can ary"})
  void doesNotRepeatTheTokenWhenItContainsAnInvalidCharacter(String token) {
    Credential credential = Credential.of(token, "token", "latchkey.vault.token");

    assertThatThrownBy(credential::get)
        .isInstanceOf(LatchkeyException.class)
        .hasMessage("latchkey.vault.token contains a character that is not valid in a token");
    assertThat(credential).hasToString("latchkey.vault.token");
  }
}
