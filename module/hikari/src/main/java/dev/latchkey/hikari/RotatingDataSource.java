package dev.latchkey.hikari;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.UsernamePassword;
import dev.latchkey.client.internal.AuthenticationErrors;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Opens a pool's connections. If the database rejects the password, the pool sees no failure as
 * long as newer credentials work. Even its first failure would prevent startup.
 */
final class RotatingDataSource implements DataSource {

  private final DataSource target;
  private final RotatingCredentials credentials;
  private final @Nullable SessionRole role;

  RotatingDataSource(
      DataSource target, RotatingCredentials credentials, @Nullable SessionRole role) {
    this.target = target;
    this.credentials = credentials;
    this.role = role;
  }

  @Override
  public Connection getConnection() throws SQLException {
    while (true) {
      Opened opened = credentials.login(this::open, RotatingDataSource::isRejection);
      if (opened.isCurrent(credentials)) {
        return opened.connection;
      }
      opened.connection.close(); // rotated meanwhile, and the pool does not know the connection yet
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
