package dev.latchkey.hikari;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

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
import java.sql.SQLException;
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
import org.springframework.boot.flyway.autoconfigure.FlywayProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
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
  void needsNoReadablePasswordWhenTheOtherPoolHasItsOwn(Class<?> second) {
    runner
        .withUserConfiguration(second)
        .withInitializer(Inherited.properties("spring.datasource.password=" + Inherited.ABSENT))
        .run(
            context -> {
              assertThat(context.getBean("second", HikariDataSource.class).getPassword())
                  .isEqualTo("own");
              assertThat(context.getBeansOfType(DataSourceProperties.class).values())
                  .extracting(DataSourceProperties::getPassword)
                  .containsNull()
                  .isSubsetOf(null, "own");
            });
  }

  @Test
  void leavesAnUnreadableLoginUnsetInPropertiesThatAreBoundAfterThePools() {
    runner
        .withUserConfiguration(OwnPrimary.class, Passwordless.class)
        .withInitializer(
            Inherited.properties(
                "spring.datasource.username=" + Inherited.ABSENT,
                "spring.datasource.password=" + Inherited.ABSENT))
        .run(
            context ->
                assertThat(context.getBean(DataSourceProperties.class))
                    .extracting(
                        DataSourceProperties::getUsername, DataSourceProperties::getPassword)
                    .containsOnlyNulls());
  }

  @Test
  void refusesALazyPoolWithAnUnreadablePasswordWhenItIsCreated() {
    runner
        .withUserConfiguration(Late.class)
        .withInitializer(Inherited.properties("spring.datasource.password=" + Inherited.ABSENT))
        .run(
            context -> {
              assertThat(context).hasNotFailed();
              assertThatException()
                  .isThrownBy(() -> context.getBean("second"))
                  .havingRootCause()
                  .withMessageContaining("'second' has no rotating secret");
            });
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        FromArgument.class,
        FromComponent.class,
        FromContext.class,
        Replica.class,
        OtherUser.class
      })
  void removesThePasswordThatBothPoolsGetOnlyFromThePoolWithTheSecret(Class<?> second) {
    runner
        .withUserConfiguration(second)
        .withInitializer(Inherited.properties("spring.datasource.password=inherited"))
        .run(
            context -> {
              assertThat(context.getBean("second", HikariDataSource.class).getPassword())
                  .isEqualTo("inherited");
              assertUsesOnlyTheSecret(context.getBean("dataSource", DataSource.class));
            });
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        FromComponent.class,
        FromContext.class,
        Replica.class,
        OtherUser.class,
        InWrapper.class
      })
  void refusesAPoolWithoutASecretThatGetsAnUnreadablePassword(Class<?> second) {
    ApplicationContextRunner inheriting =
        runner
            .withUserConfiguration(second)
            .withInitializer(
                Inherited.properties(
                    "spring.datasource.username=shop",
                    "spring.datasource.password=" + Inherited.ABSENT));

    inheriting.run(
        context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContainingAll(
                    "'second' has no rotating secret, and its spring.datasource.password cannot be",
                    "secret/developers"));
    inheriting
        .withPropertyValues("spring.datasource.password=")
        .run(context -> assertThat(context).hasNotFailed());
    inheriting
        .withPropertyValues("latchkey.datasources.second.secret=db")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"inherited", Inherited.ABSENT})
  void removesThePasswordFromAPoolWhoseWrapperHasTheSecret(String password) {
    runner
        .withUserConfiguration(Wrapped.class)
        .withInitializer(Inherited.properties("spring.datasource.password=" + password))
        .run(context -> assertUsesOnlyTheSecret(context.getBean(DataSource.class)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "inherited", Inherited.ABSENT})
  void skipsTheLoginOfAMigrationToolThatPointsToThePoolWithTheSecret(String password) {
    migrating(password)
        .withUserConfiguration(OwnPrefix.class)
        .run(
            context ->
                assertThat(context.getBean(FlywayProperties.class))
                    .extracting(FlywayProperties::getUrl, FlywayProperties::getPassword)
                    .containsOnlyNulls());
  }

  @Test
  void keepsTheLoginOfAMigrationToolThatPointsToThePoolWithoutASecret() {
    migrating("inherited")
        .withUserConfiguration(OwnPrimary.class, FromContext.class)
        .run(
            context ->
                assertThat(context.getBean(FlywayProperties.class))
                    .extracting(FlywayProperties::getUrl, FlywayProperties::getPassword)
                    .containsExactly("jdbc:postgresql://db.invalid/shop", "inherited"));
  }

  private ApplicationContextRunner migrating(String password) {
    return runner
        .withBean(FlywayProperties.class)
        .withInitializer(
            Inherited.properties(
                "spring.datasource.password=" + password,
                "spring.flyway.url=${spring.datasource.url}",
                "spring.flyway.password=${spring.datasource.password}"));
  }

  private static void assertUsesOnlyTheSecret(DataSource bean) throws SQLException {
    HikariDataSource pool = bean.unwrap(HikariDataSource.class);
    assertThat(pool.getPassword()).isNull();
    assertThat(pool.getCredentialsProvider().getCredentials().getPassword()).isEqualTo("rotating");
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
                "spring.datasource.username=shop",
                "spring.datasource.password=" + Inherited.ABSENT))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void refusesAReplicaThatGetsAnUnreadableUsername() {
    runner
        .withUserConfiguration(Replica.class)
        .withInitializer(
            Inherited.properties(
                "spring.datasource.username=" + Inherited.ABSENT,
                "spring.datasource.password=inherited"))
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("its spring.datasource.username cannot be read"));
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
  static class Wrapped {

    @Bean
    HikariDataSource inner(DataSourceProperties properties) {
      return pool(properties);
    }

    @Bean
    @Primary
    TransactionAwareDataSourceProxy wrapper(HikariDataSource inner) {
      return new TransactionAwareDataSourceProxy(inner);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class InWrapper {

    @Bean(defaultCandidate = false)
    DataSource second(DataSourceProperties properties) {
      return new LazyConnectionDataSourceProxy(pool(properties));
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Late {

    @Bean(defaultCandidate = false)
    @Lazy
    HikariDataSource second(DataSourceProperties properties) {
      return pool(properties);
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
