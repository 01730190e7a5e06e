package dev.latchkey.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.internal.Inherited;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.beans.PropertyDescriptor;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.management.ObjectName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.r2dbc.ConnectionFactoryBuilder;
import org.springframework.boot.r2dbc.ConnectionFactoryDecorator;
import org.springframework.boot.r2dbc.autoconfigure.ConnectionFactoryOptionsBuilderCustomizer;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcProperties;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the application gets, and what a user sees when the secret cannot be used. */
@Tag("slow")
class R2dbcSecretTests {

  private static final String CANARY = "canary-7f3b";

  private final R2dbcApplication application = new R2dbcApplication();
  private final ApplicationContextRunner runner = application.runner();

  /** H2 creates a database in a file for the user that first logs in. */
  private final String address = "h2:file:///./target/h2/" + UUID.randomUUID();

  @BeforeEach
  void writeSecret() {
    application.write(Map.of("username", "app", "password", "first"));
  }

  private ApplicationContextRunner withUrl(String url) {
    return runner.withPropertyValues("spring.r2dbc.url=" + url.formatted(address));
  }

  @Test
  void keepsThePoolsProperties() {
    withUrl("r2dbc:%s")
        .withPropertyValues("spring.r2dbc.pool.initial-size=0", "spring.r2dbc.pool.max-size=1")
        .run(
            context ->
                assertThat(pool(context).getMetrics().orElseThrow().getMaxAllocatedSize()).isOne());
  }

  /** Fails if a later Spring Boot has a property that Latchkey does not pass on. */
  @Test
  void readsEveryPropertyOfThePool() {
    Set<String> read = new HashSet<>(Set.of("class", "enabled"));
    withUrl("r2dbc:%s")
        .run(
            context -> {
              new PoolSettings(
                      name -> {
                        read.add(name);
                        return null;
                      })
                  .pool(
                      pool(context).unwrap(),
                      RotatingCredentials.of(context.getBean(RotatingSecret.class)));

              assertThat(BeanUtils.getPropertyDescriptors(R2dbcProperties.Pool.class))
                  .extracting(PropertyDescriptor::getName)
                  .isSubsetOf(read);
            });
  }

  @Test
  void keepsThePoolOptionsOfTheUrl() throws Exception {
    ObjectName name = new ObjectName("io.r2dbc.pool:type=ConnectionPool,name=orders");
    withUrl(
            "r2dbc:pool:%s?initialSize=1&maxSize=7&maxIdleTime=PT1M&validationDepth=remote&registerJmx=true&poolName=orders")
        .run(
            context -> {
              assertThat(user(context)).isEqualTo("APP");
              assertThat(
                      ManagementFactory.getPlatformMBeanServer()
                          .getAttribute(name, "MaxAllocatedSize"))
                  .isEqualTo(7);
            });
    assertThat(ManagementFactory.getPlatformMBeanServer().isRegistered(name)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"max-idle-time", "max-life-time"})
  void keepsThePoolsLimits(String limit) {
    AtomicInteger logins = new AtomicInteger();
    withUrl("r2dbc:%s")
        .withBean(ConnectionFactoryDecorator.class, () -> factory -> new Counting(factory, logins))
        .withPropertyValues(
            "spring.r2dbc.pool.initial-size=0", "spring.r2dbc.pool.%s=20ms".formatted(limit))
        .run(
            context ->
                await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> user(context).equals("APP") && logins.get() > 1));
  }

  @ParameterizedTest
  @CsvSource({
    "r2dbc:%s, spring.r2dbc.pool.initial-size=0, spring.r2dbc.pool.max-size=1",
    "r2dbc:pool:%s, spring.r2dbc.properties.initialSize=0, spring.r2dbc.properties.maxSize=1"
  })
  void reusesAConnectionBelowTheDecoratorsUntilTheSecretRotates(
      String url, String initial, String max) {
    AtomicInteger logins = new AtomicInteger();
    withUrl(url)
        .withBean(ConnectionFactoryDecorator.class, () -> factory -> new Counting(factory, logins))
        .withPropertyValues(initial, max)
        .run(
            context -> {
              Flux.usingWhen(
                      pool(context).create(),
                      connection ->
                          connection
                              .createStatement("CREATE USER successor PASSWORD 'second' ADMIN")
                              .execute(),
                      Connection::close)
                  .blockLast();
              assertThat(user(context)).isEqualTo("APP");
              assertThat(logins).hasValue(1);

              application.write(Map.of("username", "successor", "password", "second"));
              R2dbcApplication.rotate(context);

              assertThat(user(context)).isEqualTo("SUCCESSOR");
              assertThat(logins).hasValue(2);
            });
  }

  @Test
  void disposesThePoolWhenTheApplicationStops() {
    AtomicReference<ConnectionPool> pool = new AtomicReference<>();
    withUrl("r2dbc:%s")
        .run(
            context -> {
              pool.set(pool(context));
              assertThat(pool(context).isDisposed()).isFalse();
            });
    assertThat(pool.get().isDisposed()).isTrue();
  }

  @Test
  void addsNoPoolWhenPoolingIsDisabled() {
    withUrl("r2dbc:%s")
        .withPropertyValues("spring.r2dbc.pool.enabled=false")
        .run(
            context -> {
              assertThat(context.getBean(ConnectionFactory.class))
                  .isNotInstanceOf(ConnectionPool.class);
              assertThat(user(context)).isEqualTo("APP");
            });
  }

  @Test
  void exposesOptionsWithoutCredentials() {
    withUrl("r2dbc:%s")
        .run(
            context -> {
              ConnectionFactoryOptions options =
                  ConnectionFactoryBuilder.derivedFrom(pool(context)).buildOptions();
              assertThat(options.getValue(ConnectionFactoryOptions.DRIVER)).isEqualTo("h2");
              assertThat(options.hasOption(ConnectionFactoryOptions.USER)).isFalse();
              assertThat(options.hasOption(ConnectionFactoryOptions.PASSWORD)).isFalse();
            });
  }

  @Test
  void usesSpringBootsUsernameWhenTheSecretHasNone() {
    application.write(Map.of("password", "first"));
    withUrl("r2dbc:%s")
        .withPropertyValues("spring.r2dbc.username=own")
        .run(context -> assertThat(user(context)).isEqualTo("OWN"));
  }

  @Test
  void leavesAnEmbeddedDatabaseAlone() {
    runner.run(context -> assertThat(user(context)).isEqualTo("SA"));
  }

  @Test
  void addsNothingWhenThePropertyNamesNoSecret() {
    runner
        .withPropertyValues("latchkey.r2dbc.secret=")
        .run(context -> assertThat(context).doesNotHaveBean(BootOptions.class));
  }

  @Test
  void failsWhenThereIsNoUsername() {
    application.write(Map.of("password", CANARY));
    fails(
        withUrl("r2dbc:%s"), "the secret has no field 'username'", "latchkey.r2dbc.username-field");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "r2dbc:postgresql://app:" + CANARY + "@127.0.0.1/orders",
        "r2dbc:postgresql://app@127.0.0.1/orders",
        "r2dbc:postgresql://:" + CANARY + "@127.0.0.1/orders",
        "r2dbc:pool:postgresql://app:" + CANARY + "@127.0.0.1/orders",
        "r2dbc:postgresql://127.0.0.1/orders?user=app&password=" + CANARY
      })
  void failsWhenTheUrlHoldsCredentials(String url) {
    fails(
        withUrl(url),
        "the URL of the connection factory from spring.r2dbc.url",
        "Remove them from the URL.");
  }

  @Test
  void replacesAnInheritedLogin() {
    withUrl("r2dbc:%s")
        .withConfiguration(AutoConfigurations.of(LookupAutoConfiguration.class))
        .withPropertyValues("latchkey.store.type=memory")
        .withInitializer(
            Inherited.properties(
                "spring.r2dbc.username=" + Inherited.ABSENT,
                "spring.r2dbc.password=" + Inherited.ABSENT))
        .run(context -> assertThat(user(context)).isEqualTo("APP"));
  }

  @Test
  void failsWhenACustomizerSetsAPassword() {
    fails(
        withUrl("r2dbc:%s")
            .withBean(
                ConnectionFactoryOptionsBuilderCustomizer.class,
                () -> options -> options.option(ConnectionFactoryOptions.PASSWORD, CANARY)),
        "also has a password of its own",
        "remove the password from the code");
  }

  @Test
  void failsWhenTheApplicationHasAFactoryOfItsOwn() {
    fails(
        runner.withBean(
            "own", ConnectionFactory.class, () -> ConnectionFactories.get("r2dbc:h2:mem:///own")),
        "the ConnectionFactory 'own' does not use the secret",
        "RotatingConnectionFactory");
  }

  @Test
  void failsWhenTheLibraryIsMissing() {
    fails(
        runner.withClassLoader(new FilteredClassLoader("io.r2dbc")),
        "no client uses it",
        "spring-boot-starter-r2dbc");
  }

  private static void fails(ApplicationContextRunner runner, String message, String action) {
    runner.run(
        context -> {
          assertThat(context).hasFailed();
          assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
              .hasMessageStartingWith("latchkey.r2dbc.secret=orders-db: ")
              .hasMessageContaining(message)
              .hasMessageNotContaining(CANARY)
              .isInstanceOfSatisfying(
                  LatchkeyException.class,
                  failure -> assertThat(failure.action()).contains(action));
        });
  }

  private static ConnectionPool pool(ApplicationContext context) {
    return context.getBean(ConnectionPool.class);
  }

  private static String user(ApplicationContext context) {
    return Objects.requireNonNull(
        Flux.usingWhen(
                context.getBean(ConnectionFactory.class).create(),
                connection ->
                    Flux.from(connection.createStatement("SELECT CURRENT_USER").execute())
                        .flatMap(result -> result.map(row -> String.valueOf(row.get(0)))),
                Connection::close)
            .single()
            .block(Duration.ofSeconds(60)));
  }

  /** A decorator that hides what it decorates. */
  private record Counting(ConnectionFactory factory, AtomicInteger logins)
      implements ConnectionFactory {

    @Override
    public Mono<Connection> create() {
      return Mono.<Connection>from(factory.create()).doFirst(logins::incrementAndGet);
    }

    @Override
    public ConnectionFactoryMetadata getMetadata() {
      return factory.getMetadata();
    }
  }
}
