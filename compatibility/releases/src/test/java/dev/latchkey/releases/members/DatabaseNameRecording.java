package dev.latchkey.releases.members;

import dev.latchkey.actuate.RotationEndpoint;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stores the name of a database next to keysets in Vault, and saves the ID of its server. */
public final class DatabaseNameRecording {

  private DatabaseNameRecording() {}

  /** Takes a step, which it ignores, the directory of the recording, and the store's properties. */
  public static void main(String[] arguments) throws IOException {
    try (EmbeddedPostgres server = EmbeddedPostgres.start();
        ConfigurableApplicationContext application =
            countOn(server.getJdbcUrl("postgres", "postgres"), arguments)) {
      Files.write(
          Path.of(arguments[1], "server.txt"),
          application
              .getBean(JdbcTemplate.class)
              .queryForList("select system_identifier from pg_control_system()", String.class));
    }
  }

  /** Starts the application on an empty database, and counts its rows. */
  public static ConfigurableApplicationContext countOn(String url, String... arguments) {
    ConfigurableApplicationContext application =
        MemberApplication.start(
            Map.of("spring.jpa.hibernate.ddl-auto", "create", "spring.datasource.url", url),
            arguments);
    application.getBean(RotationEndpoint.class).perform("emails", "count", null, null);
    return application;
  }
}
