package dev.latchkey.fields.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.reencryption.internal.Route;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ColumnSampleTests {

  private final DataSource database =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final JdbcClient sql = JdbcClient.create(database);
  private final ColumnSample cards =
      new ColumnSample("customer", "card", List.of("id"), StoredForm.TEXT);

  @BeforeEach
  void createTheTable() {
    sql.sql("create table customer (id int primary key, card varchar(200))").update();
    sql.sql("insert into customer select x, null from system_range(1, 1000)").update();
  }

  @Test
  void doesNotTakeATimeoutForTheAbsenceOfOtherValues() throws SQLException {
    assertThat(cards.hasOtherValues(Route.to(database))).isFalse();

    sql.sql("update customer set card = 'of the converter' where id = 500").update();

    assertThat(cards.hasOtherValues(Route.to(database))).isTrue();
    assertThatThrownBy(() -> cards.hasOtherValues(tooLargeToSearch()))
        .isInstanceOf(SQLTimeoutException.class);
  }

  @Test
  void findsAnotherValueAtTheEndOfATableThatIsTooLargeToSearch() throws SQLException {
    sql.sql("update customer set card = 'of the converter' where id = 1000").update();

    assertThat(cards.hasOtherValues(tooLargeToSearch())).isTrue();
  }

  private Route tooLargeToSearch() {
    return Route.to(
        new DelegatingDataSource(database) {
          @Override
          public Connection getConnection() throws SQLException {
            Connection real = super.getConnection();
            return (Connection)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Connection.class},
                    (_, method, arguments) -> {
                      if (method.getName().equals("prepareStatement")
                          && arguments[0].toString().contains("from customer where")) {
                        throw new SQLTimeoutException();
                      }
                      return method.invoke(real, arguments);
                    });
          }
        });
  }
}
