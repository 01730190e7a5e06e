package dev.latchkey.command.migrate.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jasypt.encryption.pbe.StandardPBEStringEncryptor;
import org.jasypt.iv.RandomIvGenerator;
import org.jasypt.iv.StringFixedIvGenerator;
import org.jasypt.salt.RandomSaltGenerator;
import org.jasypt.salt.StringFixedSaltGenerator;
import org.jasypt.salt.ZeroSaltGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** The oracle is jasypt itself, with salts and vectors from a seed. */
class JasyptTests {

  private static final String PASSWORD = "Jy5pWm9cKd3fTz7a";
  private static final String DES = "PBEWithMD5AndDES";
  private static final String VARIABLE = "JASYPT_ENCRYPTOR_IVGENERATORCLASSNAME";
  private static final String LETTERS = "abcXYZ0189 !#$%&/:=\\\"ä密";

  private final Random random = new Random(Long.getLong("seed", 1));
  private final MockEnvironment environment = new MockEnvironment();

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "PBEWithMD5AndDES, false, 20, Zero",
    "PBEWithMD5AndDES, false, 1000, StringFixed",
    "PBEWithMD5AndTripleDES, true, 20, Random",
    "PBEWITHHMACSHA512ANDAES_256, true, 1000, Random"
  })
  void decryptsAsJasyptDoesAndRefusesOtherPasswords(
      String algorithm, boolean hasVector, int iterations, String salt) {
    String bean =
        """
        config.setAlgorithm("%s");
        config.setKeyObtentionIterations("%s");
        config.setSaltGenerator(new %sSaltGenerator("a fixed salt"));
        """
            .formatted(algorithm, iterations, salt);
    for (int length = 0; length <= 33; length++) {
      StandardPBEStringEncryptor oracle = oracle(algorithm, hasVector);
      oracle.setKeyObtentionIterations(iterations);
      oracle.setStringOutputType(random.nextBoolean() ? "base64" : "hexadecimal");
      if (!salt.equals("Random")) {
        oracle.setSaltGenerator(
            salt.equals("Zero")
                ? new ZeroSaltGenerator()
                : new StringFixedSaltGenerator("a fixed salt"));
      }
      String value = oracle.encrypt(text(length));

      assertThat(decrypt(value, PASSWORD, bean)).as(value).isEqualTo(oracle.decrypt(value));
      assertThatThrownBy(() -> decrypt(value, "wrong" + random.nextInt(), bean), value)
          .hasMessageContaining("cannot be decrypted");
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "PBEWithMD5AndDES, false, 1000, Random",
    "PBEWithMD5AndDES, true, 1000, Random",
    "PBEWithMD5AndTripleDES, false, 1000, Random",
    "PBEWithSHA1AndDESede, false, 1000, Random",
    "PBEWithSHA1AndRC2_40, true, 1000, Random",
    "PBEWithHmacSHA256AndAES_128, true, 20, Random",
    "PBEWITHHMACSHA512ANDAES_256, true, 1000, Zero"
  })
  void decryptsAsJasyptDoesAndRefusesOtherPasswordsInFurtherCases(
      String algorithm, boolean hasVector, int iterations, String salt) {
    decryptsAsJasyptDoesAndRefusesOtherPasswords(algorithm, hasVector, iterations, salt);
  }

  @Test
  void takesNoValueForASaltAndAVectorWithoutCiphertext() {
    String value = "e0sF69t0ri0L8ePzLftOOoP6GefQqr8h4h8EYjB6yPQ=";

    assertThat(decrypt(value, PASSWORD, "")).isEqualTo("Hn4tYq8wLc2vRb6x");
    assertThatThrownBy(() -> decrypt(value, "wrong", "")).hasMessageContaining("cannot be");
  }

  @Test
  void asksForTheVectorWhenJasyptYieldsATextWithAndWithoutIt() {
    String secret = "Hn4tYq8wLc2vRb6x";
    StandardPBEStringEncryptor without = oracle(DES, false);
    StandardPBEStringEncryptor with = oracle(DES, true);
    Stream.of(with, without).forEach(each -> each.setKeyObtentionIterations(1));
    environment.setProperty("jasypt.encryptor.key-obtention-iterations", "1");
    String value =
        Stream.generate(() -> without.encrypt(secret))
            .limit(100_000)
            .filter(each -> with.decrypt(each).matches("\\p{Print}+"))
            .findFirst()
            .orElseThrow();
    String property = "jasypt.encryptor.iv-generator-classname";

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> decrypt(value, PASSWORD, ""))
        .satisfies(ex -> assertThat(ex.action()).contains(VARIABLE));
    environment.setProperty(property, "org.jasypt.iv.NoIvGenerator");
    assertThat(decrypt(value, PASSWORD, "")).isEqualTo(secret);
    environment.setProperty(property, "org.jasypt.iv.RandomIvGenerator");
    assertThat(decrypt(value, PASSWORD, "")).isEqualTo(with.decrypt(value));
    assertThatThrownBy(() -> decrypt(value, PASSWORD, StandardPBEStringEncryptor.class.getName()))
        .hasMessageContaining("different texts");
  }

  @Test
  void neverDropsTheFirstBlockWhenTheVectorIsFixed() {
    String secret = "Hn4tYq8wLc2vRb6x-and-more";
    String bean = StandardPBEStringEncryptor.class + " " + StringFixedIvGenerator.class;
    StandardPBEStringEncryptor standard = oracle("PBEWITHHMACSHA512ANDAES_256", true);
    StandardPBEStringEncryptor fixed = oracle("PBEWITHHMACSHA512ANDAES_256", true);
    fixed.setIvGenerator(new StringFixedIvGenerator("a vector of sixteen bytes"));
    String value = fixed.encrypt(secret);
    assertThat(standard.decrypt(value)).isEqualTo("-and-more");

    assertThatThrownBy(() -> decrypt(value, PASSWORD, bean))
        .hasMessageContaining("different texts");
    assertThatThrownBy(() -> decrypt(value, PASSWORD, "jasypt: new FixedByteArrayIvGenerator(iv)"))
        .hasMessageContaining("different texts");

    // The fixed vector may be for columns only.
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "systemEnvironment", Map.of(VARIABLE, RandomIvGenerator.class.getName())));
    ConfigurationPropertySources.attach(environment);
    assertThat(decrypt(standard.encrypt(secret), PASSWORD, bean)).isEqualTo(secret);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "String ROUNDS = \"1024\"; config.setKeyObtentionIterations(ROUNDS);",
        "val rounds: Int = 1_024\nkeyObtentionIterations = this.rounds",
        "key-obtention-iterations: ${ROUNDS:1024}",
        "<property name=\"keyObtentionIterations\" value=\"1024\"/>"
      })
  void findsTheIterations(String text) {
    StandardPBEStringEncryptor oracle = oracle(DES, false);
    oracle.setKeyObtentionIterations(1024);

    assertThat(decrypt(oracle.encrypt("tiger"), PASSWORD, "jasypt\n" + text)).isEqualTo("tiger");
  }

  @Test
  void namesAnAlgorithmOfAnotherProvider() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> decrypt("?", PASSWORD, "\"PBEWithSHA256And128BitAES-CBC-BC\""))
        .satisfies(ex -> assertThat(ex.action()).contains("support PBEWITHSHA256AND128BITAES-CBC"));
  }

  @Test
  void refusesOnlyAPlaceholderThatSpringWouldExpand() {
    StandardPBEStringEncryptor oracle = oracle(DES, false);

    assertThat(decrypt(oracle.encrypt("a${b"), PASSWORD, "")).isEqualTo("a${b");
    assertThatThrownBy(() -> decrypt(oracle.encrypt("jdbc:h2:${HOST}"), PASSWORD, ""))
        .hasMessageContaining("encrypted placeholder");
  }

  private String decrypt(String value, String password, String source) {
    Jasypt jasypt = new Jasypt(password.toCharArray(), environment);
    jasypt.addSettings(source);
    return jasypt.decrypt(value, "a.password");
  }

  private StandardPBEStringEncryptor oracle(String algorithm, boolean hasVector) {
    StandardPBEStringEncryptor jasypt = new StandardPBEStringEncryptor();
    jasypt.setPassword(PASSWORD);
    jasypt.setAlgorithm(algorithm);
    jasypt.setSaltGenerator(
        new RandomSaltGenerator() {
          @Override
          public byte[] generateSalt(int length) {
            return bytes(length);
          }
        });
    if (hasVector) {
      jasypt.setIvGenerator(
          new RandomIvGenerator() {
            @Override
            public byte[] generateIv(int length) {
              return bytes(length);
            }
          });
    }
    return jasypt;
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  /** At the boundaries of blocks, each character is one byte. */
  private String text(int length) {
    return random
        .ints(length, 0, LETTERS.length() - (length % 8 == 4 ? 0 : 2))
        .mapToObj(i -> LETTERS.substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
