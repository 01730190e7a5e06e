package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Asks the database of a column for its name. An embedded database has none. */
record DatabaseName(DataSource dataSource) implements Supplier<Optional<String>> {

  private static final Pattern EMBEDDED =
      Pattern.compile("jdbc:(h2|hsqldb|derby|sqlite):(?!(tcp|ssl|hsqls?|https?):|//)");

  @Override
  public Optional<String> get() {
    try {
      return Route.to(dataSource)
          .read(
              connection ->
                  EMBEDDED.matcher(String.valueOf(connection.getMetaData().getURL())).lookingAt()
                      ? Optional.empty()
                      : Optional.ofNullable(Dialects.of(connection).databaseName()));
    } catch (SQLException ex) {
      throw new LatchkeyException(
          "the query for its name failed (SQL state %s)".formatted(ex.getSQLState()),
          "Try again when the database is available.",
          ex);
    }
  }
}
