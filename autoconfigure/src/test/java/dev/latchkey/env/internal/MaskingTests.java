package dev.latchkey.env.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.SecretProperties;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import tools.jackson.databind.json.JsonMapper;

/** Tests that secrets are masked in every endpoint, even if values are shown. */
class MaskingTests {

  private static final String CANARY = "canary-91c4";

  private final RecordingSecretSource secrets =
      new RecordingSecretSource()
          .with("secret/db", "password", CANARY)
          .with("secret/db", "pin", "7q1");

  @Test
  void masksPropertiesThatResolveToSecretTransitively() {
    try (ConfigurableApplicationContext context = run()) {
      String environment = json(context.getBean(EnvironmentEndpoint.class).environment(null));
      String properties =
          json(
              context
                  .getBean(ConfigurationPropertiesReportEndpoint.class)
                  .configurationProperties());

      assertThat(environment + properties).doesNotContain(CANARY).doesNotContain("hvs.");
      assertThat(environment).contains("\"app.open\":{\"value\":\"shown\"");
      assertThat(properties).contains("\"open\":\"shown\"").contains("\"indirect\":\"******\"");
    }
  }

  @Test
  void masksSingleEntry() {
    try (ConfigurableApplicationContext context = run()) {
      EnvironmentEndpoint endpoint = context.getBean(EnvironmentEndpoint.class);

      for (String name :
          new String[] {
            "app.direct",
            "app.indirect",
            "app.url",
            "APP_VARIABLE",
            "vault@secret/db#password",
            "latchkey.vault.token",
            "sun.java.command"
          }) {
        assertThat(json(endpoint.environmentEntry(name)))
            .doesNotContain(CANARY)
            .doesNotContain("hvs.");
      }
    }
  }

  /** Short secrets are recognized by the property alone, whose map keys have many spellings. */
  @Test
  void masksShortSecretUnderEverySpellingOfAMapKey() {
    LookupApplication application = application();
    for (String property :
        List.of(
            "app.map[Key]",
            "app.map[order-data]",
            "app.map[a.b]",
            "app.map.order_data",
            "app.clients[order-data].password",
            "app.clients[Order Data].password",
            "app.clients.orderData.password",
            "app.CLIENTS.order.pass-word",
            "app.clients[a/b].pass_word",
            "app.clients[x].tokens[0]",
            "app.clients[X].tokens")) {
      application.with(property, "${vault@secret/db#pin}");
    }
    try (ConfigurableApplicationContext context = application.run()) {
      assertThat(
              json(
                  context
                      .getBean(ConfigurationPropertiesReportEndpoint.class)
                      .configurationProperties()))
          .contains("\"open\":\"shown\"", "\"order-data\":{\"password\":\"******\"")
          .doesNotContain("\"7q1\"");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.keysets.orders.import.vault.token, hvs.1, true",
    "latchkey.keysets.orders.imported.vault.app-role.secret-id, hvs.1, true",
    "LATCHKEY_KEYSETS_ORDERS_IMPORT_VAULT_TOKEN, hvs.1, true",
    "sun.java.command, x --latchkey.keysets.orders.import.vault.token=hvs.1, true",
    "latchkey.keysets.orders.import.vault.uri, http://localhost, false",
    "LATCHKEY_KEYSETS_TOKENS_IMPORTSAMPLETOKEN, a.b.c, true",
    "latchkey.keysets.tokens.import-password, changeit, true",
    "latchkey.keysets.vault.template, AES256_GCM, false",
    "latchkey.kms.pkcs11.pin, 1234, true",
    "latchkey.kms.pkcs11.pin-file, /run/secrets/hsm-pin, false"
  })
  void masksCredentialsOfTheHsmAndOfAnOlderStore(String name, String value, boolean masked) {
    SecretProperties secretProperties =
        new SecretProperties(new StandardEnvironment(), text -> false, text -> false);

    assertThat(secretProperties.contain(null, name, value)).isEqualTo(masked);
  }

  @Test
  void masksTheVariableBehindALoginSecret() {
    try (ConfigurableApplicationContext context =
        application()
            .with("latchkey.vault.token", "${VAULT_TOKEN}")
            .with("app.url", "https://proxy?token=${VAULT_TOKEN}")
            .with(
                new SystemEnvironmentPropertySource(
                    "test-systemEnvironment", Map.of("VAULT_TOKEN", CANARY + "-token")))
            .run()) {
      EnvironmentEndpoint endpoint = context.getBean(EnvironmentEndpoint.class);

      assertThat(
              json(endpoint.environment(null))
                  + json(endpoint.environmentEntry("VAULT_TOKEN"))
                  + json(
                      context
                          .getBean(ConfigurationPropertiesReportEndpoint.class)
                          .configurationProperties()))
          .contains("\"VAULT_TOKEN\":{\"value\":\"******\"", "\"open\":\"shown\"")
          .doesNotContain(CANARY);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.vault.token, ${SHORT}, 1234, true",
    "latchkey.vault.token, ${SHORT}, port 1234, false",
    "latchkey.vault.token, ${indirect}, Bearer twelve-chars, true",
    "latchkey.vault.token, eleven-char, Bearer eleven-char, false",
    "latchkey.vault.appRole.secretId, ${UNSET:${LONG}}, twelve-chars, true",
    "LATCHKEY_KMS_PKCS11_PIN, ${SHORT}, 1234, true",
    "latchkey.keysets.orders.import.vault.token, ${LONG}, twelve-chars, true",
    "latchkey.vault.token, ${UNSET:}, '', false",
    "latchkey.vault.token, ' ', ' ', false",
    "latchkey.vault.token, ${UNSET}, shown, false",
    "latchkey.vault.token, ${circular}, shown, false",
    "latchkey.vault.token, ${vault@secret/db#password}, shown, false",
    "latchkey.vault.token-file, ${LONG}, twelve-chars, false",
    "latchkey.vault.userpass.username, ${LONG}, twelve-chars, false"
  })
  void masksAValueThatShowsALoginSecretWithoutLookingAnythingUp(
      String login, String text, String value, boolean masked) {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new MapPropertySource(
                "test",
                Map.of(
                    login,
                    text,
                    "SHORT",
                    1234,
                    "LONG",
                    "twelve-chars\n",
                    "indirect",
                    "${LONG}",
                    "circular",
                    "${circular}")));
    List<String> asked = new ArrayList<>();
    environment
        .getPropertySources()
        .addLast(
            new PropertySource<>(RawProperties.REFERENCES) {
              @Override
              public @Nullable Object getProperty(String name) {
                asked.add(name);
                return null;
              }
            });

    assertThat(
            new SecretProperties(environment, it -> false, it -> false)
                .contain(null, "other", value))
        .isEqualTo(masked);
    assertThat(asked).noneMatch(it -> it.contains("@"));
  }

  private ConfigurableApplicationContext run() {
    return application()
        .with("app.direct", "${vault@secret/db#password}")
        .with("app.indirect", "${app.direct}")
        .with("app.url", "jdbc:x?password=${app.indirect}&${not.there:${vault@secret/db#password}}")
        .with("app.list", "one,${app.direct}")
        .with("app.map.key", "<${app.indirect}>")
        .with("app.other-name", "${app.direct}")
        .with("latchkey.vault.token", "hvs.1")
        .with("latchkey.vault.app-role.secretId", "hvs.2")
        .with("latchkey.vault.appRole.secret_id", "hvs.3")
        .with("LATCHKEY_VAULT_PASSWORD", "hvs.4")
        .with("latchkey.vault.github.token", "hvs.8")
        .with("latchkey.vault.jwt.Token", "hvs.9")
        .with("latchkey.vault.userpass.pass-word", "hvs.10")
        .with("latchkey.vault.gcp-iam.credentials.encodedKey", "hvs.11")
        .with("latchkey.vault.awsEc2.nonce", "hvs.12")
        .with("spring.application.json", "{\"latchkey\":{\"vault\":{\"token\":\"hvs.5\"}}}")
        .with(
            new MapPropertySource(
                "test-system", Map.of("sun.java.command", "x --latchkey.vault.token=hvs.6")))
        .with(
            new SystemEnvironmentPropertySource(
                "test-systemEnvironment",
                Map.of(
                    "APP_VARIABLE", "${vault@secret/db#password}",
                    "LATCHKEY_VAULT_APPROLE_SECRETID", "hvs.7")))
        .run();
  }

  private LookupApplication application() {
    return new LookupApplication(secrets, Shown.class)
        .with("management.endpoints.access.default", "unrestricted")
        .with("management.endpoints.web.exposure.include", "*")
        .with("management.endpoint.env.show-values", "always")
        .with("management.endpoint.configprops.show-values", "always")
        .with("spring.main.web-application-type", "servlet")
        .with("server.port", "0")
        .with("app.open", "shown");
  }

  private static String json(Object descriptor) {
    return JsonMapper.builder().build().writeValueAsString(descriptor);
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableConfigurationProperties(AppProperties.class)
  static class Shown {}

  @ConfigurationProperties("app")
  record AppProperties(
      String open,
      String direct,
      String indirect,
      String url,
      List<String> list,
      Map<String, String> map,
      Map<String, Client> clients,
      @Name("other-name") String renamed) {}

  record Client(String password, List<String> tokens) {}
}
