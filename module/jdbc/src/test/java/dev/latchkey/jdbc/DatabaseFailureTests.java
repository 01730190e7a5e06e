package dev.latchkey.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import java.sql.Connection;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.jdbc.core.JdbcTemplate;

/** What a running application does when its database loses rows, or has no connection left. */
@Tag("slow")
class DatabaseFailureTests {

  private static final byte[] NONE = {};

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class,
                  KeysetAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  JdbcStoreAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
              "spring.datasource.hikari.maximum-pool-size=2",
              "latchkey.store.type=jdbc",
              "latchkey.kms.type=memory",
              "latchkey.keysets.orders.template=AES256_GCM");

  @Test
  void restoresWhatADumpRolledBack() {
    run(
        (aead, orders, sql) -> {
          sql.execute("CREATE TABLE dump AS SELECT * FROM latchkey_keysets");
          orders.perform(KeyAction.ROTATE, null, true, "unknown");
          orders.perform(KeyAction.ROTATE, null, true, "unknown");
          byte[] ciphertext = aead.encrypt("text".getBytes(UTF_8), NONE);

          sql.execute("DELETE FROM latchkey_keysets");
          sql.execute("INSERT INTO latchkey_keysets SELECT * FROM dump");
          orders.refresh();

          assertThat(orders.status().problem())
              .contains("generation 1", "rolled back", "DO NOT RESTART");
          assertRestores(orders);
          assertThat(aead.decrypt(ciphertext, NONE)).asString(UTF_8).isEqualTo("text");
        });
  }

  @Test
  void createsNothingWhenTheTableIsTruncated() {
    run(
        (aead, orders, sql) -> {
          orders.perform(KeyAction.ROTATE, null, true, "unknown");
          orders.refresh(); // so that no write of the first refresh is still under way
          sql.execute("TRUNCATE TABLE latchkey_keysets");
          orders.refresh();

          String problem = orders.status().problem();
          assertThat(problem).contains("lost its rows", "DO NOT RESTART", "\"restore\"");
          assertThat(sql.queryForList("SELECT 1 FROM latchkey_keysets")).isEmpty();

          sql.execute(problem.substring(problem.indexOf("INSERT INTO"), problem.indexOf(';')));
          orders.refresh();
          assertThat(orders.status().problem()).contains("is gone from jdbc:shop/orders");
          assertRestores(orders);
        });
  }

  private static void assertRestores(Rotator orders) {
    orders.perform(KeyAction.RESTORE, null, false, "unknown");
    orders.refresh();
    assertThat(orders.status().problem()).isNull();
    assertThat(orders.status().metadata().keys()).hasSizeGreaterThan(2);
  }

  @Test
  void delaysARefreshButNoCallWhenCallersHoldEveryConnection() {
    run(
        (aead, orders, sql) -> {
          HikariDataSource pool = (HikariDataSource) sql.getDataSource();
          try (Connection one = pool.getConnection();
              Connection two = pool.getConnection()) {
            orders.refresh();

            assertThat(one).isNotSameAs(two);
            assertThat(orders.status().problem()).contains("no free connection within 2 s");
            assertThat(aead.encrypt(NONE, NONE)).isNotEmpty();
          }
          orders.refresh();
          assertThat(orders.status().problem()).isNull();
        });
  }

  private void run(Scenario scenario) {
    ContextConsumer<AssertableApplicationContext> consumer =
        context ->
            scenario.run(
                context.getBean("ordersAead", Aead.class),
                context.getBean(RotationService.class).find("orders").orElseThrow(),
                new JdbcTemplate(context.getBean(HikariDataSource.class)));
    application.run(consumer);
  }

  private interface Scenario {
    void run(Aead aead, Rotator orders, JdbcTemplate sql) throws Exception;
  }
}
