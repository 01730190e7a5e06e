package dev.latchkey.hikari;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.internal.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs in outside of a pool, so that the secret learns whether the database still has its user. */
final class LoginProbe {

  private static final Logger logger = LoggerFactory.getLogger(LoginProbe.class);

  private final RotatingDataSource target;
  private final RotatingCredentials credentials;
  private final AtomicBoolean running = new AtomicBoolean();

  LoginProbe(RotatingDataSource target, RotatingCredentials credentials) {
    this.target = target;
    this.credentials = credentials;
  }

  /** On a thread of its own, since a login may hang. */
  void start() {
    if (running.compareAndSet(false, true)) {
      DaemonThreads.named("latchkey-probe").newThread(this::run).start();
    }
  }

  private void run() {
    try {
      credentials.login(this::logIn, RotatingDataSource::isRejection);
    } catch (SQLException | RuntimeException ex) {
      logger.debug("{}: a trial login failed: {}", credentials, ex.getClass().getName());
    } finally {
      running.set(false);
    }
  }

  /** MariaDB may accept an expired password, and then reject each query. */
  private boolean logIn(UsernamePassword used) throws SQLException {
    try (Connection connection = target.connect(used);
        Statement statement = connection.createStatement()) {
      return statement.execute("SELECT 1");
    }
  }
}
