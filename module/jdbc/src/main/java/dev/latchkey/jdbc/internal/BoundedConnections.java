package dev.latchkey.jdbc.internal;

import dev.latchkey.internal.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/** Takes connections with a timeout of its own: pools wait for as long as their callers allow. */
final class BoundedConnections implements AutoCloseable {

  /** Bounds how long callers who hold every connection can delay a refresh. */
  private static final int CONNECTION_SECONDS = 2;

  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("latchkey-jdbc"));

  Connection take(DataSource dataSource) throws SQLException {
    CompletableFuture<Connection> result = new CompletableFuture<>();
    Future<?> attempt =
        threads.submit(
            () -> {
              try {
                Connection connection = dataSource.getConnection();
                if (!result.complete(connection)) {
                  connection.close();
                }
              } catch (SQLException | RuntimeException ex) {
                result.completeExceptionally(ex);
              }
              return null;
            });
    try {
      return result.get(CONNECTION_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException ex) {
      throw ex.getCause() instanceof SQLException cause ? cause : new SQLException(ex.getCause());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return abandoned(result, attempt, "interrupted");
    } catch (TimeoutException ex) {
      return abandoned(
          result,
          attempt,
          "the DataSource has no free connection within %s s".formatted(CONNECTION_SECONDS));
    }
  }

  /** The connection may have arrived in the meantime. */
  private static Connection abandoned(
      CompletableFuture<Connection> result, Future<?> attempt, String why) throws SQLException {
    if (result.completeExceptionally(new TimeoutException())) {
      attempt.cancel(true);
      throw new SQLTransientConnectionException(why);
    }
    return result.join();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
