package dev.latchkey.hikari;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.client.internal.AuthenticationErrors;
import dev.latchkey.secret.internal.FallbackLogin;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens a pool's connections. If the database rejects the password, the pool sees no failure as
 * long as newer credentials work, or older ones on a replica that lags. Even its first failure
 * would prevent startup.
 */
final class RotatingDataSource implements DataSource {

  private final DataSource target;
  private final RotatingCredentials credentials;
  private final @Nullable SessionRole role;
  private volatile Runnable fellBack = () -> {};
  private final AtomicBoolean isFirstLogin = new AtomicBoolean(true);

  RotatingDataSource(
      DataSource target, RotatingCredentials credentials, @Nullable SessionRole role) {
    this.target = target;
    this.credentials = credentials;
    this.role = role;
  }

  /** Sets what runs when a connection was opened with replaced credentials. */
  void onFallback(Runnable listener) {
    fellBack = listener;
  }

  /** The first login waits for a leased user to reach a replica, since there is no older one. */
  @Override
  public Connection getConnection() throws SQLException {
    boolean waits = isFirstLogin.getAndSet(false) && credentials.secret() instanceof FallbackLogin;
    long begun = System.nanoTime();
    while (true) {
      try {
        return logIn(); // a rejection waits for the next read of the secret
      } catch (SQLException ex) {
        if (!waits
            || !AuthenticationErrors.rejectsLogin(ex)
            || credentials.secret().current().lease().isEmpty()
            || Thread.currentThread().isInterrupted()
            || System.nanoTime() - begun > FallbackLogin.REPLICATION_TIME.toNanos()) {
          throw ex;
        }
      }
    }
  }

  private Connection logIn() throws SQLException {
    while (true) {
      UsernamePassword fallback = credentials.fallback().orElse(null);
      Opened opened = fallback == null ? null : tryToOpen(credentials.current());
      if (opened == null) {
        Opened older = fallback == null ? null : tryToOpen(fallback);
        if (older != null) {
          fellBack.run();
          return older.connection;
        }
        opened = credentials.login(this::open, RotatingDataSource::isRejection);
      }
      if (opened.isCurrent(credentials)) {
        return opened.connection;
      }
      opened.connection.close(); // rotated meanwhile, and the pool does not know the connection yet
    }
  }

  /** Tries the current credentials. Any other failure, such as too many connections, is false. */
  boolean rejectsCurrent() {
    try {
      Opened opened = tryToOpen(credentials.current());
      if (opened != null) {
        opened.connection.close();
      }
      return opened == null;
    } catch (SQLException | RuntimeException ex) {
      return false;
    }
  }

  /** Returns null for a rejection, and does not report it, which would ask for a newer user. */
  private @Nullable Opened tryToOpen(UsernamePassword used) throws SQLException {
    try {
      Opened opened = open(used);
      credentials.accept(used);
      return opened;
    } catch (SQLException | RuntimeException ex) {
      if (isRejection(ex)) {
        return null;
      }
      throw ex;
    }
  }

  /** A user that may not enter the database, or take the role, is as useless as a dropped one. */
  static boolean isRejection(Exception failure) {
    return failure instanceof SQLException sql
        ? AuthenticationErrors.mayEndSession(sql)
        : SessionRole.isRefusal(failure);
  }

  /** One login, which takes the role and is not repeated. */
  Connection connect(UsernamePassword used) throws SQLException {
    return inRole(target.getConnection(used.username(), used.password()));
  }

  private Connection inRole(Connection connection) throws SQLException {
    try {
      if (role != null) {
        role.takeIn(connection);
      }
      return connection;
    } catch (SQLException | RuntimeException ex) {
      connection.close();
      throw ex;
    }
  }

  private Opened open(UsernamePassword used) throws SQLException {
    return new Opened(connect(used), used);
  }

  /** HikariCP passes the credentials that its provider gave a moment ago; they may have rotated. */
  @Override
  public Connection getConnection(String username, String password) throws SQLException {
    return getConnection();
  }

  @Override
  public PrintWriter getLogWriter() throws SQLException {
    return target.getLogWriter();
  }

  @Override
  public void setLogWriter(PrintWriter out) throws SQLException {
    target.setLogWriter(out);
  }

  @Override
  public void setLoginTimeout(int seconds) throws SQLException {
    target.setLoginTimeout(seconds);
  }

  @Override
  public int getLoginTimeout() throws SQLException {
    return target.getLoginTimeout();
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    return target.getParentLogger();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    return type.isInstance(target) ? type.cast(target) : target.unwrap(type);
  }

  @Override
  public boolean isWrapperFor(Class<?> type) throws SQLException {
    return type.isInstance(target) || target.isWrapperFor(type);
  }

  private record Opened(Connection connection, UsernamePassword used) {

    boolean isCurrent(RotatingCredentials credentials) throws SQLException {
      try {
        return used.equals(credentials.current());
      } catch (RuntimeException ex) {
        connection.close();
        throw ex;
      }
    }
  }
}
