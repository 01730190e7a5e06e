package dev.latchkey.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.internal.MongoClientImpl;
import com.mongodb.connection.TransportSettings;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.FixedSecret;
import dev.latchkey.test.internal.Inherited;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;

/** What startup makes of the configuration. No client reaches a server. */
@ExtendWith(OutputCaptureExtension.class)
final class MongoSecretTests {

  private static final String CANARY = "canary-91c2";

  private final String address = "127.0.0.1:" + BaoServer.freePort();

  private ApplicationContextRunner runner(Map<String, String> fields) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                MongoAutoConfiguration.class,
                MongoReactiveAutoConfiguration.class,
                MongoSecretAutoConfiguration.class,
                SecretClientAutoConfiguration.class))
        .withBean("catalog", RotatingSecret.class, () -> new FixedSecret(fields))
        .withPropertyValues(
            "latchkey.mongodb.secret=catalog",
            "spring.mongodb.host=127.0.0.1",
            "spring.mongodb.port=" + address.substring(address.indexOf(':') + 1));
  }

  private ApplicationContextRunner runner() {
    return runner(Map.of("username", "app", "password", CANARY));
  }

  @ParameterizedTest
  @CsvSource({
    "'', admin, null",
    "/shop, shop, null",
    "/shop?authSource=users, users, null",
    "/shop?authMechanism=SCRAM-SHA-1&authSource=users, users, SCRAM-SHA-1",
    "/?authMechanism=PLAIN, $external, PLAIN"
  })
  void logsInWhereAndHowTheUriSays(
      String rest, String source, String mechanism, CapturedOutput output) {
    runner()
        .withPropertyValues("spring.mongodb.uri=mongodb://" + address + rest)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(lastClient(output))
        .contains("mechanism=%s, userName='app', source='%s'".formatted(mechanism, source));
    assertThat(output).doesNotContain(CANARY);
  }

  @Test
  void replacesAnInheritedPassword(CapturedOutput output) {
    runner()
        .withConfiguration(AutoConfigurations.of(LookupAutoConfiguration.class))
        .withPropertyValues("latchkey.store.type=memory")
        .withInitializer(Inherited.properties("spring.mongodb.password=" + Inherited.ABSENT))
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(lastClient(output)).contains("userName='app'");
  }

  @Test
  void usesSpringBootsUsernameAndAuthenticationDatabase(CapturedOutput output) {
    runner(Map.of("password", CANARY))
        .withPropertyValues(
            "spring.mongodb.username=shop", "spring.mongodb.authentication-database=users")
        .withBean(
            MongoClientSettingsBuilderCustomizer.class,
            () -> each -> each.applicationName("customized"))
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(lastClient(output))
        .contains("userName='shop', source='users'", "applicationName='customized'");
  }

  /** The driver logs the settings of each client. */
  private static String lastClient(CapturedOutput output) {
    return output
        .getAll()
        .lines()
        .filter(line -> line.contains("created with settings"))
        .reduce("", (a, b) -> b);
  }

  @Test
  void failsStartupWithoutAnyUsername() {
    assertRefused(
        runner(Map.of("password", CANARY)),
        "has no field 'username'",
        "latchkey.mongodb.username-field");
  }

  @ParameterizedTest
  @CsvSource({"app:" + CANARY, "app"})
  void failsStartupWhenTheUriHoldsCredentials(String userInfo) {
    assertRefused(
        runner()
            .withPropertyValues(
                "spring.mongodb.uri=mongodb://%s@%s/shop".formatted(userInfo, address)),
        "from spring.mongodb.uri",
        "Remove them from the URL");
  }

  @Test
  void failsStartupWhenTheMechanismTakesNoPassword() {
    assertRefused(
        runner()
            .withPropertyValues(
                "spring.mongodb.uri=mongodb://%s/?authMechanism=MONGODB-X509".formatted(address)),
        "no username and password with mechanism MONGODB-X509",
        "Remove the authentication mechanism");
  }

  @Test
  void failsStartupWhenAClientOfTheApplicationHasAPassword() {
    assertRefused(
        runner().withBean("own", MongoClient.class, () -> client("app:" + CANARY + "@")),
        "the MongoClient 'own' also has a password of its own",
        "Remove the password");
  }

  @Test
  void failsStartupWhenAClientIsNotTheDrivers() {
    assertRefused(
        runner()
            .withBean(
                "own",
                MongoClient.class,
                () -> (MongoClient) new ProxyFactory(client("")).getProxy()),
        "the MongoClient 'own' is a wrapper, not a client that the MongoDB driver created",
        "MongoClients.create");
  }

  @Test
  void failsStartupWhenARotationWouldShutDownAnExecutor() {
    TransportSettings transport =
        TransportSettings.asyncBuilder().executorService(Executors.newCachedThreadPool()).build();
    assertRefused(
        runner()
            .withClassLoader(new FilteredClassLoader(MongoClient.class))
            .withBean(
                MongoClientSettingsBuilderCustomizer.class,
                () -> each -> each.transportSettings(transport)),
        "has an executor",
        "Remove the executor");
  }

  @Test
  void failsStartupWhenNoneOfSeveralClientsIsPrimary() {
    assertRefused(
        runner()
            .withBean("one", MongoClient.class, () -> client(""))
            .withBean("two", MongoClient.class, () -> client("")),
        "none is primary: one, two",
        "@Primary");
  }

  @Test
  void replacesOnlyThePrimaryClient() {
    runner()
        .withBean("one", MongoClient.class, () -> client(""), each -> each.setPrimary(true))
        .withBean("two", MongoClient.class, () -> client("other:password@"))
        .run(
            context -> {
              assertThat(context.getBean("one")).isInstanceOf(Facades.Facade.class);
              assertThat(context.getBean("two")).isInstanceOf(MongoClientImpl.class);
            });
  }

  @Test
  void failsStartupWhenTheDriverIsMissing() {
    assertRefused(
        runner().withClassLoader(new FilteredClassLoader("com.mongodb")),
        "the class MongoClientSettings is missing",
        "spring-boot-starter-data-mongodb");
  }

  @Test
  void failsStartupWhenTheDrainIsNegative() {
    runner()
        .withPropertyValues("latchkey.mongodb.drain=-1s")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("latchkey.mongodb.drain"));
  }

  @Test
  void leavesTheClientAloneWithoutASecret() {
    runner()
        .withPropertyValues("latchkey.mongodb.secret=")
        .run(
            context ->
                assertThat(context.getBean(MongoClient.class)).isInstanceOf(MongoClientImpl.class));
  }

  private MongoClient client(String userInfo) {
    return MongoClients.create("mongodb://" + userInfo + address);
  }

  private static void assertRefused(
      ApplicationContextRunner runner, String message, String action) {
    runner.run(
        context -> {
          assertThat(context).hasFailed();
          assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
              .isInstanceOfSatisfying(
                  LatchkeyException.class,
                  failure -> {
                    assertThat(failure)
                        .hasMessageStartingWith("latchkey.mongodb.secret=catalog")
                        .hasMessageContaining(message)
                        .hasMessageNotContaining(CANARY);
                    assertThat(failure.action()).contains(action);
                  });
        });
  }
}
