package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.encryptcolumn.internal.ApplicationDatabase;
import dev.latchkey.command.internal.ApplicationKeysets;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Backend;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Connects a store to the database of its keysets, if it has one, with the application's
 * credentials. Generates no secret, and revokes leased credentials when it is closed.
 */
final class KeysetLogin implements AutoCloseable {

  private final Project project;
  private final Console console;
  private final Function<String, SecretSource> sources;
  private final List<Runnable> revocations = new CopyOnWriteArrayList<>();
  private volatile boolean hasFailed;

  KeysetLogin(Project project, Console console, Function<String, SecretSource> sources) {
    this.project = project;
    this.console = console;
    this.sources = sources;
  }

  /** Fails as {@link ApplicationKeysets#connect} does. */
  void connect(Backend store) {
    ConfigurableEnvironment environment = project.environment();
    String ifUnset = "Set it as in the application's deployment.";
    new ApplicationKeysets(environment)
        .connect(store, () -> database(withSecrets(environment), null, ifUnset));
  }

  /**
   * Connects only to read documents, which needs no KMS.
   *
   * @param username replaces that of the application, and is prompted for its password
   */
  void connectToRead(Backend store, @Nullable String username) {
    ConfigurableEnvironment environment = project.environment();
    String ifUnset =
        "Set it. If it is part of the login, you can instead pass --username for a user that may read the table of the keysets.";
    new ApplicationKeysets(environment)
        .connectToRead(store, () -> database(withSecrets(environment), username, ifUnset));
  }

  /** Whether the database has refused the login, or did not answer. */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Lets an environment resolve its references, and returns it. */
  ConfigurableEnvironment withSecrets(ConfigurableEnvironment environment) {
    new PropertyLookups(environment, sources.andThen(this::readOnly)).answerIn(environment);
    return environment;
  }

  private DataSource database(
      ConfigurableEnvironment environment, @Nullable String username, String ifUnset) {
    try {
      return watched(new ApplicationDatabase(project, console).open(environment, username));
    } catch (PlaceholderResolutionException ex) {
      throw new LatchkeyException(
          "spring.datasource refers to ${%s}, which is not set".formatted(ex.getPlaceholder()),
          ifUnset);
    }
  }

  private DataSource watched(DataSource database) {
    return new DelegatingDataSource(database) {
      @Override
      public Connection getConnection() throws SQLException {
        try {
          return super.getConnection();
        } catch (SQLException ex) {
          hasFailed = true;
          throw ex;
        }
      }
    };
  }

  private SecretSource readOnly(SecretSource source) {
    return new SecretSource() {
      @Override
      public Optional<SecretValue> read(String path, @Nullable String version) {
        Optional<SecretValue> found = source.read(path, version);
        found.flatMap(SecretValue::lease).ifPresent(it -> revocations.add(() -> source.revoke(it)));
        return found;
      }

      @Override
      public Optional<String> howToGenerate(String path, String field) {
        return source
            .howToGenerate(path, field)
            .or(() -> Optional.of("Start the application once."));
      }

      @Override
      public String description() {
        return source.description();
      }
    };
  }

  @Override
  public void close() {
    revocations.forEach(Runnable::run);
  }
}
