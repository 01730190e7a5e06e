package dev.latchkey.r2dbc;

import static io.r2dbc.spi.ConnectionFactoryOptions.DRIVER;
import static io.r2dbc.spi.ConnectionFactoryOptions.PASSWORD;
import static io.r2dbc.spi.ConnectionFactoryOptions.PROTOCOL;
import static io.r2dbc.spi.ConnectionFactoryOptions.USER;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.ConnectionFactoryProvider;
import io.r2dbc.spi.Option;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import reactor.core.publisher.Mono;

/** Records the logins of another driver, as in {@code r2dbc:recording:postgresql://}. */
public final class RecordingDriver implements ConnectionFactoryProvider {

  static final Option<Logins> LOGINS = Option.valueOf("logins");

  @Override
  public ConnectionFactory create(ConnectionFactoryOptions options) {
    Logins logins = (Logins) options.getRequiredValue(LOGINS);
    String pair = options.getValue(USER) + "/" + options.getValue(PASSWORD);
    ConnectionFactory driver =
        ConnectionFactories.get(
            ConnectionFactoryOptions.builder()
                .from(options, option -> !option.equals(PROTOCOL))
                .option(DRIVER, options.getRequiredValue(PROTOCOL).toString())
                .build());
    return new ConnectionFactory() {
      @Override
      public Mono<Connection> create() {
        return Mono.<Connection>from(driver.create()).doFirst(() -> logins.pairs().add(pair));
      }

      @Override
      public ConnectionFactoryMetadata getMetadata() {
        return driver.getMetadata();
      }
    };
  }

  @Override
  public boolean supports(ConnectionFactoryOptions options) {
    return getDriver().equals(options.getValue(DRIVER));
  }

  @Override
  public String getDriver() {
    return "recording";
  }

  /** Each attempt, as {@code username/password}. */
  record Logins(Queue<String> pairs) {

    Logins() {
      this(new ConcurrentLinkedQueue<>());
    }
  }
}
