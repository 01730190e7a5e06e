package dev.latchkey.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.compatibility.Twin.Jasypt;
import dev.latchkey.compatibility.Twin.Secrets;
import dev.latchkey.key.rotation.RotationStatus;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;

/** An application has the same beans and values with references as with environment variables. */
final class VariablesAndReferencesTests {

  private static final String PEM = "-----BEGIN KEY-----\nMIIEvQIBADANBg\n-----END KEY-----\n";

  private final Path directory;

  VariablesAndReferencesTests(@TempDir Path directory) {
    this.directory = directory;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"ABSENT|0", "ABSENT|p\"a}s{s),#$\\w:ö", "WRAPPERS|p\"a}s{s),#$\\w:ö"})
  void hasTheSameBeansAndValues(Jasypt jasypt, String secret) throws IOException {
    Map<String, Seen> expected = seen(Secrets.VARIABLES, jasypt, secret);

    assertThat(seen(Secrets.REFERENCES, jasypt, secret)).isEqualTo(expected);
    assertThat(expected).containsKey(secret.isEmpty() ? "stub" : "sender");
    assertThat(expected.values()).contains(Seen.of(secret, secret, "local", "decrypted"));
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "e",
        ".",
        "}",
        "\"",
        "true",
        "length",
        " 0\n",
        "T(System).exit(1)",
        "{\"a\": [1]}",
        PEM
      })
  void hasTheSameBeansAndValuesForFurtherSecrets(String secret) throws IOException {
    for (Jasypt each : Jasypt.values()) {
      hasTheSameBeansAndValues(each, secret);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, latchkey.enabled=true", "false, latchkey.keysets.orders.template=AES256_GCM"})
  void startsWithAnAspectThatMatchesOurBeans(boolean subclasses, String property) {
    try (ConfigurableApplicationContext context =
        new Twin(directory, Secrets.REFERENCES, Jasypt.ABSENT)
            .lines("spring.aop.proxy-target-class=" + subclasses, property)
            .start(Advised.class, Logging.class)) {
      assertThat(context.getBean("orderService", Supplier.class).get()).isEqualTo("advised");
      assertThat(context.getBean(RotationStatus.class).keysets()).hasSize(subclasses ? 0 : 1);
    }
  }

  private Map<String, Seen> seen(Secrets secrets, Jasypt jasypt, String secret) throws IOException {
    Twin twin = new Twin(directory, secrets, jasypt);
    twin.secret("app.api-key", secret)
        .secret("app.clients.bank", secret)
        .secret("app.tokens[0]", secret)
        .secret("app.name", "O'Brien")
        .secret("app.pins", "1,22, 333")
        .secret("app.timeout", "90s")
        .secret("app.enabled", "true")
        .secret("app.uri", "https://user:p%40ss@example.com/")
        .secret("app.encoded", Base64.getEncoder().encodeToString(PEM.getBytes(UTF_8)))
        .secret("app.location", "file:" + Files.writeString(directory.resolve("key.pem"), PEM))
        .secret("app.optional", "certificates/absent.pem")
        .secret("app.pem", PEM)
        .secret("app.partners", "{acme:'%s', 'glo bex':\"O'Brien\"}".formatted(secret))
        .secret(
            "app.limits", " {eu: {1, -2}, us: {on: true}, none: {:}, other: {{}, null, 1.5}}\r\n")
        .secret("app.echoed", "password\n")
        .imported("key", secret)
        .imported("hosts", "{'#{1}', 'it''s'}")
        .imported("retries", "0")
        .lines(
            "latchkey.store.type=memory",
            "latchkey.vault.uri=${VAULT_ADDR}",
            "app.key=base64:${app.encoded}",
            "app.header=Bearer ${app.api-key}",
            "app.computed=#{'${app.api-key}'.length() > 0}",
            "app.old=" + twin.encrypted("decrypted"),
            "app.overridden="
                + (secrets == Secrets.VARIABLES ? "${UNSET}" : "${vault@secret/no#x}"),
            "spring.profiles.active=laptop",
            "#---",
            "spring.config.activate.on-profile=laptop",
            "app.overridden=local");
    try (ConfigurableApplicationContext context = twin.start(Consumers.class)) {
      return context.getBeansOfType(Seen.class);
    }
  }

  record Seen(List<Object> values) {

    static Seen of(Object... values) {
      return new Seen(Arrays.asList(values));
    }
  }

  @ConfigurationProperties("app")
  record Settings(
      String apiKey,
      Map<String, String> clients,
      List<String> tokens,
      Set<Integer> pins,
      Duration timeout,
      URI uri,
      String old,
      String overridden) {}

  @ConfigurationProperties("app")
  record Keys(Resource key, Resource location, Resource optional, Resource pem) {}

  @EnableConfigurationProperties({Settings.class, Keys.class})
  static class Consumers {

    @Bean
    @ConditionalOnExpression("'${app.api-key:}'.length() > 0")
    Seen sender() {
      return Seen.of();
    }

    @Bean
    @ConditionalOnExpression("'${app.api-key:}' == ''")
    Seen stub() {
      return Seen.of();
    }

    @Bean
    @ConditionalOnExpression(
        "${app.sms:true} and T(org.springframework.util.StringUtils).hasText('${imported.key:}') and !'${app.api-key}'.isBlank() and '${app.enabled}' == 'true'")
    Seen withSeveralSecrets() {
      return Seen.of();
    }

    @Bean
    @ConditionalOnProperty({"app.api-key", "app.enabled", "imported.key"})
    Seen onProperty() {
      return Seen.of();
    }

    @Bean
    Seen placeholders(
        @Value("${app.api-key:#{null}}") Optional<String> key,
        @Value("${app.unset:${imported.key}}") String fallback,
        @Value("${app.overridden}") String overridden,
        @Value("${app.old}") String old) {
      return Seen.of(key.orElse(""), fallback, overridden, old);
    }

    @Bean
    Seen expressions(
        @Value("#{'${app.api-key}'.split(',')}") List<String> keys,
        @Value("#{'${app.pins}'.split('\\s*,\\s*')}") Set<Integer> pins,
        @Value("#{'${app.api-key}' ?: 'none'}") String orElse,
        @Value("#{\"${app.name}\".toUpperCase()}") String name,
        @Value("#{{bank: '${app.api-key}', shop: '${imported.key}'}}") Map<String, String> map,
        @Value("${app.name}: #{'${app.header}'.trim()}!") String template,
        @Value("#{T(java.util.Base64).decoder.decode('${app.encoded}')}") byte[] decoded,
        @Value("#{environment['app.api-key']}") String read,
        @Value("${app.computed}") boolean computed) {
      return Seen.of(
          keys, pins, orElse, name, map, template, new String(decoded, UTF_8), read, computed);
    }

    @Bean
    Seen constants(
        @Value("#{${app.partners}}") Map<String, String> partners,
        @Value("#{ ${app.limits:{:}} }") Map<String, Object> nested,
        @Value("#{${imported.hosts}}") List<String> hosts,
        @Value("to #{${imported.hosts}}.") String template,
        @Value("${app.echoed}") String echoed) {
      assertThat(partners).containsKey("acme").containsEntry("glo bex", "O'Brien");
      return Seen.of(partners, nested, hosts, template, echoed);
    }

    @Bean
    Seen bound(Settings settings, Environment environment) {
      return Seen.of(
          settings,
          environment.getProperty("app.header"),
          environment.getProperty("imported.retries", Integer.class),
          Binder.get(environment).bind("app", Settings.class).get());
    }

    @Bean
    Seen resources(
        Keys keys, @Value("${app.key}") Resource key, @Value("${app.location}") Resource location)
        throws IOException {
      for (Resource each : List.of(keys.key(), keys.location(), key, location)) {
        assertThat(each.getContentAsString(UTF_8)).isEqualTo(PEM);
      }
      return Seen.of(location.getFile(), keys.optional().getFilename(), keys.pem().exists());
    }
  }

  @EnableAutoConfiguration
  static class Advised {

    @Bean
    Supplier<String> orderService() {
      return () -> "order";
    }
  }

  @Aspect
  static class Logging {

    @Around("bean(*Service) || bean(latchkey*) || bean(orders*)")
    Object around(ProceedingJoinPoint call) throws Throwable {
      Object result = call.proceed();
      return "order".equals(result) ? "advised" : result;
    }
  }
}
