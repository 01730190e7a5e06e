package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ulisesbocchio.jasyptspringboot.configuration.StringEncryptorBuilder;
import com.ulisesbocchio.jasyptspringboot.crypto.StringEncryptor;
import com.ulisesbocchio.jasyptspringboot.properties.JasyptEncryptorConfigurationProperties;
import dev.latchkey.LatchkeyException;
import dev.latchkey.command.migrate.internal.Jasypt;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** {@code migrate} decrypts what jasypt-spring-boot writes with the same properties. */
final class JasyptValuesTests {

  private static final String PREFIX = "jasypt.encryptor";
  private static final String PASSWORD = "Jy5pWm9cKd3fTz7a";
  private static final String FEW_ITERATIONS = "key-obtention-iterations=10";

  private final MockEnvironment environment = new MockEnvironment();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        FEW_ITERATIONS + " gcm-per-encryption-salt=true",
        FEW_ITERATIONS + " gcm-secret-key-algorithm=PBKDF2WithHmacSHA512",
        FEW_ITERATIONS + " algorithm=PBEWITHHMACSHA512ANDAES_256 string-output-type=hexadecimal"
      })
  void decryptsWhatTheLibraryWrites(String settings) {
    StringEncryptor library = library(PASSWORD, settings);
    Jasypt migrate = migrate(PASSWORD);

    for (String text : List.of("", "a", " Hn4tYq8wLc2vRb6x\nä密 ")) {
      assertThat(migrate.decrypt(library.encrypt(text), "a.password")).isEqualTo(text);
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "key-obtention-iterations=1000001 gcm-max-decryption-iterations=1000001",
        "algorithm=PBEWithHmacSHA256AndAES_128",
        "algorithm=PBEWithMD5AndDES iv-generator-classname=org.jasypt.iv.NoIvGenerator"
      })
  void decryptsWhatTheLibraryWritesWithManyIterations(String settings) {
    decryptsWhatTheLibraryWrites(settings);
  }

  @Test
  void decryptsAnOlderValueThatTheLibraryReadsBesideGcm() {
    String value = library(PASSWORD, "algorithm=PBEWITHHMACSHA512ANDAES_256").encrypt("Hn4tYq8w");

    assertThat(
            library(PASSWORD, "algorithm=AES-256-GCM password-gcm-dual-read=true").decrypt(value))
        .isEqualTo("Hn4tYq8w");
    assertThat(migrate(PASSWORD).decrypt(value, "a.password")).isEqualTo("Hn4tYq8w");
  }

  @Test
  void libraryReadsAValueOfVersion4WithTheSettingsOfTheManual() {
    StringEncryptor library =
        library("m4ster", "password-gcm-dual-read=true key-obtention-iterations=1000");

    assertThat(library.decrypt("LNQhlYCUrF8T0WaHe+GsL5BnyZVRHdYL+otuh3KKs2agsK9wAgP7PPb29aqmxpRG"))
        .isEqualTo("Zk48qLp2-4.0.4");
  }

  @Test
  void refusesAnotherPasswordAlsoIfOnlyItsUnicodeFormDiffers() {
    String decomposed = "Jy5pWm9cKd3fTz7a\u0308";
    String value = library(decomposed, FEW_ITERATIONS).encrypt("tiger");

    assertThat(migrate(decomposed).decrypt(value, "a.password")).isEqualTo("tiger");
    for (String wrong : List.of("Jy5pWm9cKd3fTz7ä", PASSWORD, "")) {
      assertRefused(migrate(wrong), value);
    }
  }

  @Test
  void refusesAValueWithAChangedOrMissingByte() {
    byte[] value = Base64.getDecoder().decode(library(PASSWORD, FEW_ITERATIONS).encrypt("tiger"));
    Jasypt migrate = migrate(PASSWORD);

    for (int i = 0; i < value.length; i++) {
      byte[] changed = value.clone();
      changed[i] ^= 0x40;
      assertRefused(migrate, Base64.getEncoder().encodeToString(changed));
      assertRefused(migrate, Base64.getEncoder().encodeToString(Arrays.copyOf(value, i)));
    }
  }

  @Test
  void refusesASuite() {
    String value =
        library(PASSWORD, FEW_ITERATIONS + " suite=pbkdf2-xaes-256-gcm").encrypt("tiger");

    assertRefused(migrate(PASSWORD), value);
  }

  private static void assertRefused(Jasypt migrate, String value) {
    assertThatThrownBy(() -> migrate.decrypt(value, "a.password"), value)
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContaining("a.password cannot be decrypted");
  }

  private Jasypt migrate(String password) {
    return new Jasypt(password.toCharArray(), environment);
  }

  /** Sets the properties that spaces separate, and returns the encryptor of the application. */
  private StringEncryptor library(String password, String settings) {
    Stream.of(settings.split(" ", -1))
        .filter(each -> !each.isEmpty())
        .map(each -> each.split("=", 2))
        .forEach(each -> environment.setProperty(PREFIX + "." + each[0], each[1]));
    JasyptEncryptorConfigurationProperties properties =
        Binder.get(environment).bindOrCreate(PREFIX, JasyptEncryptorConfigurationProperties.class);
    properties.setPassword(password);
    return new StringEncryptorBuilder(properties, PREFIX).build();
  }
}
