package dev.latchkey.sql.internal.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowErrorsTests {

  @ParameterizedTest
  @CsvSource({
    "Oracle, 1, true",
    "Oracle, 2290, false",
    "SQL Server, 2601, true",
    "SQL Server, 2627, true",
    "SQL Server, 547, false"
  })
  void recognizesADuplicateWhereAllConstraintsShareOneState(
      String database, int code, boolean isDuplicate) {
    Throwable refusal =
        RowErrors.classified(
            new SQLException("canary", "23000", code),
            database.equals("Oracle") ? new OracleDialect(null) : new SqlServerDialect(null));

    assertThat(refusal)
        .hasMessageStartingWith(isDuplicate ? RowErrors.DUPLICATE : "a constraint refuses")
        .hasMessageNotContaining("canary");
  }
}
