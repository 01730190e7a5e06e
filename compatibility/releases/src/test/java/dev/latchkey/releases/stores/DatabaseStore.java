package dev.latchkey.releases.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;

/** An H2 database with the table of keysets and those of the application, and a key in a file. */
record DatabaseStore(Path work) implements Store {

  private static final String KEY = "kms.key";

  @Override
  public Map<String, String> properties() {
    return with(
        Map.of(
            "latchkey.kms.type", "file", "latchkey.store.file.key", work.resolve(KEY).toString()));
  }

  /** The properties of the database, and those of a KMS. */
  Map<String, String> with(Map<String, String> kms) {
    Map<String, String> properties = new HashMap<>(kms);
    properties.put("spring.datasource.url", url());
    properties.put("latchkey.store.type", "jdbc");
    properties.put("latchkey.store.jdbc.initialize-schema", "always");
    return properties;
  }

  private String url() {
    return "jdbc:h2:file:" + work.resolve("database");
  }

  @Override
  public void save(Path recording) throws IOException, SQLException {
    execute("script nopasswords nosettings to '%s' charset 'UTF-8'", recording);
    if (Files.exists(work.resolve(KEY))) {
      Files.copy(work.resolve(KEY), recording.resolve(KEY));
    }
  }

  @Override
  public void load(Path recording) throws IOException, SQLException {
    execute("runscript from '%s' charset 'UTF-8'", recording);
    if (Files.exists(recording.resolve(KEY))) {
      PrivateFiles.copy(recording.resolve(KEY), work.resolve(KEY));
    }
  }

  private void execute(String command, Path recording) throws SQLException {
    String script = recording.resolve("database.sql").toAbsolutePath().toString();
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      statement.execute(command.formatted(script.replace("'", "''")));
    }
  }
}
