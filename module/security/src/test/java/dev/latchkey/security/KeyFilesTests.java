package dev.latchkey.security;

import static dev.latchkey.security.Takeovers.application;
import static dev.latchkey.security.Takeovers.keyIds;
import static dev.latchkey.security.Takeovers.resource;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A key file is read, or the message names the true cause. */
class KeyFilesTests {

  @ParameterizedTest
  @ValueSource(strings = {"ec-sec1.der", "ec-encrypted.der", "ec-pbes1.pem"})
  void readsTheSameKey(String file) throws IOException {
    assertThat(keyIds(resource(file), "changeit")).isEqualTo(keyIds(resource("ec-sec1.pem"), null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"JKS", "JCEKS"})
  void readsAnOlderKeyStore(String type) throws Exception {
    assertThat(keyIds(keyStore(type, "changeit"), "changeit"))
        .isEqualTo(keyIds(resource("rsa-pkcs8.der"), null));
  }

  static Stream<Arguments> causes() throws Exception {
    String encrypted = new String(resource("rsa-encrypted.pem"), UTF_8);
    return Stream.of(
        cause("does not open with import-password", resource("rsa-encrypted.pem"), "wrong"),
        cause("does not open with import-password", resource("ec-pbes1.pem"), "wrong"),
        cause("needs a password", resource("ec-encrypted.der"), null),
        cause("its key does not open", keyStore("JKS", "another"), "changeit"),
        cause(
            "incomplete",
            encrypted.replaceFirst("\n.*\n.*\n-----END", "\n-----END").getBytes(UTF_8),
            "changeit"),
        cause("incomplete", Arrays.copyOf(resource("rsa-pkcs8.pem"), 500), null),
        cause("incomplete", Arrays.copyOf(resource("rsa-pkcs1.der"), 500), null),
        cause("key store that is damaged", Arrays.copyOf(resource("rsa.p12"), 500), "changeit"),
        cause("copied as text", new String(resource("rsa.p12"), UTF_8).getBytes(UTF_8), "changeit"),
        cause("no private key", resource("ec-public.der"), null),
        cause("no private key", "ssh-rsa AAAAB3NzaC1yc2E alice".getBytes(UTF_8), null),
        cause("PuTTY", "PuTTY-User-Key-File-3: ssh-rsa".getBytes(UTF_8), null),
        cause("not valid JSON", "KEY=\"{\\\"kty\\\":\\\"oct\\\"}\"".getBytes(UTF_8), null));
  }

  @ParameterizedTest
  @MethodSource("causes")
  void namesTheCause(String cause, byte[] content, @Nullable String password) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> keyIds(content, password))
        .withMessageContaining(cause)
        .withNoCause();
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void readsAFileAsKubernetesMountsItButNoneThatOthersCanChange(
      @TempDir Path directory, CapturedOutput output) throws IOException {
    Path file = Files.write(directory.resolve("key.pem"), resource("ec-sec1.pem"));
    ApplicationContextRunner application = application("ES256", "", "import-from=file:" + file);

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    application.run(context -> assertThat(context).hasNotFailed());
    assertThat(output).contains("is readable by other users");

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
    application.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .asString()
                .contains("defaultMode: 0440", "chmod 600"));
  }

  private static Arguments cause(String cause, byte[] content, @Nullable String password) {
    return Arguments.argumentSet(cause, cause, content, password);
  }

  /** The RSA key in a store whose own password is {@code changeit}. */
  static byte[] keyStore(String type, String keyPassword) throws Exception {
    char[] password = "changeit".toCharArray();
    KeyStore original = KeyStore.getInstance("PKCS12");
    original.load(new ByteArrayInputStream(resource("rsa.p12")), password);
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    store.setKeyEntry(
        "jwt",
        original.getKey("jwt", password),
        keyPassword.toCharArray(),
        original.getCertificateChain("jwt"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.store(bytes, password);
    return bytes.toByteArray();
  }
}
