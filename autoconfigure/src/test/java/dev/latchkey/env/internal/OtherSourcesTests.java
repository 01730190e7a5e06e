package dev.latchkey.env.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.RotatingValue;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import tools.jackson.databind.json.JsonMapper;

/** Tests that references with other prefixes can do what those to Vault can. */
class OtherSourcesTests {

  private static final String SECRET = "canary ${x} #{1+1} \\ }";

  private final RecordingSecretSource vault = new RecordingSecretSource();

  @Test
  void resolvesReferencesToASourceThatTheApplicationRegistered() {
    LookupApplication application =
        registered(Application.class)
            .with("management.endpoints.jmx.exposure.include", "env,rotation")
            .with("spring.jmx.enabled", "true")
            .with("management.endpoint.env.show-values", "always")
            .with("app.password", "${own@team/db#password}")
            .with("app.url", "jdbc:x?password=${own@team/db#password}")
            .with("app.old", "${own@team/db?version=blue#password}")
            .with("app.missing", "${own@team/none#password:fallback}")
            .with("app.text", "${own@text#}")
            .with("latchkey.secrets.db.reference", "own@team/db");

    try (ConfigurableApplicationContext context =
        application.run("--spring.config.import=latchkey:own@team/db?prefix=imported.")) {
      Environment environment = context.getEnvironment();
      assertThat(environment.getProperty("app.password")).isEqualTo(SECRET);
      assertThat(environment.getProperty("app.url")).isEqualTo("jdbc:x?password=" + SECRET);
      assertThat(environment.getProperty("app.old")).isEqualTo("blue");
      assertThat(environment.getProperty("app.missing")).isEqualTo("fallback");
      assertThat(environment.getProperty("app.text")).isEqualTo("all of it");
      assertThat(environment.getProperty("imported.password")).isEqualTo(SECRET);
      assertThat(
              JsonMapper.shared()
                  .writeValueAsString(context.getBean(EnvironmentEndpoint.class).environment(null)))
          .contains("app.url")
          .doesNotContain("canary");
      assertThat(context.getBean("dbRotatingSecret", RotatingSecret.class).get("password"))
          .isEqualTo(SECRET);
      assertThat(
              JsonMapper.shared()
                  .writeValueAsString(context.getBean(RotationEndpoint.class).rotation()))
          .contains("own@team/db", "own@team/db#password")
          .doesNotContain("canary");
    }
    assertThat(vault.reads()).isEmpty();
  }

  @Test
  void usesTheFallbackAndImportsNothingWhenAJsonObjectIsEmpty() {
    try (ConfigurableApplicationContext context =
        registered()
            .with("app.password", "${own@empty#password:fallback}")
            .with("app.text", "${own@empty#}")
            .run("--spring.config.import=latchkey:own@empty?prefix=imported.")) {
      assertThat(context.getEnvironment().getProperty("app.password")).isEqualTo("fallback");
      assertThat(context.getEnvironment().getProperty("app.text")).isEqualTo("{ }\n");
    }
  }

  /** The property could be in the import that is being read. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void startsWhenASourceUsesAPropertyWhileItReadsAnImport() {
    StandardEnvironment environment = new StandardEnvironment();
    SecretSource source =
        new SecretSource() {
          @Override
          public String prefix() {
            return "own";
          }

          @Override
          public String description() {
            return "a source with properties";
          }

          @Override
          public Optional<SecretValue> read(String path, @Nullable String version) {
            return Optional.of(
                SecretValue.keyValue(
                    path, Map.of("app.from", environment.getProperty("own.region", "default")), 1));
          }
        };

    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .environment(environment)
            .addBootstrapRegistryInitializer(
                registry -> registry.register(SecretSource.class, bootstrap -> source))
            .run("--spring.config.import=latchkey:own@team/db")) {
      assertThat(context.getEnvironment().getProperty("app.from")).isEqualTo("default");
    }
  }

  @Test
  void letsARegisteredSourceAnswerInsteadOfTheStore() {
    RecordingSecretSource own = new RecordingSecretSource().with("secret/db", "password", "own");
    LookupApplication application =
        new LookupApplication(vault, Application.class)
            .with("app.password", "${vault@secret/db#password}")
            .with("latchkey.secrets.db.reference", "vault@secret/db");
    application
        .application()
        .addBootstrapRegistryInitializer(
            registry -> registry.register(SecretSource.class, InstanceSupplier.of(own)));

    try (ConfigurableApplicationContext context = application.run()) {
      assertThat(context.getEnvironment().getProperty("app.password")).isEqualTo("own");
      assertThat(context.getBean("dbRotatingSecret", RotatingSecret.class).get("password"))
          .isEqualTo("own");
      assertThat(context.getBeanFactory().containsSingleton("latchkeyBackend")).isFalse();
    }
    assertThat(vault.reads()).isEmpty();
  }

  @Test
  void followsSecretsOfASourceThatIsABean() {
    LookupApplication application =
        new LookupApplication(vault, Application.class, SourceBean.class)
            .with("latchkey.secrets.db.reference", "own@team/db")
            .with("latchkey.secrets.text.reference", "own@text");

    try (ConfigurableApplicationContext context = application.run()) {
      assertThat(context.getBean(SourceBean.class).db.get("password")).isEqualTo(SECRET);
      assertThat(context.getBean(SourceBean.class).text.get()).isEqualTo("all of it");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "own@team/db?generate=32#password | Latchkey only reads from the test's own source |"
            + " Remove ?generate",
        "own@team/db?generate=32#new | Latchkey only reads from the test's own source |"
            + " Remove ?generate",
        "own@text#password | is not a JSON object, so it has no field 'password' | ${own@text#}",
        "aws@prod/db#password | needs a module that is not on the class path |"
            + " Add the dependency dev.latchkey:latchkey-aws-secrets-manager.",
        "valt@secret/db#password | no source answers the prefix 'valt@' | Did you mean 'vault@'?",
        "azure@db#password | no source answers the prefix 'azure@' | register a SecretSource",
        "aws@arn:aws:secretsmanager:eu-west-1:123456789012:secret:prod/db-AbC123#password |"
            + " contains an ARN | Use the name of the secret: aws@prod/db. For one in another"
            + " account, encode the ARN: aws@arn%3Aaws%3Asecretsmanager%3Aeu-west-1%3A123456789012%3Asecret%3Aprod/db-AbC123.",
        "dir@db_password | ends unexpectedly at position 16 | Name the field, as in"
            + " dir@db_password#password, or write dir@db_password# for the whole text.",
        "dir:db#password | does not start with 'dir@' | Write a reference as dir@path#field",
        "own@empty#password | has no field 'password' (found no fields) | Set the property",
        "own@team/db# | is not one text, but has fields (password) | ${own@team/db#password}"
      })
  void saysWhyAReferenceIsRefused(String reference, String reason, String action) {
    assertThatExceptionOfType(SecretLookupException.class)
        .isThrownBy(() -> registered().with("app.password", "${" + reference + "}").run())
        .satisfies(
            failure -> {
              LatchkeyException cause = failure.failures().get(0).cause();
              assertThat(failure.failures().get(0).property()).isEqualTo("app.password");
              assertThat(cause).hasMessageContaining(reason);
              assertThat(cause.action()).contains(action);
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "latchkey:own@text | text in test's own source is not a JSON object, so it has no fields"
            + " to import | use the whole text in a property: ${own@text#}",
        "dir@orders-db | An import of secrets begins with 'latchkey:' | Write it as"
            + " latchkey:dir@orders-db.",
        "latchkey:dir:orders-db | does not start with 'dir@' | Write a reference as dir@path#field"
      })
  void saysWhyAnImportIsRefused(String location, String reason, String action) {
    assertThatExceptionOfType(SecretLookupException.class)
        .isThrownBy(() -> registered().run("--spring.config.import=" + location))
        .satisfies(
            failure -> {
              LatchkeyException cause = failure.failures().get(0).cause();
              assertThat(failure.failures().get(0).property()).isEqualTo("spring.config.import");
              assertThat(cause).hasMessageContaining(reason);
              assertThat(cause.action()).contains(action);
            });
  }

  private LookupApplication registered(Class<?>... configurations) {
    LookupApplication application =
        new LookupApplication(
            vault, configurations.length == 0 ? new Class<?>[] {Plain.class} : configurations);
    application
        .application()
        .addBootstrapRegistryInitializer(
            registry ->
                registry.register(SecretSource.class, InstanceSupplier.of(new OwnSource())));
    return application;
  }

  @Configuration(proxyBeanMethods = false)
  static class Plain {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  @Configuration
  static class SourceBean {

    @RotatingKey("db")
    RotatingSecret db;

    @RotatingKey("text")
    RotatingValue text;

    @Bean
    static SecretSource ownSource() {
      return new OwnSource();
    }
  }

  private static final class OwnSource implements SecretSource {

    @Override
    public String prefix() {
      return "own";
    }

    @Override
    public Optional<SecretValue> read(String path, @Nullable String version) {
      return switch (path) {
        case "team/db" ->
            Optional.of(
                SecretValue.keyValue(
                    path, Map.of("password", version == null ? SECRET : version), 0));
        case "text" -> Optional.of(SecretValue.ofText(path, "all of it", null));
        case "empty" -> Optional.of(SecretValue.ofText(path, "{ }\n", null));
        default -> Optional.empty();
      };
    }

    @Override
    public String description() {
      return "test's own source";
    }
  }
}
