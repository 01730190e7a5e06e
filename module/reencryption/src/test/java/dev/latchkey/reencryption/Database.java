package dev.latchkey.reencryption;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The databases of the tests, each with one pool for the JVM. */
enum Database {
  POSTGRESQL,
  MARIADB,
  /** Without strict mode, and with the protocol for batches that counts no rows. */
  LENIENT_MARIADB,
  H2;

  private static final ConcurrentMap<Database, DataSource> POOLS = new ConcurrentHashMap<>();

  DataSource dataSource() {
    return POOLS.computeIfAbsent(this, Database::pool);
  }

  HikariDataSource pool() {
    HikariDataSource pool = new HikariDataSource();
    pool.setMinimumIdle(0);
    pool.setJdbcUrl(
        switch (this) {
          case POSTGRESQL -> PostgresServer.shared().url() + "?user=postgres";
          case MARIADB -> MariaDbServer.shared().url() + "?user=root";
          case LENIENT_MARIADB ->
              MariaDbServer.shared().url()
                  + "?user=root&useBulkStmts=true&jdbcCompliantTruncation=false"
                  + "&sessionVariables=sql_mode=NO_ENGINE_SUBSTITUTION";
          case H2 -> "jdbc:h2:mem:columns;DB_CLOSE_DELAY=-1";
        });
    return pool;
  }

  JdbcTemplate jdbc() {
    return new JdbcTemplate(dataSource());
  }

  void execute(String... statements) {
    for (String each : statements) {
      jdbc().execute(each);
    }
  }

  /** Creates the table {@code person} again. */
  void create(String columns) {
    execute("drop table if exists person cascade", "create table person " + columns);
  }

  String bytes() {
    return this == POSTGRESQL ? "bytea" : "varbinary(200)";
  }

  /** A type of text that ignores case, and where it can, accents and trailing spaces. */
  String lenientText() {
    if (this == POSTGRESQL) {
      execute(
          "create collation if not exists lenient (provider = icu, deterministic = false,"
              + " locale = '@colStrength=primary;colAlternate=shifted')");
      return "varchar(200) collate lenient";
    }
    return this == H2
        ? "varchar_ignorecase(200)"
        : "varchar(200) character set latin1 collate latin1_swedish_ci";
  }
}
