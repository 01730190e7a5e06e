package dev.latchkey.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.compatibility.Twin.Jasypt;
import dev.latchkey.compatibility.Twin.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.Resource;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.Assert;

/** A startup that fails because of a secret says why, and prints no piece of the secret. */
@ExtendWith(OutputCaptureExtension.class)
final class FailedStartupTests {

  private static final String PEM =
      "-----BEGIN KEY-----\nMIIEcanary//vQIBADANBg\ncanary==\n-----END KEY-----\n";
  private static final String JSON =
      "{\"uri\": \"https://example.com\", \"key\": \"A\\ncanary\\nB\"}";
  private static final String FORM = "base64:${vault@";

  private final Path directory;
  private final CapturedOutput output;

  FailedStartupTests(@TempDir Path directory, CapturedOutput output) {
    this.directory = directory;
    this.output = output;
  }

  static Stream<Arguments> guarded() {
    return Stream.of(
        arguments(Numbers.class, "1,canary", "cannot be converted to java.util.List"),
        arguments(Piece.class, "1,canary", "cannot be converted to int"),
        arguments(Evaluation.class, "1,canary", "NumberFormatException"),
        arguments(Syntax.class, "canary", "app.secret failed: #{'${app.secret}'.trim(}"),
        arguments(Missing.class, "canary", "Reference: vault@secret/missing#key"),
        arguments(InjectedFile.class, "classpath:" + "canary".repeat(8), FORM),
        arguments(Condition.class, "canary' + 'x", "The secret of app.secret would become code"),
        arguments(Condition.class, "canary", "with the secret of app.secret failed"),
        arguments(Partners.class, "{acme:'canary'}", "cannot be converted to java.util.Map"),
        arguments(Partners.class, "{acme:canary}", "map or list of constants"),
        arguments(Partners.class, "{acme:'canary' 1}", "map or list of constants"),
        arguments(InjectedFile.class, PEM, FORM),
        arguments(InjectedFile.class, "canary".repeat(8), FORM),
        arguments(BoundFile.class, JSON, FORM),
        arguments(BoundFile.class, "base64:" + PEM, FORM));
  }

  static Stream<Arguments> reported() {
    return Stream.of(
        arguments(LoadedFile.class, PEM, FORM),
        arguments(LoadedFile.class, JSON, FORM),
        arguments(Pair.class, "user:canary77", "For input string: \"******\""),
        arguments(Pair.class, "user:canary", "For input string: \"******\""),
        arguments(Partner.class, "{acme:'canary'}", "For input string: \"******\""),
        arguments(Partner.class, "{a:\"O'Brien\",acme:'canary'}", "For input string: \"******\""),
        arguments(Analyzed.class, "canary", "****** does not begin with sk_"),
        arguments(Rejected.class, "first,canary7", "the secret of app.secret"));
  }

  @ParameterizedTest
  @MethodSource("guarded")
  void printsNoCanary(Class<?> bean, String secret, String diagnosis) {
    assertThat(report(Jasypt.ABSENT, bean, secret)).contains(diagnosis);
    assertThat(output).doesNotContain("canary");
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("guarded")
  void printsNoCanaryBesideJasypt(Class<?> bean, String secret, String diagnosis) {
    assertThat(report(Jasypt.WRAPPERS, bean, secret)).contains(diagnosis);
    assertThat(output).doesNotContain("canary");
  }

  @ParameterizedTest
  @MethodSource("reported")
  void reportsNoCanaryWhenOtherCodeQuotesIt(Class<?> bean, String secret, String diagnosis) {
    assertThat(report(Jasypt.WRAPPERS, bean, secret)).contains(diagnosis).doesNotContain("canary");
  }

  @Test
  void keepsTheDiagnosisWhenTheSecretIsACommonWord() {
    assertThat(report(Jasypt.ABSENT, Rejected.class, "postgres"))
        .contains(
            "Error creating bean with name 'client'",
            "java.lang.IllegalStateException: jdbc:postgresql://db of app.postgres.url is down",
            "Suppressed: java.io.IOException: Tried ******.",
            "Rejected.client(FailedStartupTests.java:");
  }

  @Test
  void keepsTheReasonOfASetterThatRejectsASecret() {
    Twin twin = twin(Jasypt.ABSENT, "unused").imported("key", "canary${a}");

    assertThatException().isThrownBy(() -> twin.start(Checked.class));

    assertThat(output)
        .contains("Property: imported.key", "****** has fewer than 32 bytes")
        .doesNotContain("canary");
  }

  @Test
  void doesNotTakeTheNamesInAJsonSecretForSecrets() {
    Twin twin = twin(Jasypt.ABSENT, "{\"bean\":\"a\",\"down\":\"b\"}");

    assertThatException().isThrownBy(() -> twin.start(Unrelated.class));

    assertThat(output).contains("Application run failed").doesNotContain("******");
  }

  @Test
  void leavesAFailureWithoutASecretToSpringBoot() {
    assertThatException().isThrownBy(() -> twin(Jasypt.ABSENT, "a").start(Rejected.class));

    assertThat(output).contains("Application run failed").doesNotContain("******");
  }

  /** Returns what follows Spring's own warning, including the stack trace of the debug level. */
  private String report(Jasypt jasypt, Class<?> bean, String secret) {
    assertThatException().isThrownBy(() -> twin(jasypt, secret).start(bean));
    return output
        .getOut()
        .lines()
        .dropWhile(line -> !line.contains("Application failed to start due to an exception"))
        .collect(Collectors.joining("\n"));
  }

  private Twin twin(Jasypt jasypt, String secret) {
    return new Twin(directory, Secrets.REFERENCES, jasypt)
        .secret("app.secret", secret)
        .lines("logging.level.org.springframework.boot.diagnostics=debug");
  }

  record Numbers(@Value("#{'${app.secret}'.split(',')}") List<Integer> numbers) {}

  record Piece(@Value("#{environment['app.secret'].substring(2)}") int number) {}

  record Evaluation(@Value("#{T(Integer).parseInt('${app.secret}'.substring(2))}") int number) {}

  record Syntax(@Value("#{'${app.secret}'.trim(}") String text) {}

  record Missing(
      @Value("#{'${app.secret}' + environment['vault@secret/missing#key']}") String text) {}

  record Partners(@Value("#{${app.secret}}") Map<String, Integer> pins) {}

  static class Partner {

    @Bean
    Integer pin(@Value("#{${app.secret}}") Map<String, String> pins) {
      return Integer.valueOf(pins.getOrDefault("acme", ""));
    }
  }

  static class Unrelated {

    @Bean
    String client(@Value("${app.secret}") String secret) {
      throw new IllegalStateException("The server is down");
    }
  }

  static class Pair {

    @Bean
    Integer pin(@Value("#{'${app.secret}'.split(':')[1]}") String pin) {
      return Integer.valueOf(pin);
    }
  }

  static class Condition {

    @Bean
    @ConditionalOnExpression("'${app.secret}' and true")
    String client() {
      return "";
    }
  }

  static class InjectedFile {

    @Bean
    String key(@Value("${app.secret}") Resource file) throws IOException {
      return file.getContentAsString(UTF_8);
    }
  }

  @ConfigurationProperties("app")
  record Settings(Resource secret) {}

  @EnableConfigurationProperties(Settings.class)
  static class BoundFile {

    @Bean
    String key(Settings settings) throws IOException {
      return settings.secret().getContentAsString(UTF_8);
    }
  }

  @EnableConfigurationProperties
  @ConfigurationProperties("imported")
  static class Checked {

    void setKey(String key) {
      Assert.isTrue(key.length() >= 32, key + " has fewer than 32 bytes");
    }
  }

  static class LoadedFile {

    @Bean
    String key(@Value("${app.secret}") String location, ResourceLoader files) throws IOException {
      return files.getResource(location).getContentAsString(UTF_8);
    }
  }

  static class Analyzed {

    @Bean
    String client(@Value("${app.secret}") String key) {
      if (!key.startsWith("sk_")) {
        throw new InvalidConfigurationPropertyValueException(
            "app.secret", key, key + " does not begin with sk_");
      }
      return key;
    }
  }

  static class Rejected {

    @Bean
    String client(@Value("${app.secret}") List<String> keys) {
      if (keys.isEmpty()) {
        return "anonymous";
      }
      RuntimeException failure =
          new IllegalStateException("jdbc:postgresql://db of app.postgres.url is down");
      keys.forEach(key -> failure.addSuppressed(new IOException("Tried " + key + ".")));
      throw failure;
    }
  }
}
