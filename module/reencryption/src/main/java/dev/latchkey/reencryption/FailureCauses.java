package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says in words why a database has failed, since the messages of drivers can contain values. */
final class FailureCauses {

  private static final int DEEPEST_CAUSE = 20;

  /**
   * A cause, with a pattern for {@code STATE/CODE}. MySQL, MariaDB and SQL Server use general SQL
   * states, and SQLite has none.
   */
  private record Cause(String pattern, String words) {}

  private static final List<Cause> CAUSES =
      List.of(
          new Cause(
              "53100/.*|HY000/(1021|1114)|S..../(1101|1105|9002)|null/13",
              "the database's disk is full"),
          new Cause("(53200|HY001)/.*", "the database is out of memory"),
          new Cause("53300/.*|08004/1040", "the database has too many connections"),
          new Cause("(25006|90097)/.*|HY000/1290|S..../3906|null/8", "the database is read-only"),
          new Cause(
              "(42501|90096)/.*|42000/114[23]|S..../(229|230)",
              "the database user lacks a privilege"),
          new Cause("28.../.*", "the database has rejected the login"),
          new Cause(
              "(42P01|42703|42S0[234]|42S22)/.*|S..../20[78]", "a table or a column is missing"),
          new Cause("(08...|57P0.)/.*", "the connection to the database has failed"),
          new Cause(
              "(57014|70100|HY008|HYT00)/.*|HY000/3024", "a statement timed out or was canceled"),
          new Cause("(58030|90028|90031)/.*", "the database cannot read or write its files"));

  private FailureCauses() {}

  /** Why a run has failed. Only our own messages are known to contain no value. */
  static String reasonOf(Throwable failure) {
    return (failure instanceof LatchkeyException
            ? failure.getMessage()
            : failure.getClass().getName())
        + of(failure).map(", because "::concat).orElse("");
  }

  /** The cause as a clause; empty unless the failure has a well-known error of a database. */
  static Optional<String> of(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(DEEPEST_CAUSE)
        .flatMap(each -> each instanceof SQLException error ? wordsFor(error) : Stream.empty())
        .findFirst();
  }

  private static Stream<String> wordsFor(SQLException error) {
    if (error instanceof SQLTransientConnectionException && error.getSQLState() == null) {
      return Stream.of("the pool has no free connection");
    }
    String code = error.getSQLState() + "/" + error.getErrorCode();
    return CAUSES.stream().filter(it -> code.matches(it.pattern())).map(Cause::words);
  }
}
