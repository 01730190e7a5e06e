package dev.latchkey.datajdbc;

import dev.latchkey.fields.internal.write.ReadBack;
import java.util.IdentityHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps the {@link ReadBack} of a transaction until its commit. A listener is called after all
 * synchronizations, which may still read and write.
 */
final class PendingReadBacks implements TransactionExecutionListener {

  /**
   * The rows that one transaction has to read back. Spring suspends and discards a synchronization
   * with its transaction.
   */
  private static final class Pending implements TransactionSynchronization {
    private final IdentityHashMap<JdbcOperations, ReadBack> rows = new IdentityHashMap<>(2);
    private boolean isRead;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null
        && transaction.isNewTransaction()
        && TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new Pending());
    }
  }

  @Override
  public void beforeCommit(TransactionExecution transaction) {
    Pending pending = transaction.isNewTransaction() ? pending() : null;
    if (pending != null) {
      pending.isRead = true;
      pending.rows.forEach(PendingReadBacks::require);
    }
  }

  /**
   * Schedules rows to be read back before the commit, or reads them now if no commit is known to
   * follow.
   */
  static void add(JdbcOperations database, Consumer<ReadBack> written) {
    Pending pending = pending();
    if (pending != null) {
      written.accept(pending.rows.computeIfAbsent(database, key -> new ReadBack()));
      return;
    }
    ReadBack now = new ReadBack();
    written.accept(now);
    require(database, now);
  }

  private static @Nullable Pending pending() {
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      for (Object each : TransactionSynchronizationManager.getSynchronizations()) {
        if (each instanceof Pending pending && !pending.isRead) {
          return pending;
        }
      }
    }
    return null;
  }

  private static void require(JdbcOperations database, ReadBack rows) {
    ConnectionCallback<Boolean> read =
        connection -> {
          rows.require(connection);
          return true;
        };
    database.execute(read);
  }
}
