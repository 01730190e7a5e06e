package dev.latchkey.jdbc.internal;

import dev.latchkey.internal.TimedCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** Takes connections with a timeout of its own: pools wait for as long as their callers allow. */
final class BoundedConnections implements AutoCloseable {

  /** Bounds how long callers who hold every connection can delay a refresh. */
  private static final int CONNECTION_SECONDS = 2;

  private final TimedCalls calls = TimedCalls.unlimited("latchkey-jdbc");

  Connection take(DataSource dataSource) throws SQLException {
    CompletableFuture<Connection> result = new CompletableFuture<>();
    try {
      return calls.within(
          Duration.ofSeconds(CONNECTION_SECONDS),
          () -> {
            Connection connection = dataSource.getConnection();
            if (!result.complete(connection)) {
              connection.close();
            }
            return connection;
          });
    } catch (ExecutionException ex) {
      throw ex.getCause() instanceof SQLException cause ? cause : new SQLException(ex.getCause());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return abandoned(result, "interrupted");
    } catch (TimeoutException ex) {
      return abandoned(
          result,
          "the DataSource has no free connection within %s s".formatted(CONNECTION_SECONDS));
    }
  }

  /** The connection may have arrived in the meantime. */
  private static Connection abandoned(CompletableFuture<Connection> result, String why)
      throws SQLException {
    if (result.completeExceptionally(new TimeoutException())) {

      throw new SQLTransientConnectionException(why);
    }
    return result.join();
  }

  @Override
  public void close() {
    calls.close();
  }
}
