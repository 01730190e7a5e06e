package dev.latchkey.hikari;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.Inherited;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.time.Clock;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * The primary pool has a rotating secret, the pool {@code second} has none, and the profile
 * inherits {@code spring.datasource.password}. No pool opens a connection.
 */
@Tag("slow")
class SecondPoolTests {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class,
                  HikariSecretAutoConfiguration.class,
                  KeysetAutoConfiguration.class,
                  LookupAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  SecretClientAutoConfiguration.class))
          .withBean(Backend.class, SecondPoolTests::backend)
          .withPropertyValues(
              "latchkey.store.type=memory",
              "spring.datasource.url=jdbc:postgresql://db.invalid/shop",
              "app.second.url=jdbc:postgresql://db.invalid/second",
              "app.second.password=own",
              "latchkey.secrets.db.reference=vault@secret/db",
              "latchkey.datasource.secret=db");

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

  @ParameterizedTest
  @ValueSource(
      classes = {
        Bound.class,
        FromArgument.class,
        FromDetails.class,
        FromField.class,
        FromProvider.class,
        FromCall.class
      })
  void keepsThePasswordForAPoolWithoutASecret(Class<?> second) {
    runner
        .withUserConfiguration(OwnPrimary.class, second)
        .withInitializer(Inherited.properties("spring.datasource.password=inherited"))
        .run(
            context -> {
              assertThat(context.getBean("second", HikariDataSource.class).getPassword())
                  .isEqualTo("inherited");
              assertThat(context.getBean(HikariDataSource.class).getCredentialsProvider())
                  .isNotNull();
            });
  }

  @ParameterizedTest
  @ValueSource(classes = {OwnPrefix.class, Qualified.class, Named.class, BothInOneClass.class})
  void skipsThePasswordWhenTheOtherPoolHasItsOwn(Class<?> second) {
    runner
        .withUserConfiguration(second)
        .withInitializer(Inherited.properties("spring.datasource.password=" + Inherited.ABSENT))
        .run(
            context ->
                assertThat(context.getBean("second", HikariDataSource.class).getPassword())
                    .isEqualTo("own"));
  }

  @Test
  void refusesThePasswordThatBothPoolsGet() {
    runner
        .withUserConfiguration(FromArgument.class)
        .withInitializer(Inherited.properties("spring.datasource.password=inherited"))
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("the pool 'dataSource' also has a password of its own"));
  }

  @ParameterizedTest
  @ValueSource(classes = {FromComponent.class, FromContext.class, Replica.class})
  void refusesAPoolWhoseCodeTakesTheLoginWithoutItsPassword(Class<?> second) {
    ApplicationContextRunner inheriting =
        runner
            .withUserConfiguration(second)
            .withInitializer(
                Inherited.properties(
                    "spring.datasource.username=shop", "spring.datasource.password=inherited"));

    inheriting.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("'second' has the login of spring.datasource without its"));
    inheriting
        .withPropertyValues("spring.datasource.password=")
        .run(context -> assertThat(context).hasNotFailed());
    inheriting
        .withPropertyValues("latchkey.datasources.second.secret=db")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop,reader", "other,shop"})
  void acceptsAnotherLoginWithoutAPassword(String databaseAndUser) {
    String[] login = databaseAndUser.split(",", -1);
    runner
        .withUserConfiguration(Passwordless.class)
        .withPropertyValues(
            "app.open.jdbc-url=jdbc:postgresql://db.invalid/" + login[0],
            "app.open.username=" + login[1])
        .withInitializer(
            Inherited.properties(
                "spring.datasource.username=shop", "spring.datasource.password=inherited"))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void refusesAReplicaThatHasLostItsUsernameToo() {
    runner
        .withUserConfiguration(Replica.class)
        .withInitializer(
            Inherited.properties(
                "spring.datasource.username=" + Inherited.ABSENT,
                "spring.datasource.password=" + Inherited.ABSENT))
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("'second' has the login of spring.datasource without"));
  }

  @ParameterizedTest
  @ValueSource(classes = {OtherUser.class, AfterPrimary.class})
  void acceptsAPasswordlessLoginThatCodeBuilds(Class<?> second) {
    runner
        .withUserConfiguration(second)
        .withInitializer(
            Inherited.properties(
                "spring.datasource.username=shop", "spring.datasource.password=inherited"))
        .run(
            context ->
                assertThat(context.getBean("second", HikariDataSource.class).getPassword())
                    .isNull());
  }

  private static HikariDataSource pool(DataSourceProperties properties) {
    return properties.initializeDataSourceBuilder().type(HikariDataSource.class).build();
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnPrimary {

    @Bean
    @Primary
    @ConfigurationProperties("app.orders")
    HikariDataSource orders() {
      return new HikariDataSource();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Bound {

    @Bean
    @ConfigurationProperties("spring.datasource")
    HikariDataSource second() {
      return new HikariDataSource();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class FromArgument {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.tuning")
    HikariDataSource second(DataSourceProperties properties) {
      return pool(properties);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class FromDetails {

    @Bean
    JdbcConnectionDetails details(DataSourceProperties properties) {
      return new JdbcConnectionDetails() {
        @Override
        public String getUsername() {
          return properties.getUsername();
        }

        @Override
        public String getPassword() {
          return properties.getPassword();
        }

        @Override
        public String getJdbcUrl() {
          return properties.getUrl();
        }
      };
    }

    @Bean
    HikariDataSource second(JdbcConnectionDetails details) {
      HikariDataSource pool = new HikariDataSource();
      pool.setPassword(details.getPassword());
      return pool;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class FromField {

    private final DataSourceProperties properties;

    FromField(DataSourceProperties properties) {
      this.properties = properties;
    }

    @Bean
    HikariDataSource second() {
      return pool(properties);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class FromProvider {

    @Bean
    HikariDataSource second(ObjectProvider<DataSourceProperties> properties) {
      return pool(properties.getObject());
    }
  }

  record Pools(DataSourceProperties properties) {}

  @Configuration(proxyBeanMethods = false)
  @Import(Pools.class)
  static class FromComponent {

    @Bean(defaultCandidate = false)
    HikariDataSource second(Pools pools) {
      return pool(pools.properties());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Import(Pools.class)
  static class Replica {

    @Bean(defaultCandidate = false)
    HikariDataSource second(Pools pools) {
      HikariDataSource pool = pool(pools.properties());
      pool.setJdbcUrl("jdbc:postgresql://replica.invalid/shop");
      return pool;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Import(Pools.class)
  static class OtherUser {

    @Bean(defaultCandidate = false)
    HikariDataSource second(Pools pools) {
      HikariDataSource pool = pool(pools.properties());
      pool.setUsername("reader");
      return pool;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class AfterPrimary {

    @Bean(defaultCandidate = false)
    @DependsOn("dataSource")
    HikariDataSource second() {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl("jdbc:postgresql://db.invalid/other");
      pool.setUsername("shop");
      return pool;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class FromContext {

    @Bean(defaultCandidate = false)
    HikariDataSource second(ApplicationContext context) {
      return pool(context.getBean(DataSourceProperties.class));
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Passwordless {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.open")
    HikariDataSource second() {
      return new HikariDataSource();
    }
  }

  @Configuration
  static class FromCall {

    @Bean
    @ConfigurationProperties("spring.datasource")
    DataSourceProperties legacy() {
      return new DataSourceProperties();
    }

    @Bean
    HikariDataSource second() {
      return pool(legacy());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnPrefix {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.second")
    HikariDataSource second() {
      return new HikariDataSource();
    }

    @Bean(defaultCandidate = false)
    TransactionAwareDataSourceProxy wrapper(DataSource primary) {
      return new TransactionAwareDataSourceProxy(primary);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Qualified {

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("app.second")
    DataSourceProperties other() {
      return new DataSourceProperties();
    }

    @Bean(defaultCandidate = false)
    @ConfigurationProperties("spring.datasource.hikari")
    HikariDataSource second(@Qualifier("other") DataSourceProperties properties) {
      return pool(properties);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Named {

    @Bean
    @ConfigurationProperties("app.second")
    DataSourceProperties other() {
      return new DataSourceProperties();
    }

    @Bean
    @Primary
    @ConfigurationProperties("spring.datasource")
    HikariDataSource first() {
      return new HikariDataSource();
    }

    @Bean
    HikariDataSource second(DataSourceProperties other) {
      return pool(other);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class BothInOneClass {

    @Bean
    @Primary
    @ConfigurationProperties("spring.datasource")
    DataSourceProperties properties() {
      return new DataSourceProperties();
    }

    @Bean
    @Primary
    HikariDataSource first(DataSourceProperties properties) {
      return pool(properties);
    }

    @Bean
    @ConfigurationProperties("app.second")
    HikariDataSource second() {
      return new HikariDataSource();
    }
  }
}
