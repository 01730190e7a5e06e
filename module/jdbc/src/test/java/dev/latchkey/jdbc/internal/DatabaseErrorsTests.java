package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.StoreUnavailableException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseErrorsTests {

  @ParameterizedTest
  @ValueSource(ints = {40197, 40501, 40613, 49918, 10928})
  void isUnavailableWhenAzureSqlFailsOverOrThrottles(int code) {
    SQLException failure = new SQLException("canary", "S0001", code);

    assertThat(new DatabaseErrors(Dialect.SQL_SERVER, "keysets", "", null).of(failure))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageEndingWith("error " + code);
    assertThat(new DatabaseErrors(Dialect.ORACLE, "keysets", "", null).of(failure))
        .isNotInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void namesTheSettingWhenAPoolerLosesPreparedStatements() {
    SQLException failure = new SQLException("prepared statement S_1 already exists", "42P05");

    assertThat(new DatabaseErrors(Dialect.POSTGRESQL, "keysets", "", null).of(failure).action())
        .contains("prepareThreshold=0");
  }
}
