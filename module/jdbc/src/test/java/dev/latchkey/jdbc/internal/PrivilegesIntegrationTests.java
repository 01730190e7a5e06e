package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Keyset;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Of the printed grants, every privilege is necessary, and together they are sufficient. */
class PrivilegesIntegrationTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "mariadb"})
  void allowsWhatTheGrantsNameAndNothingElse(String name) {
    DriverManagerDataSource owner =
        name.equals("mariadb") ? Databases.mariaDb() : Databases.postgres();
    JdbcTemplate sql = new JdbcTemplate(owner);
    Databases.database(owner, "granted");
    sql.execute("CREATE USER granted_user");
    DriverManagerDataSource user = new DriverManagerDataSource(owner.getUrl(), "granted_user", "");
    if (name.equals("postgres")) {
      sql.execute("ALTER USER granted_user PASSWORD 'secret'");
      user.setPassword("secret");
    } else {
      sql.execute("GRANT USAGE ON *.* TO granted_user");
    }
    KeysetStore store;

    if (name.equals("mariadb")) {
      assertThatThrownBy(() -> open(user))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("Access denied for user 'granted_user'");
    }
    sql.execute(grant(KeysetAccess.READ, false));
    store = open(user);
    assertThat(store.load(ORDERS)).isEmpty();
    assertDenied(() -> store.save(ORDERS, "first", 0));

    sql.execute(grant(KeysetAccess.OWN, true));
    store.save(ORDERS, "first", 0);
    store.save(ORDERS, "second", 1);
    assertThatThrownBy(() -> new JdbcTemplate(user).execute("DELETE FROM granted")).isNotNull();

    sql.execute("REVOKE INSERT ON granted FROM granted_user");
    assertThatCode(() -> store.save(ORDERS, "third", 2)).doesNotThrowAnyException();
    assertDenied(() -> store.save(new KeysetId("shop", "more"), "first", 0));
    assertThat(grant(KeysetAccess.OWN, false))
        .startsWith("GRANT SELECT, INSERT, UPDATE ON granted TO ");
  }

  private static KeysetStore open(DriverManagerDataSource user) {
    Database database = new Database(null, "granted", DatabaseInitializationMode.NEVER);
    database.open(user, null);
    return new JdbcKeysetStore(database);
  }

  private static void assertDenied(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains("    GRANT SELECT, INSERT, UPDATE ON granted TO <user>;"))
        .hasMessageEndingWith("denies access to table granted, which may not even exist");
  }

  private static String grant(KeysetAccess access, boolean create) {
    return new JdbcPolicies("granted")
        .texts(new Access(List.of(new Keyset(ORDERS, access, false, create)), List.of()))
        .get("application")
        .replace("<user>;", "granted_user");
  }

  @Test
  void printsGrantsForConsumers() {
    assertThat(
            new JdbcPolicies("security.keys")
                .texts(
                    new Access(
                        List.of(new Keyset(ORDERS, KeysetAccess.OWN, true, true)), List.of())))
        .containsOnlyKeys("application", "consumer", "public-consumer", "auditor")
        .containsEntry("consumer", "GRANT SELECT ON security.keys TO <user>;\n");
  }
}
