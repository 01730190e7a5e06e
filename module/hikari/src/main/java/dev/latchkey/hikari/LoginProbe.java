package dev.latchkey.hikari;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.client.internal.PrivilegeWatch;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.secret.SecretValue;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs in outside of a pool, so that the secret learns whether the database still has its user. */
final class LoginProbe {

  private static final Logger logger = LoggerFactory.getLogger(LoginProbe.class);

  private final RotatingDataSource target;
  private final RotatingCredentials credentials;
  private final PrivilegeWatch privileges;
  private final AtomicBoolean running = new AtomicBoolean();

  LoginProbe(RotatingDataSource target, RotatingCredentials credentials, Clock clock) {
    this.target = target;
    this.credentials = credentials;
    this.privileges = new PrivilegeWatch(credentials.secret(), clock, this::start);
  }

  /** Starts the probe on a thread of its own, since a login may hang. */
  void start() {
    if (running.compareAndSet(false, true)) {
      DaemonThreads.named("latchkey-probe").newThread(this::run).start();
    }
  }

  private void run() {
    SecretValue value;
    long tables;
    try {
      value = credentials.secret().current();
      tables = credentials.login(this::logIn, RotatingDataSource::isRejection);
    } catch (SQLException | RuntimeException ex) {
      logger.debug("{}: a trial login failed: {}", credentials, ex.getClass().getName());
      return;
    } finally {
      running.set(false);
    }
    privileges.loggedIn(value, tables);
  }

  /** MariaDB may accept an expired password, and then reject each query. */
  private long logIn(UsernamePassword used) throws SQLException {
    try (Connection connection = target.connect(used);
        Statement statement = connection.createStatement()) {
      statement.execute("SELECT 1");
      return tables(statement);
    }
  }

  private static long tables(Statement statement) {
    try (ResultSet count = statement.executeQuery(PrivilegeWatch.COUNT_TABLES)) {
      return count.next() ? count.getLong(1) : PrivilegeWatch.UNKNOWN;
    } catch (SQLException ex) {
      return PrivilegeWatch.UNKNOWN;
    }
  }
}
