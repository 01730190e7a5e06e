package dev.latchkey.r2dbc;

import dev.latchkey.client.ReplacingSecretClient;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.client.internal.OwnCredentials;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Lets a migration tool log in with the secret of R2DBC, if it has a JDBC URL and no user of its
 * own. Next to R2DBC, Spring Boot creates no data source that it could use.
 *
 * @param <T> type of the tool's connection details
 */
abstract class MigrationLogin<T> implements ReplacingSecretClient<T> {

  /** Matches a URL that has a user, or that names an embedded database. */
  private static final Pattern NEEDS_NO_SECRET =
      Pattern.compile("(?i)[?&;,(]user(name)?=|//[^/?;]*@|^jdbc:(h2|tc):");

  private final Class<T> type;
  private final String tool;
  private final Environment environment;

  /**
   * @param tool prefix of its properties
   */
  MigrationLogin(Class<T> type, String tool, Environment environment) {
    this.type = type;
    this.tool = tool;
    this.environment = environment;
  }

  /** Copies connection details with another login. */
  abstract T with(T details, UsernamePassword login);

  @Override
  public String prefix() {
    return "latchkey.r2dbc";
  }

  @Override
  public Class<T> type() {
    return type;
  }

  /** Accepts only the details that Spring Boot creates from its properties. */
  @Override
  public boolean accepts(T details) {
    String url = property("url");
    return details.getClass().getPackageName().equals(type.getPackageName())
        && url != null
        && !NEEDS_NO_SECRET.matcher(url).find()
        && property("user") == null
        && property("password") == null;
  }

  private @Nullable String property(String name) {
    return OwnCredentials.unlessReplaced(tool + "." + name, environment);
  }

  @Override
  public T replace(T details, String bean, RotatingCredentials credentials) {
    String username = OwnCredentials.unlessReplaced("spring.r2dbc.username", environment);
    return with(details, credentials.withDefaultUsername(username).current());
  }
}
