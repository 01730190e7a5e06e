package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureCausesTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          HY000 | 1030  | (SQL state HY000, error 1030)
          XX001 | 0     | (SQL state XX001)
          HY000 | 1114  | (SQL state HY000, error 1114), because the database's disk is full
                | 8     | (SQL state null, error 8), because the database is read-only
          HY000 | 1836  | (SQL state HY000, error 1836), because the database is read-only
          HY000 | 3118  | (SQL state HY000, error 3118), because the database has rejected the login
          S0001 | 18456 | (SQL state S0001, error 18456), because the database has rejected the login
          42000 | 1044  | (SQL state 42000, error 1044), because the database user lacks a privilege
          42000 | 1031  | (SQL state 42000, error 1031), because the database user lacks a privilege
          42000 | 942   | (SQL state 42000, error 942), because a table or a column is missing
          08S01 | 1153  | (SQL state 08S01, error 1153), because a value or a statement is too large
          S0001 | 40501 | (SQL state S0001, error 40501), because the database is failing over, or has reached a limit
          21000 | 1222  | (SQL state 21000, error 1222)
          42P05 | 0     | (SQL state 42P05), because a pooler does not keep prepared statements
          40P01 | 0     | (SQL state 40P01), because other transactions have changed or locked the rows
          23514 | 0     | (SQL state 23514), because a constraint refuses the value
          """)
  void namesTheCodesOfAnyErrorAndTheCauseOfAKnownError(
      @Nullable String state, int code, String expected) {
    Exception failure =
        new IllegalStateException("canary", new SQLException("canary", state, code));

    assertThat(FailureCauses.reasonOf(failure))
        .isEqualTo("java.lang.IllegalStateException " + expected);
  }

  @Test
  void namesTheCodesOnceWhenOurOwnMessageHasThem() {
    String message = "The rows cannot be read (SQL state HY000, error 1030)";
    SQLException error = new SQLException("canary", "HY000", 1030);

    assertThat(FailureCauses.reasonOf(new LatchkeyException(message, "Retry.", error)))
        .isEqualTo(message);
  }
}
