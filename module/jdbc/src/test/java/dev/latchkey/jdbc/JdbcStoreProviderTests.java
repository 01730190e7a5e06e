package dev.latchkey.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionTemplate;

class JdbcStoreProviderTests {

  private final String url = "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID());

  private final ApplicationContextRunner withoutKms =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  JdbcStoreAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "latchkey.store.type=jdbc",
              "latchkey.keysets.orders.template=AES256_GCM");

  private final ApplicationContextRunner keysets =
      withoutKms.withPropertyValues("latchkey.kms.type=memory");

  private final ApplicationContextRunner application =
      keysets
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class,
                  DataSourceInitializationAutoConfiguration.class))
          .withPropertyValues("spring.datasource.url=" + url);

  @Test
  void storesKeysetsInTheDatabaseOfTheApplication() {
    application.run(
        context -> {
          assertThat(context).hasNotFailed().hasBean("ordersAead");
          assertThat(names(context.getBean(DataSource.class))).isEqualTo("latchkey shop/orders");
        });
  }

  private static String names(DataSource dataSource) {
    return String.join(
        " ",
        new JdbcTemplate(dataSource)
            .queryForList(
                "SELECT name FROM latchkey_keysets WHERE name NOT LIKE '%.%' ORDER BY name",
                String.class));
  }

  @Test
  void opensAfterTheScriptThatCreatesTheTable() {
    application
        .withPropertyValues(
            "latchkey.store.jdbc.initialize-schema=never",
            "spring.sql.init.schema-locations=classpath:dev/latchkey/jdbc/schema-h2.sql")
        .run(context -> assertThat(context).hasNotFailed().hasBean("ordersAead"));
  }

  @Test
  void opensAfterAMigrationOfFlyway(@TempDir Path migrations) throws IOException {
    try (InputStream script = getClass().getResourceAsStream("schema-h2.sql")) {
      Files.copy(script, migrations.resolve("V1__latchkey_keysets.sql"));
    }
    application
        .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.jdbc.initialize-schema=never",
            "spring.flyway.locations=filesystem:" + migrations)
        .run(context -> assertThat(context).hasNotFailed().hasBean("ordersAead"));
  }

  @Test
  void namesAMigrationThatNeedsAKeysetBeforeTheTableExists() {
    ApplicationContextRunner migrating =
        application
            .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
            .withUserConfiguration(EncryptingMigration.class)
            .withPropertyValues("spring.flyway.baseline-on-migrate=true");

    migrating
        .withPropertyValues("latchkey.store.jdbc.initialize-schema=never")
        .run(
            failure(
                ex -> {
                  assertThat(ex).hasMessageContaining("encryptNotes");
                  assertThat(ex.action()).doesNotContain("with Flyway").contains("=always");
                }));
    migrating
        .withPropertyValues("latchkey.store.jdbc.initialize-schema=always")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Configuration(proxyBeanMethods = false)
  static class EncryptingMigration {

    @Bean
    JavaMigration encryptNotes(@RotatingKey("orders") Aead aead) {
      return new V2__EncryptNotes(aead);
    }
  }

  static class V2__EncryptNotes extends BaseJavaMigration {

    private final Aead aead;

    V2__EncryptNotes(Aead aead) {
      this.aead = aead;
    }

    @Override
    public void migrate(Context context) throws Exception {
      aead.encrypt(new byte[1], new byte[0]);
    }
  }

  @Test
  void opensAfterAChangeOfLiquibase() {
    application
        .withConfiguration(AutoConfigurations.of(LiquibaseAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.jdbc.initialize-schema=never",
            "spring.liquibase.analytics-enabled=false",
            "spring.liquibase.change-log=classpath:changelog.yaml")
        .run(context -> assertThat(context).hasNotFailed().hasBean("ordersAead"));
  }

  @Test
  void failsWithTheScriptWhenTheTableIsMissing() {
    application
        .withPropertyValues(
            "latchkey.store.jdbc.initialize-schema=never", "latchkey.store.jdbc.table=public.keys")
        .run(
            failure(
                ex -> {
                  assertThat(ex).hasMessage("Table public.keys does not exist in H2");
                  assertThat(ex.action())
                      .contains("    CREATE TABLE public.keys (", "AS SELECT 'latchkey'");
                }));
  }

  @Test
  void failsWithTheLinesToAddWhenNoKmsIsNamed() {
    withoutKms.run(
        failure(
            ex -> {
              assertThat(ex)
                  .hasMessage(
                      "latchkey.kms.type is not set, but latchkey.store.type=jdbc requires it");
              assertThat(ex.action()).contains("\n    latchkey.kms.type=aws\n");
            }));
  }

  @Test
  void failsWhenThereIsNoDataSource() {
    keysets.run(failure(ex -> assertThat(ex).hasMessageEndingWith("but there is no DataSource")));
  }

  @Test
  void usesTheChosenDataSourceWhenThereAreSeveral() {
    ApplicationContextRunner two =
        keysets.withBean("one", DataSource.class, this::dataSource).withBean("two", Other.class);

    two.run(
        failure(
            ex ->
                assertThat(ex)
                    .hasMessageContaining("one, two")
                    .satisfies(it -> assertThat(it.getMessage()).hasSizeLessThan(120))));
    two.withPropertyValues("latchkey.store.jdbc.datasource=three")
        .run(failure(ex -> assertThat(ex.action()).isEqualTo("Set it to one of these: one, two.")));
    two.withPropertyValues("latchkey.store.jdbc.datasource=one")
        .run(context -> assertThat(names(dataSource())).contains("shop/orders"));
    keysets
        .withBean("one", DataSource.class, this::dataSource)
        .withUserConfiguration(Marked.class)
        .run(context -> assertThat(names(context.getBean(Other.class))).contains("shop/orders"));
  }

  private DataSource dataSource() {
    return new DriverManagerDataSource(url, "sa", "");
  }

  static class Other extends DriverManagerDataSource {

    Other() {
      super("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()), "sa", "");
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Marked {

    @Bean
    @LatchkeyDataSource
    Other other() {
      return new Other();
    }
  }

  @Test
  void refusesADataSourceThatNeedsAKeyset() {
    keysets
        .withUserConfiguration(Circular.class)
        .run(
            failure(
                ex ->
                    assertThat(ex)
                        .hasMessage(
                            "Keysets are stored in a database whose DataSource needs a keyset:"
                                + " keysets -> dataSource -> keysets")));
  }

  @Configuration(proxyBeanMethods = false)
  static class Circular {

    @Bean
    DataSource dataSource(@RotatingKey("orders") Aead aead) {
      return new Other();
    }
  }

  @Test
  void usesAnotherDatabaseWhenThePrimaryOneNeedsAKeyset() {
    application
        .withUserConfiguration(PrimaryNeedsAKeyset.class)
        .withPropertyValues("latchkey.store.jdbc.datasource=other")
        .run(
            context ->
                assertThat(names(context.getBean(Other.class))).isEqualTo("latchkey shop/orders"));
  }

  @Configuration(proxyBeanMethods = false)
  static class PrimaryNeedsAKeyset {

    @Bean
    @Primary
    DataSource dataSource(@RotatingKey("orders") Aead aead) {
      return new DriverManagerDataSource("jdbc:h2:mem:", "sa", "");
    }

    @Bean(defaultCandidate = false)
    Other other() {
      return new Other();
    }
  }

  @Test
  void encryptsDataInAMigration() {
    application
        .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
        .withUserConfiguration(Encrypting.class)
        .withPropertyValues(
            "spring.flyway.baseline-on-migrate=true", "spring.flyway.baseline-version=0")
        .run(context -> assertThat(context).hasNotFailed().hasBean("ordersAead"));
  }

  @Configuration(proxyBeanMethods = false)
  static class Encrypting {

    @Bean
    JavaMigration migration(@RotatingKey("orders") Aead aead) {
      return new V1__Encrypt(aead);
    }
  }

  static class V1__Encrypt extends BaseJavaMigration {

    private final Aead aead;

    V1__Encrypt(Aead aead) {
      this.aead = aead;
    }

    @Override
    public void migrate(Context context) throws GeneralSecurityException {
      aead.encrypt(new byte[1], null);
    }
  }

  @Test
  void refusesADataSourceThatRoutes() {
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return "one";
          }
        };

    for (DataSource each :
        List.of(new LazyConnectionDataSourceProxy(routing), new DelegatingDataSource(routing))) {
      keysets
          .withBean(DataSource.class, () -> each)
          .run(failure(ex -> assertThat(ex).hasMessageEndingWith("routes to several databases")));
    }
  }

  @Test
  void keepsARotationWhenTheTransactionOfItsCallerIsRolledBack() {
    keysets
        .withBean(DataSource.class, () -> new TransactionAwareDataSourceProxy(dataSource()))
        .run(
            context -> {
              Rotator orders = context.getBean(RotationService.class).find("orders").orElseThrow();
              new TransactionTemplate(
                      new DataSourceTransactionManager(context.getBean(DataSource.class)))
                  .executeWithoutResult(
                      transaction -> {
                        assertThat(names(context.getBean(DataSource.class))).isNotEmpty();
                        orders.perform(KeyAction.ROTATE, null, true, "unknown");
                        transaction.setRollbackOnly();
                      });

              assertThat(orders.status().generation())
                  .isEqualTo(2)
                  .isEqualTo(
                      new JdbcTemplate(dataSource())
                          .queryForObject(
                              "SELECT generation FROM latchkey_keysets WHERE name = 'shop/orders'",
                              Long.class));
            });
  }

  private static ContextConsumer<AssertableApplicationContext> failure(
      Consumer<LatchkeyException> assertions) {
    return context ->
        assertThat(context)
            .getFailure()
            .rootCause()
            .isInstanceOfSatisfying(LatchkeyException.class, assertions);
  }
}
