package dev.latchkey.proof.model;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * The connections of one instance. It can hold a re-encryption between reading a batch and writing
 * it. Once it is cut, the database sees what it would see of a process that was killed: nothing.
 */
final class Wire extends AbstractDataSource {

  /** A job that waits before a statement. */
  record Held(Thread worker, String update) {}

  private final DataSource pool;
  private final AtomicInteger batchesUntilHold = new AtomicInteger();
  private final Semaphore released = new Semaphore(0);

  private volatile @Nullable Held held;
  private volatile boolean cut;
  private volatile boolean isDiskFull;
  private volatile boolean reachesKeysets = true;

  Wire(DataSource pool) {
    this.pool = pool;
  }

  /** Holds a job before it writes a batch; 1 is the next one. */
  void holdBefore(int batch) {
    batchesUntilHold.set(batch);
  }

  @Nullable Held held() {
    return held;
  }

  void release() {
    batchesUntilHold.set(0);
    if (held != null) {
      held = null;
      released.release();
    }
  }

  boolean reachesKeysets() {
    return reachesKeysets;
  }

  void reachKeysets(boolean reaches) {
    reachesKeysets = reaches;
  }

  /** Fails the updates of jobs. */
  void fillDisk(boolean isFull) {
    isDiskFull = isFull;
  }

  void cut() {
    cut = true;
    release();
  }

  @Override
  public Connection getConnection() throws SQLException {
    requireIntact();
    Connection connection = pool.getConnection();
    return isJob() || !reachesKeysets ? watched(connection) : connection;
  }

  private static boolean isJob() {
    return Thread.currentThread().getName().startsWith("latchkey-reencrypt");
  }

  private Connection watched(Connection connection) {
    AtomicBoolean hasLocks = new AtomicBoolean();
    return (Connection)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("prepareStatement")) {
                before((String) arguments[0], hasLocks);
              } else if (method.getName().matches("commit|rollback")) {
                hasLocks.set(false);
              }
              return AopUtils.invokeJoinpointUsingReflection(connection, method, arguments);
            });
  }

  /** A job that was held with locks would block the sequence that has to release it. */
  private void before(String statement, AtomicBoolean hasLocks) throws SQLException {
    if (!reachesKeysets && statement.contains("latchkey_keysets")) {
      throw new SQLException("The table of the keysets is not reachable", "08006");
    }
    if (isDiskFull && isJob() && statement.startsWith("update ")) {
      throw new SQLException("No space left on device", "53100");
    }
    if (isJob()
        && statement.startsWith("update ")
        && !hasLocks.getAndSet(true)
        && batchesUntilHold.decrementAndGet() == 0) {
      held = new Held(Thread.currentThread(), statement);
      released.acquireUninterruptibly();
    }
    requireIntact();
  }

  private void requireIntact() throws SQLException {
    if (cut) {
      throw new SQLException("The instance was killed", "08006");
    }
  }

  @Override
  public Connection getConnection(String username, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("The pool has one user");
  }
}
