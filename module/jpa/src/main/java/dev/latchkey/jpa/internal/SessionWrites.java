package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.write.ReadBack;
import dev.latchkey.fields.internal.write.Writer;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.hibernate.JDBCException;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.engine.spi.TransactionCompletionCallbacks.BeforeCompletionCallback;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** What the writes of a session share: the schema of a flush, the read-back of a transaction. */
final class SessionWrites {

  /** The state of each session that needs a schema or a read-back. */
  private final Map<SharedSessionContractImplementor, State> sessions =
      Collections.synchronizedMap(new WeakHashMap<>());

  /**
   * Returns the writer for a row that is about to be written. Between flushes, the schema may
   * change at any time.
   */
  Writer before(SharedSessionContractImplementor session) {
    return new Writer(
        Sessions.connection(session),
        session.getTenantIdentifier(),
        SingletonSupplier.of(
            () -> {
              Writer.Schema schema = state(session).schema;
              if (!session.getPersistenceContextInternal().isFlushing()) {
                schema.forget();
              }
              return schema;
            }));
  }

  /** Returns the writer for a row that was just written. */
  Writer after(SharedSessionContractImplementor session) {
    return new Writer(
        Sessions.connection(session), session.getTenantIdentifier(), () -> state(session).schema);
  }

  /**
   * Schedules rows to be read back before the commit, or reads them now outside of a transaction.
   */
  void readBack(SharedSessionContractImplementor session, Consumer<ReadBack> rows) {
    if (!session.isTransactionInProgress()) {
      ReadBack now = new ReadBack();
      rows.accept(now);
      require(now, session);
      return;
    }
    State state = state(session);
    if (state.pending == null) {
      state.pending = new ReadBack();
      session
          .getTransactionCompletionCallbacks()
          .registerCallback((BeforeCompletionCallback) state::beforeCommit);
    }
    rows.accept(state.pending);
  }

  private static void require(ReadBack rows, SharedSessionContractImplementor session) {
    session.getJdbcCoordinator().executeBatch();
    try {
      rows.require(Sessions.connection(session));
    } catch (SQLException ex) {
      throw failed(
          "Cannot read back encrypted columns. Grant SELECT, or set latchkey.fields.read-back=false",
          ex,
          session);
    }
  }

  static JDBCException failed(
      String message, SQLException failure, SharedSessionContractImplementor session) {
    return session.getJdbcServices().getSqlExceptionHelper().convert(failure, message);
  }

  private State state(SharedSessionContractImplementor session) {
    return sessions.computeIfAbsent(
        session,
        key -> {
          State state = new State();
          key.getEventListenerManager().addListener(state);
          return state;
        });
  }

  @SuppressWarnings("serial") // Hibernate does not serialize listeners
  private static final class State implements SessionEventListener {

    private final Writer.Schema schema = new Writer.Schema();
    private @Nullable ReadBack pending;

    /**
     * Reads the written rows back. What another callback writes afterwards gets a read-back of its
     * own.
     */
    void beforeCommit(SharedSessionContractImplementor session) {
      ReadBack rows = pending;
      pending = null;
      if (rows != null) {
        require(rows, session);
      }
    }

    @Override
    public void flushStart() {
      schema.forget();
    }

    @Override
    public void partialFlushStart() {
      schema.forget();
    }

    @Override
    public void transactionCompletion(boolean successful) {
      end();
    }

    @Override
    public void end() {
      schema.forget();
      pending = null;
    }
  }
}
