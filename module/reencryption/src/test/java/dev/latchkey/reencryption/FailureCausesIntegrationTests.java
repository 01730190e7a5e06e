package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Checks the error codes that interrupt a run against the servers that send them. */
class FailureCausesIntegrationTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POSTGRESQL | select 1 | select * from absent | is missing
          POSTGRESQL | set default_transaction_read_only = on | update person set id = 1 | read-only
          POSTGRESQL | set role pg_monitor | update person set id = 1 | lacks a privilege
          POSTGRESQL | select 1 | select pg_terminate_backend(pg_backend_pid()) | the connection
          POSTGRESQL | select 1 | select pg_cancel_backend(pg_backend_pid()) from generate_series(1, 9999) | was canceled
          MARIADB | select 1 | select absent from person | is missing
          MARIADB | set session transaction read only | update person set id = 1 | read-only
          MARIADB | set max_heap_table_size = 16384 | create temporary table small engine = memory select seq from seq_1_to_99999 | is full
          H2 | select 1 | select absent from person | is missing
          """)
  void namesTheCauseWhenAStatementFails(
      Database database, String setting, String statement, String words) {
    database.create("(id int)");
    try (HikariDataSource pool = database.pool()) {
      pool.setConnectionInitSql(setting);

      Throwable failure = catchThrowable(() -> new JdbcTemplate(pool).execute(statement));

      assertThat(FailureCauses.of(failure)).as("%s", failure).get().asString().contains(words);
    }
  }
}
