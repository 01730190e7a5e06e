package dev.latchkey.awsparameterstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.StoreContext;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.SecretSourceContract;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import software.amazon.awssdk.services.ssm.SsmClient;
import software.amazon.awssdk.services.ssm.model.ParameterType;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(TestClients.class)
class ParameterSourceIntegrationTests extends SecretSourceContract {

  private final StoreContext context =
      TestClients.context(MotoServer.shared().uri(), Clock.systemUTC());
  private final SecretSource source = new ParameterSource(context);
  private final SsmClient client = ParameterStore.of(context).client();

  @AfterEach
  void disconnect() {
    context.connections().close();
  }

  @Override
  protected SecretSource source() {
    return source;
  }

  @Override
  protected String newPath() {
    return "shop/" + super.newPath();
  }

  @Override
  protected boolean reportsAbsence() {
    return false;
  }

  @Override
  protected void put(String path, Map<String, String> fields) {
    put(path, JsonMapper.shared().writeValueAsString(fields));
  }

  private void put(String path, String text) {
    client.putParameter(
        it -> it.name("/" + path).value(text).type(ParameterType.SECURE_STRING).overwrite(true));
  }

  private void delete(String path) {
    client.deleteParameter(it -> it.name("/" + path));
  }

  @Test
  void datesAHierarchyByItsNewestParameter() {
    put(path + "/b", "first");
    put(path + "/a", "second");

    assertThat(source.read(path + "/", null).orElseThrow().changedAt())
        .isPresent()
        .isEqualTo(source.read(path + "/a", null).orElseThrow().changedAt());
  }

  @Test
  void resolvesTextsFieldsVersionsAndLabels() {
    put(path, "one");
    client.labelParameterVersion(it -> it.name("/" + path).labels("stable"));
    put(path, "{\"db\": {\"user\": \"two\"}}");

    try (ConfigurableApplicationContext application =
        run(
            "a=${ssm@PATH?version=1#} ${ssm@/PATH?version=stable#} ${ssm@PATH#db.user}",
            "b=${ssm@PATH#other:fallback}")) {
      assertThat(application.getEnvironment().getProperty("a")).isEqualTo("one one two");
      assertThat(application.getEnvironment().getProperty("b")).isEqualTo("fallback");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a=${ssm@PATH/deleted#:fallback} | has no parameter /PATH/deleted",
        "a=${ssm@PATH/deleted?generate=32#} | has no parameter /PATH/deleted",
        "a=${ssm@PATH/key?generate=32#} | only reads from",
        "a=${ssm@PATH/key?version=unknown#:fallback} | has no version or label unknown",
        "a=${ssm@PATH/key?version=2#:fallback} | has no version or label 2",
        "a=${ssm@PATH/key%3A1#} | is not the name of a parameter",
        "a=${ssm@PATH/#deleted:fallback} | can only be imported",
        "a=${ssm@PATH/key} | ends unexpectedly",
        "a=ssm@PATH/key# | is not inside",
        "a=${ssm:PATH/key#name} | does not start with 'ssm@'",
        "spring.config.import=latchkey:ssm@PATH/empty | has no secret at PATH/empty/",
        "spring.config.import=latchkey:ssm@PATH/key | is a single parameter, and not a JSON object",
        "spring.config.import=latchkey:ssm@PATH?version=1 | has no version 1"
      })
  void failsStartup(String property, String message) {
    put(path + "/key", "value");
    put(path + "/deleted", "value");
    delete(path + "/deleted");

    assertThatThrownBy(() -> run(property).close())
        .hasStackTraceContaining(message.replace("PATH", path));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PATH", "/PATH/"})
  void importsAHierarchyThroughAllPages(String location) {
    IntStream.range(0, 11).forEach(i -> put(path + "/keys/k" + i, "value-" + i));
    put(path + "/servers_0_/name", "${first}");
    put(path + "/json", "{\"a\": 1}");
    put(path + "-sibling/key", "other");

    try (ConfigurableApplicationContext application =
        run(
            "spring.config.import=latchkey:ssm@%s?prefix=app.,optional:latchkey:ssm@PATH/none"
                .formatted(location))) {
      Environment environment = application.getEnvironment();
      IntStream.range(0, 11)
          .forEach(
              i -> assertThat(environment.getProperty("app.keys.k" + i)).isEqualTo("value-" + i));
      assertThat(environment.getProperty("app.servers[0].name")).isEqualTo("${first}");
      assertThat(environment.getProperty("app.json")).isEqualTo("{\"a\": 1}");
    }
    assertThat(source.read(path + "/", null).orElseThrow().fields()).hasSize(13);
  }

  @Test
  void importsTheFieldsOfAJsonParameter() {
    put(path, "{\"user\": \"one\"}");
    put(path, "{\"db\": {\"user\": \"two\"}}");

    try (ConfigurableApplicationContext application =
        run(
            "spring.config.import=latchkey:ssm@PATH?prefix=a.,latchkey:ssm@PATH?prefix=b.&version=1")) {
      assertThat(application.getEnvironment().resolvePlaceholders("${a.db.user} ${b.user}"))
          .isEqualTo("two one");
    }
  }

  @Test
  void refusesTwoParametersForOneProperty() {
    put(path + "/db/user", "one");
    put(path + "/db.user", "two");

    assertThatThrownBy(() -> source.read(path + "/", null))
        .hasMessageContaining("would both be imported as 'db.user'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/"})
  void refusesAHierarchyAsARotatingSecret(String end) {
    put(path + "/password", "one");

    assertThatThrownBy(() -> source.readNewest(path + end))
        .isInstanceOfSatisfying(
            LatchkeyException.class, ex -> assertThat(ex.action()).contains("rotating secret"));
  }

  @Test
  void followsAHierarchyAndAParameterThatIsDeletedAndCreatedAgain() {
    put(path + "/key", "one");
    put(path + "/more/key", "one");

    try (ConfigurableApplicationContext application =
        TestClients.run(
            MotoServer.shared().uri(),
            Whole.class,
            "latchkey.lookups.follow=true",
            "latchkey.refresh.interval=200ms",
            "latchkey.secrets.key.reference=ssm@%s/key".formatted(path),
            "spring.config.import=latchkey:ssm@%s/more?prefix=more.".formatted(path),
            "key=${ssm@%s/key#}".formatted(path))) {
      Environment environment = application.getEnvironment();
      RotatingSecrets secrets = application.getBean(RotatingSecrets.class);
      RotatingSecret secret = secrets.get("key");
      assertThat(secret.get("")).isEqualTo("one");

      delete(path + "/key");
      assertThat(secret.refresh(Duration.ofSeconds(30))).isFalse();
      await().until(() -> secrets.status("key").orElseThrow().problem() != null);
      assertThat(environment.getProperty("key")).isEqualTo("one");

      put(path + "/key", "two");
      put(path + "/more/key", "two");
      await().until(() -> secret.get("").equals("two"));
      assertThat(secret.current().version()).isEqualTo(2);
      await().until(() -> environment.resolvePlaceholders("${key} ${more.key}").equals("two two"));
    }
  }

  private ConfigurableApplicationContext run(String... properties) {
    String[] named = properties.clone();
    IntStream.range(0, named.length).forEach(i -> named[i] = named[i].replace("PATH", path));
    return TestClients.run(MotoServer.shared().uri(), Bare.class, named);
  }

  @Configuration(proxyBeanMethods = false)
  static class Bare {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Whole {}
}
