package dev.latchkey.reencryption.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JdbcColumnSqlTests {

  private static final IdColumns<Long> ID = IdColumns.of("id", Long.class);

  private final JdbcColumnSql<Long> sql = JdbcColumnSql.of("shop.customer", ID, "iban");

  @Test
  void usesStandardSqlWhenTheDatabaseSupportsIt() throws SQLException {
    assertThat(sql.page(List.of(), ID.names(), 500, dialectOf("PostgreSQL")))
        .isEqualTo(
            "select id, iban from shop.customer where iban is not null order by id"
                + " offset 0 rows fetch next 500 rows only");
    assertThat(
            sql.with("tenant", "name")
                .page(List.of("id > ?"), ID.names(), 500, dialectOf("Oracle")))
        .isEqualTo(
            "select id, iban, tenant, name from shop.customer where iban is not null and id > ?"
                + " order by id offset 0 rows fetch next 500 rows only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"MySQL", "MariaDB"})
  void usesItsDialectWhenTheDatabaseIsMySql(String product) throws SQLException {
    assertThat(sql.page(List.of("id > ?"), ID.names(), 500, dialectOf(product)))
        .endsWith("order by id limit 500");
  }

  @Test
  void comparesEachColumnOfAnIdOnItsOwn() {
    assertThat(Span.of(Filter.ALL, List.of("id", "line")).after(List.of(1, 2)))
        .map(Span::rows)
        .containsExactly(
            new Filter(List.of("id = ?", "line > ?"), List.of(1, 2)),
            Filter.of("id > ?", List.of(1)));
  }

  @Test
  void locksRowsInTheDialectOfTheDatabase() throws SQLException {
    assertThat(sql.locked(2, dialectOf("Oracle")))
        .isEqualTo("select id, iban from shop.customer where id in (?, ?) for update");
    assertThat(sql.locked(1, dialectOf("Microsoft SQL Server")))
        .isEqualTo("select id, iban from shop.customer with (updlock, rowlock) where id in (?)");
  }

  @Test
  void comparesTheOldValueWhenUpdating() throws SQLException {
    assertThat(sql.updateIfUnchanged(dialectOf("PostgreSQL"), false, false, List.of()))
        .isEqualTo("update shop.customer set iban = ? where id = ? and iban = ?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"customer", "_c1$", "\"Kunden Daten\"", "`order`", "änderung"})
  void acceptsANameWhenItIsValid(String name) {
    assertThat(JdbcColumnSql.of(name, IdColumns.of(name, Long.class), name).with(name).table())
        .isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "1st",
        "a b",
        "a;b",
        "a--",
        "a'",
        "a\"b",
        "\"a\"b\"",
        "\"a",
        "a.",
        "lower(a)",
        "a\n",
        "a/**/",
        "[a;b]",
        "x = 1 or y"
      })
  void failsWhenANameIsInvalid(String name) {
    assertRefused(
        () -> JdbcColumnSql.of(name, IdColumns.of("id", Long.class), "iban"), name, "table");
    assertRefused(
        () -> JdbcColumnSql.of("customer", IdColumns.of(name, Long.class), "iban"), name, "column");
    assertRefused(
        () -> JdbcColumnSql.of("customer", IdColumns.of("id", Long.class), name), name, "column");
    assertRefused(() -> sql.with(name), name, "column");
  }

  @Test
  void failsWhenAColumnContainsItsTable() {
    assertRefused(
        () -> JdbcColumnSql.of("customer", IdColumns.of("customer.id", Long.class), "iban"),
        "customer.id",
        "column");
  }

  private static void assertRefused(Runnable call, String name, String kind) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(call::run)
        .withMessage("Invalid %s name '%s'".formatted(kind, name))
        .satisfies(ex -> assertThat(ex.action()).contains("double quotes"));
  }

  private static Dialect dialectOf(String product) throws SQLException {
    return Dialects.of(connectionTo(product));
  }

  private static Connection connectionTo(String product) {
    DatabaseMetaData metaData =
        (DatabaseMetaData)
            Proxy.newProxyInstance(
                JdbcColumnSqlTests.class.getClassLoader(),
                new Class<?>[] {DatabaseMetaData.class},
                (proxy, method, arguments) -> product);
    return (Connection)
        Proxy.newProxyInstance(
            JdbcColumnSqlTests.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> metaData);
  }
}
