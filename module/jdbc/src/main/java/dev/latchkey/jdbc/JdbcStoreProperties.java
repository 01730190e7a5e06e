package dev.latchkey.jdbc;

import dev.latchkey.LatchkeyException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * Keysets in the application's own database.
 *
 * @param datasource Name of the 'DataSource' bean whose database stores the keysets. By default the
 *     one annotated with '@LatchkeyDataSource', else the primary one.
 * @param table Name of the table, which may include its schema.
 * @param initializeSchema When to create the table if it does not exist. With 'embedded', it is
 *     created only in an embedded database, such as H2 in memory.
 */
@ConfigurationProperties(JdbcStoreProperties.PREFIX)
record JdbcStoreProperties(
    @Nullable String datasource,
    @DefaultValue("latchkey_keysets") String table,
    @DefaultValue("embedded") DatabaseInitializationMode initializeSchema) {

  static final String PREFIX = "latchkey.store.jdbc";

  private static final Pattern TABLE =
      Pattern.compile("([A-Za-z_][A-Za-z0-9_]*\\.)?[A-Za-z_][A-Za-z0-9_]*");

  JdbcStoreProperties {
    if (!TABLE.matcher(table).matches()) {
      throw new LatchkeyException(
          "Invalid latchkey.store.jdbc.table '%s': not the name of a table".formatted(table),
          "Use letters, digits and '_', with the schema before a dot if needed, such as"
              + " security.latchkey_keysets.");
    }
  }
}
