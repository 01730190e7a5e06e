package dev.latchkey.jdbc.internal;

import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import javax.sql.DataSource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Databases with an empty table of keysets. */
final class Databases {

  private Databases() {}

  static DriverManagerDataSource h2() {
    return new DriverManagerDataSource("jdbc:h2:mem:keysets;DB_CLOSE_DELAY=-1", "sa", "");
  }

  static DriverManagerDataSource postgres() {
    return new DriverManagerDataSource(PostgresServer.shared().url(), "postgres", "");
  }

  static DriverManagerDataSource mariaDb() {
    return new DriverManagerDataSource(MariaDbServer.shared().url(), "root", "");
  }

  static KeysetStore store(DriverManagerDataSource dataSource) {
    return new JdbcKeysetStore(database(dataSource, "latchkey_keysets"));
  }

  static Database database(DataSource dataSource, String table) {
    Database database = new Database(null, table, DatabaseInitializationMode.ALWAYS);
    database.open(dataSource, null);
    return database;
  }
}
