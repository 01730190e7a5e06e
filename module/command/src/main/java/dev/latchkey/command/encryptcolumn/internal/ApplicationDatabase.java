package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** Connects to the database that {@code spring.datasource} configures. */
public record ApplicationDatabase(Project project, Console console) {

  /**
   * Returns the data source, which is not connected yet.
   *
   * @param username replaces that of the application, and is prompted for its password
   */
  public DataSource open(Environment environment, @Nullable String username) {
    String url = environment.getProperty("spring.datasource.url");
    String user =
        username != null ? username : environment.getProperty("spring.datasource.username");
    if (url == null || user == null) {
      throw new LatchkeyException(
          "spring.datasource.url or spring.datasource.username is not set",
          "Name the profile that has them with --profiles, or set them, or pass --username for a"
              + " user that may change the tables.");
    }
    BiFunction<String, String, DataSource> login = loginTo(url);
    String password =
        username != null
            ? console.prompt("password of " + username)
            : environment.getProperty("spring.datasource.password", "");
    if (Stream.of(url, user, password).anyMatch(project::revealsToken)) {
      throw new LatchkeyException(
          "spring.datasource refers to your Vault token",
          "Remove it there. The command sends your token to Vault only.");
    }
    return login.apply(user, password);
  }

  /**
   * Finds the driver for a URL. A data source would quote the URL in its error, including a
   * password.
   */
  private static BiFunction<String, String, DataSource> loginTo(String url) {
    try {
      Driver driver = DriverManager.getDriver(url);
      return (user, password) -> new SimpleDriverDataSource(driver, url, user, password);
    } catch (SQLException ex) {
      Optional<MySqlUrl> translated = MySqlUrl.of(url);
      if (translated.isPresent()) {
        return translated.get()::dataSource;
      }
      throw new LatchkeyException(
          "No suitable driver for spring.datasource.url: the command has only the drivers"
              + " for PostgreSQL and MariaDB",
          url.startsWith("jdbc:mysql:")
              ? "This URL has options that only MySQL's driver understands. Set the variable"
                  + " SPRING_DATASOURCE_URL to a jdbc:mariadb: URL with that driver's options for TLS."
              : "Let the application encrypt the rows: run the jar with --latchkey.action=reencrypt. For the statements of a table, start it with logging.level.dev.latchkey.tables=debug.");
    }
  }
}
