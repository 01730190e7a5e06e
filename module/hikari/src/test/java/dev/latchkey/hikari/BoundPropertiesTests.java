package dev.latchkey.hikari;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.SecretClient;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/**
 * In generated configurations, every property but the logins that a rotating secret replaces is
 * bound as Spring Boot binds it without Latchkey. No pool opens a connection.
 */
@Tag("slow")
class BoundPropertiesTests {

  /** The prefixes of pools and clients, and prefixes that resemble them. */
  private static final List<String> PREFIXES =
      List.of(
          """
          app.orders app.orders-db app.datasource.billing app.billing app.api.billing app.reports
          app.old.reports app.primary app.news.mail app.sftp.news spring.datasource.second
          spring.data.source spring.flyway spring.liquibase spring.redis spring.data.redis
          spring.data.redis.sentinel spring.mail spring.rabbitmq spring.mongodb spring.data.mongodb
          """
              .strip()
              .split("\\s+"));

  private static final Map<String, String> CLIENTS =
      new TreeMap<>(
          Map.of(
              "latchkey.redis", "spring.data.redis",
              "latchkey.mail", "spring.mail",
              "latchkey.rabbitmq", "spring.rabbitmq",
              "latchkey.mongodb", "spring.mongodb"));

  private final Map<String, Object> profile = new LinkedHashMap<>();
  private final Map<String, Object> shared = new LinkedHashMap<>();
  private final List<Class<?>> pools = new ArrayList<>();
  private final Set<String> replaced = new HashSet<>();

  private boolean hasPoolWithoutSecret;

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("latchkey.logins.seeds", 40));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void bindsAllButTheReplacedLoginsAsSpringBootDoes(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    generateLogins(random);
    generatePools(random);

    Map<String, String> expected = bound(springBoot());
    expected.keySet().removeAll(replaced);

    assertThat(bound(withLatchkey(springBoot())))
        .as("%s with %s over %s", pools, profile, shared)
        .containsKey("spring.datasource.url")
        .isEqualTo(expected);
  }

  private void generateLogins(SplittableRandom random) {
    shared.put("spring.datasource.url", "jdbc:postgresql://db.invalid/shop");
    shared.put("spring.datasource.password", "of the developers");
    shared.put("SOME_URL", "https://api.invalid");
    List<String> urls =
        List.of("jdbc:postgresql://db.invalid/a", "https://a.invalid", "${SOME_URL}");
    for (String prefix : PREFIXES) {
      if (random.nextInt(3) > 0) {
        Map<String, Object> source = random.nextInt(4) == 0 ? profile : shared;
        source.put(prefix + ".password", "password of " + prefix);
        shared.put(prefix + ".username", "user of " + prefix);
        shared.put(
            prefix + List.of(".url", ".jdbc-url", ".host").get(random.nextInt(3)),
            urls.get(random.nextInt(3)));
      }
    }
    CLIENTS.forEach(
        (client, prefix) -> {
          if (random.nextBoolean()) {
            profile.put(client + ".secret", "db");
            if (!profile.containsKey(prefix + ".password")) {
              replaced.add(prefix + ".password");
            }
          }
        });
  }

  private void generatePools(SplittableRandom random) {
    addPool(
        random, Billing.class, "latchkey.datasources.billingDataSource", "app.datasource.billing");
    addPool(random, Reports.class, "latchkey.datasources.reportsPool", "app.reports");
    addPool(random, Orders.class, "latchkey.datasource", "app.orders");
    if (pools.contains(Orders.class) && random.nextBoolean()) {
      pools.add(Legacy.class); // has no secret, and so keeps the password of spring.datasource
      return;
    }
    if (!pools.contains(Orders.class) && random.nextBoolean()) {
      profile.put("latchkey.datasource.secret", "db");
    }
    if (profile.containsKey("latchkey.datasource.secret")) {
      replaced.add("password of the pool dataSource");
      if (!hasPoolWithoutSecret) {
        replaced.add("spring.datasource.password");
      }
    }
  }

  /** A pool with a secret gets an empty password, as its refusal advises. */
  private void addPool(SplittableRandom random, Class<?> pool, String client, String prefix) {
    if (random.nextInt(3) > 0) {
      pools.add(pool);
      shared.put(prefix + ".jdbc-url", "jdbc:postgresql://db.invalid/" + prefix);
      if (random.nextInt(3) > 0) {
        profile.put(client + ".secret", "db");
        profile.put(prefix + ".password", "");
      } else {
        hasPoolWithoutSecret = true;
      }
    }
  }

  private ApplicationContextRunner springBoot() {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withUserConfiguration(pools.toArray(Class<?>[]::new))
        .withInitializer(
            context -> {
              MutablePropertySources sources = context.getEnvironment().getPropertySources();
              sources.addLast(new MapPropertySource("profile", profile));
              sources.addLast(new MapPropertySource("shared", shared));
            });
  }

  private static ApplicationContextRunner withLatchkey(ApplicationContextRunner springBoot) {
    ApplicationContextRunner runner = springBoot;
    for (String prefix : CLIENTS.keySet()) {
      runner = runner.withBean(prefix, OtherClient.class, () -> new OtherClient(prefix));
    }
    return runner
        .withConfiguration(
            AutoConfigurations.of(
                HikariSecretAutoConfiguration.class,
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                RotatingSecretAutoConfiguration.class,
                SecretClientAutoConfiguration.class))
        .withPropertyValues("latchkey.secrets.db.reference=vault@secret/db")
        .withBean(Backend.class, BoundPropertiesTests::backend);
  }

  private static Backend backend() {
    return new Backend(
        "memory",
        false,
        new MemoryKeysetStore(Clock.systemUTC()),
        new MemoryKeyEncryptionKeys(),
        new RecordingSecretSource()
            .with("secret/db", "username", "app")
            .with("secret/db", "password", "rotating"));
  }

  /** Returns all properties that a bean is bound to, and the passwords that the pools have got. */
  private static Map<String, String> bound(ApplicationContextRunner runner) {
    Map<String, String> bound = new TreeMap<>();
    runner.run(
        context -> {
          Everything all = context.getBean(Everything.class);
          all.app().forEach((name, value) -> bound.put("app." + name, value));
          all.spring().forEach((name, value) -> bound.put("spring." + name, value));
          context
              .getBeansOfType(HikariDataSource.class)
              .forEach(
                  (name, pool) -> {
                    if (pool.getPassword() != null) {
                      bound.put("password of the pool " + name, pool.getPassword());
                    }
                  });
        });
    return bound;
  }

  @ConfigurationProperties
  record Everything(Map<String, String> app, Map<String, String> spring) {}

  /** Stands for the module of a client that is not a pool. */
  record OtherClient(String prefix) implements SecretClient<OtherClient.Connection> {

    interface Connection {}

    @Override
    public Class<Connection> type() {
      return Connection.class;
    }

    @Override
    public void connect(Connection client, String bean, RotatingCredentials credentials) {
      throw new AssertionError("The application has no such bean");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableConfigurationProperties(Everything.class)
  static class Application {}

  @Configuration(proxyBeanMethods = false)
  static class Billing {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.datasource.billing")
    HikariDataSource billingDataSource() {
      return new HikariDataSource();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Reports {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.reports")
    HikariDataSource reportsPool() {
      return new HikariDataSource();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Orders {

    @Bean
    @Primary
    @ConfigurationProperties("app.orders")
    HikariDataSource orders() {
      return new HikariDataSource();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Legacy {

    @Bean
    HikariDataSource legacy(DataSourceProperties properties) {
      return properties.initializeDataSourceBuilder().type(HikariDataSource.class).build();
    }
  }
}
