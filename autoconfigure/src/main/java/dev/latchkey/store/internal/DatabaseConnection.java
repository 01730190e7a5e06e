package dev.latchkey.store.internal;

import javax.sql.DataSource;

/** The connection of a store in the application's database, for a process without its beans. */
public interface DatabaseConnection {

  /**
   * Connects to the database of {@code spring.datasource}.
   *
   * @throws dev.latchkey.LatchkeyException if it is unavailable, or is not known to have the store
   */
  void connect(DataSource database);
}
