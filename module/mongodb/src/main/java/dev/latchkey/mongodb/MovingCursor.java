package dev.latchkey.mongodb;

import com.mongodb.ServerAddress;
import com.mongodb.ServerCursor;
import com.mongodb.client.MongoCursor;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An endless cursor of the blocking driver that outlives rotations. When its client is closed or
 * its user is dropped, it continues on the newest client, after the last document that it has read.
 * One thread reads it, and any thread may close it.
 */
abstract class MovingCursor<T> implements MongoCursor<T> {

  private static final Logger logger = LoggerFactory.getLogger(MovingCursor.class);

  private Attempt attempt;
  private @Nullable T ahead;
  private volatile @Nullable MongoCursor<T> cursor;
  private volatile boolean closed;

  MovingCursor(Attempt attempt) {
    this.attempt = attempt;
  }

  /** Opens the driver's cursor after the last document that was read. */
  abstract MongoCursor<T> open(Attempt attempt);

  /** Notes the position after a read, which may have returned no document. */
  abstract void passed(MongoCursor<T> cursor, @Nullable T document);

  /** Returns whether {@link #open} would neither miss nor repeat a document. */
  abstract boolean hasPosition();

  /** Opens the cursor for the first time. */
  final MongoCursor<T> start() {
    return withCursor(opened -> this);
  }

  @Override
  public final @Nullable T tryNext() {
    T next = ahead == null ? read() : ahead;
    ahead = null;
    return next;
  }

  /** The driver's {@code hasNext} would not show how far an idle stream has advanced. */
  @Override
  public final boolean hasNext() {
    while (ahead == null) {
      ahead = read();
      if (ahead == null && getServerCursor() == null) {
        return false;
      }
    }
    return true;
  }

  @Override
  public final T next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return Objects.requireNonNull(tryNext());
  }

  final boolean isAhead() {
    return ahead != null;
  }

  private @Nullable T read() {
    return this.<@Nullable T>withCursor(
        opened -> {
          T document = opened.tryNext();
          passed(opened, document);
          return document;
        });
  }

  @Override
  public final int available() {
    MongoCursor<T> opened = cursor;
    return (ahead == null ? 0 : 1) + (opened == null ? 0 : opened.available());
  }

  @Override
  public final @Nullable ServerCursor getServerCursor() {
    return this.<@Nullable ServerCursor>withCursor(MongoCursor::getServerCursor);
  }

  @Override
  public final ServerAddress getServerAddress() {
    return withCursor(MongoCursor::getServerAddress);
  }

  private <R extends @Nullable Object> R withCursor(Function<MongoCursor<T>, R> action) {
    while (true) {
      try {
        return action.apply(opened());
      } catch (RuntimeException ex) {
        if (closed || !hasPosition()) {
          throw ex;
        }
        attempt = attempt.afterInterruption(ex).orElseThrow(() -> ex);
        discard();
      }
    }
  }

  private MongoCursor<T> opened() {
    if (cursor == null && !closed) {
      cursor = open(attempt);
    }
    MongoCursor<T> opened = cursor;
    if (closed || opened == null) {
      discard();
      throw new IllegalStateException("The cursor is closed");
    }
    return opened;
  }

  @Override
  public final void close() {
    closed = true;
    discard();
  }

  private void discard() {
    MongoCursor<T> opened = cursor;
    cursor = null;
    try {
      if (opened != null) {
        opened.close();
      }
    } catch (RuntimeException ex) {
      logger.debug("Could not close a MongoDB cursor: {}", ex.getClass().getName());
    }
  }
}
