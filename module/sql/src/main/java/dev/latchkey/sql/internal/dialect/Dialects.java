package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.StoredTables;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the dialect of a connection. */
public final class Dialects {

  private Dialects() {}

  public static Dialect of(Connection connection) throws SQLException {
    return switch (connection.getMetaData().getDatabaseProductName()) {
      case "PostgreSQL" -> new PostgresDialect(connection);
      case "MySQL", "MariaDB" -> new MySqlDialect(connection);
      case "H2" -> new H2Dialect(connection);
      case "Oracle" -> new OracleDialect(connection);
      case "Microsoft SQL Server" -> new SqlServerDialect(connection);
      default -> new Dialect(connection);
    };
  }

  /** Returns the list of all tables in a connection's database. */
  public static StoredTables tables(Connection connection) throws SQLException {
    return switch (of(connection)) {
      case PostgresDialect dialect -> new PostgresTables(dialect);
      case MySqlDialect dialect -> new MySqlTables(dialect);
      case Dialect dialect -> new StoredTables(dialect);
    };
  }

  /** Returns the writer of the statements that change the tables of a connection's database. */
  public static Ddl ddl(Connection connection) throws SQLException {
    return switch (connection.getMetaData().getDatabaseProductName()) {
      case "PostgreSQL" -> new PostgresDdl(connection);
      case "MySQL", "MariaDB" -> new MySqlDdl(connection);
      case "H2" -> new H2Ddl(connection);
      case "Oracle" -> new OracleDdl(connection);
      case "Microsoft SQL Server" -> new SqlServerDdl(connection);
      default -> new Ddl(connection);
    };
  }

  /**
   * How many characters the {@code varchar} columns of a table can have together.
   *
   * @param hibernateDialect names the database while a schema is generated, without a connection
   */
  public static long varcharsPerRow(Class<?> hibernateDialect) {
    return Stream.<Class<?>>iterate(hibernateDialect, Objects::nonNull, Class::getSuperclass)
            .anyMatch(type -> type.getName().equals("org.hibernate.dialect.MySQLDialect"))
        ? MySqlDialect.VARCHARS_PER_ROW
        : Long.MAX_VALUE;
  }
}
