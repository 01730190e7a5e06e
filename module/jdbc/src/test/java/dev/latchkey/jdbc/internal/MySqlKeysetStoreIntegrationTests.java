package dev.latchkey.jdbc.internal;

import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.test.internal.database.MySqlServer;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Needs micromamba, and runs with the profile {@code mysql}. */
@Tag("mysql")
class MySqlKeysetStoreIntegrationTests extends JdbcContracts {

  private static final KeysetStore STORE = Databases.store(mySql());

  private static DriverManagerDataSource mySql() {
    return new DriverManagerDataSource(MySqlServer.shared().url(), "root", "");
  }

  @Override
  KeysetStore store() {
    return STORE;
  }

  @Override
  DriverManagerDataSource dataSource() {
    return mySql();
  }
}
