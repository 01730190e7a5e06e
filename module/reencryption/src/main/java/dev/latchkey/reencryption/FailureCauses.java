package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.internal.AuthenticationErrors;
import dev.latchkey.sql.internal.dialect.RowErrors;
import dev.latchkey.store.internal.SqlError;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says why a run has failed, since the messages of drivers can contain values. The words decide
 * nothing: every failed run is tried again.
 */
final class FailureCauses {

  private static final int DEEPEST_CAUSE = 20;

  private record Cause(Predicate<SQLException> test, String words) {}

  private static final List<Cause> CAUSES =
      List.of(
          new Cause(
              codes("53100/.*|HY000/(1021|1114)|S..../(1101|1105|9002)|null/13"),
              "the database's disk is full"),
          new Cause(codes("(53200|HY001)/.*"), "the database is out of memory"),
          new Cause(codes("53300/.*|08004/1040"), "the database has too many connections"),
          new Cause(codes("null/8").or(SqlError.READ_ONLY::matches), "the database is read-only"),
          new Cause(AuthenticationErrors::rejectsLogin, "the database has rejected the login"),
          new Cause(
              codes("S..../230")
                  .or(SqlError.DENIED::matches)
                  .or(AuthenticationErrors::lacksPrivilege),
              "the database user lacks a privilege"),
          new Cause(
              codes("(42703|42S22)/.*|S..../207")
                  .or(SqlError.NO_TABLE::matches)
                  .or(SqlError.NO_SCHEMA::matches),
              "a table or a column is missing"),
          new Cause(SqlError.TOO_LARGE::matches, "a value or a statement is too large"),
          new Cause(codes("(08...|57P0.)/.*"), "the connection to the database has failed"),
          new Cause(
              codes("HYT00/.*").or(RowErrors::isTimeout), "a statement timed out or was canceled"),
          new Cause(codes("(58030|90028|90031)/.*"), "the database cannot read or write its files"),
          new Cause(
              codes("S..../.*").and(SqlError.TRANSIENT_IN_SQL_SERVER::matches),
              "the database is failing over, or has reached a limit"),
          new Cause(
              codes(".*/0").and(SqlError.OTHER_SESSION::matches),
              "a pooler does not keep prepared statements"),
          new Cause(
              error -> RowErrors.isConflict(String.valueOf(error.getSQLState())),
              "other transactions have changed or locked the rows"));

  private FailureCauses() {}

  /**
   * Matches {@code STATE/CODE}. MySQL, MariaDB and SQL Server use general SQL states, and SQLite
   * has none.
   */
  private static Predicate<SQLException> codes(String pattern) {
    return error -> (error.getSQLState() + "/" + error.getErrorCode()).matches(pattern);
  }

  /** The failure with its codes and its cause. Only our own messages are known to have no value. */
  static String reasonOf(Throwable failure) {
    String reason =
        failure instanceof LatchkeyException
            ? String.valueOf(failure.getMessage())
            : failure.getClass().getName();
    return reason
        + errorsIn(failure)
            .filter(error -> error.getSQLState() != null || error.getErrorCode() != 0)
            .map(RowErrors::codesOf)
            .findFirst()
            .filter(codes -> !reason.contains(codes))
            .map(" (%s)"::formatted)
            .orElse("")
        + of(failure).map(", because "::concat).orElse("");
  }

  /** The cause as a clause; empty unless the failure has a well-known error of a database. */
  static Optional<String> of(Throwable failure) {
    return errorsIn(failure).flatMap(FailureCauses::wordsFor).findFirst();
  }

  private static Stream<SQLException> errorsIn(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(DEEPEST_CAUSE)
        .filter(SQLException.class::isInstance)
        .map(SQLException.class::cast);
  }

  private static Stream<String> wordsFor(SQLException error) {
    if (error instanceof SQLTransientConnectionException && error.getSQLState() == null) {
      return Stream.of("the pool has no free connection");
    }
    return Stream.concat(
        CAUSES.stream().filter(it -> it.test().test(error)).map(Cause::words),
        Stream.ofNullable(RowErrors.reason(String.valueOf(error.getSQLState()))));
  }
}
