package dev.latchkey.r2dbc;

import static io.r2dbc.spi.ConnectionFactoryOptions.DRIVER;
import static io.r2dbc.spi.ConnectionFactoryOptions.PASSWORD;
import static io.r2dbc.spi.ConnectionFactoryOptions.PROTOCOL;
import static io.r2dbc.spi.ConnectionFactoryOptions.USER;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.SecretClient;
import dev.latchkey.client.internal.OwnCredentials;
import dev.latchkey.client.login.internal.BootLogin;
import dev.latchkey.property.internal.EffectiveProperty;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcConnectionDetails;
import org.springframework.core.env.Environment;

/**
 * Captures the options from which Spring Boot builds its connection factory. Drivers require
 * credentials for that, and get placeholders: {@link R2dbcSecretClient} replaces the factory before
 * it opens a connection.
 */
final class BootOptions implements BootLogin, SecretClient<ConnectionFactoryOptions.Builder> {

  /** Name of Spring Boot's connection factory. */
  static final String BEAN = "connectionFactory";

  private static final String CLIENT = "the connection factory";
  private static final String URL = "spring.r2dbc.url";
  private static final String PLACEHOLDER = "latchkey-placeholder";
  private static final Pattern IN_QUERY = Pattern.compile("(?i)[?&](user|password)=");

  private final Environment environment;
  private volatile ConnectionFactoryOptions.@Nullable Builder captured;

  BootOptions(Environment environment) {
    this.environment = environment;
  }

  @Override
  public String bootPrefix() {
    return "spring.r2dbc";
  }

  @Override
  public String prefix() {
    return "latchkey.r2dbc";
  }

  @Override
  public Class<ConnectionFactoryOptions.Builder> type() {
    return ConnectionFactoryOptions.Builder.class;
  }

  @Override
  public Class<?> beanType() {
    return ConnectionFactory.class;
  }

  @Override
  public String connectionDetails() {
    return "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration$PropertiesR2dbcConnectionDetails";
  }

  @Override
  public String remedy() {
    return "Let Spring Boot create the bean. To keep yours, build it from a"
        + " RotatingConnectionFactory and a RotatingConnectionPool, and remove"
        + " latchkey.r2dbc.secret.";
  }

  /** An embedded database needs no secret. */
  @Override
  public boolean accepts(ConnectionFactoryOptions.Builder builder) {
    ConnectionFactoryOptions options = builder.build();
    return !(options.getValue(DRIVER) + ":" + options.getValue(PROTOCOL)).endsWith("h2:mem");
  }

  /** R2DBC's parser would refuse such a URL before any customizer runs, and print the password. */
  void requireNoCredentialsInQuery(R2dbcConnectionDetails details) {
    if (details.getClass().getName().equals(connectionDetails())
        && IN_QUERY.matcher(environment.getProperty(URL, "")).find()) {
      throw new LatchkeyException(
          "latchkey.r2dbc.secret=%s: the URL of %s holds credentials"
              .formatted(
                  environment.getProperty("latchkey.r2dbc.secret"),
                  EffectiveProperty.withOrigin(CLIENT + " from " + URL, URL, environment)),
          "Remove them from the URL.");
    }
  }

  @Override
  public void connect(
      ConnectionFactoryOptions.Builder builder, String bean, RotatingCredentials credentials) {
    String url = environment.getProperty(URL);
    if (url != null
        && Stream.of(USER, PASSWORD).anyMatch(ConnectionFactoryOptions.parse(url)::hasOption)) {
      throw OwnCredentials.inUrl(credentials, CLIENT, environment, URL);
    }
    ConnectionFactoryOptions options = builder.build();
    if (!options.hasOption(USER)) {
      builder.option(USER, PLACEHOLDER);
    }
    if (!options.hasOption(PASSWORD)) {
      builder.option(PASSWORD, PLACEHOLDER);
    }
    captured = builder;
  }

  /**
   * Whether Spring Boot's options were captured; false if connection details win, or if the
   * application has a factory of its own.
   */
  boolean isCaptured() {
    return captured != null;
  }

  /**
   * The options after all customizers, without the placeholders.
   *
   * @throws LatchkeyException if they hold a password
   */
  ConnectionFactoryOptions options(RotatingCredentials credentials) {
    ConnectionFactoryOptions options = Objects.requireNonNull(captured).build();
    if (!PLACEHOLDER.equals(options.getValue(PASSWORD))) {
      throw OwnCredentials.password(credentials, CLIENT, environment);
    }
    return ConnectionFactoryOptions.builder()
        .from(options, option -> !PLACEHOLDER.equals(options.getValue(option)))
        .build();
  }
}
