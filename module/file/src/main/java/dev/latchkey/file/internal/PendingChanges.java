package dev.latchkey.file.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes changes that are requested at the same time with one write of the file. Each caller
 * returns only when its change is on disk.
 */
final class PendingChanges {

  /** A change to write. */
  record Change<T>(StoreContents contents, T result) {}

  private final Object lock;
  private final Supplier<StoreContents> read;
  private final Consumer<StoreContents> write;
  private final Queue<Request<?>> waiting = new ConcurrentLinkedQueue<>();

  /**
   * @param lock held while the file is read and written
   */
  PendingChanges(Object lock, Supplier<StoreContents> read, Consumer<StoreContents> write) {
    this.lock = lock;
    this.read = read;
    this.write = write;
  }

  /** Applies a change to the current contents; writes nothing for it if it throws. */
  <T> T apply(Function<StoreContents, Change<T>> change) {
    Request<T> request = new Request<>(change);
    waiting.add(request);
    synchronized (lock) {
      if (waiting.contains(request)) { // otherwise the previous holder of the lock took it along
        writeAll();
      }
      return request.outcome();
    }
  }

  private void writeAll() {
    List<Request<?>> requests = new ArrayList<>();
    for (Request<?> next = waiting.poll(); next != null; next = waiting.poll()) {
      requests.add(next);
    }
    if (!write(requests) && requests.size() > 1) {
      requests.forEach(each -> write(List.of(each))); // one that is too large fails alone
    }
  }

  private boolean write(List<Request<?>> requests) {
    try {
      StoreContents contents = read.get();
      boolean changed = false;
      for (Request<?> each : requests) {
        contents = each.applyTo(contents);
        changed |= each.failure == null;
      }
      if (changed) {
        write.accept(contents);
      }
      requests.forEach(each -> each.written = true);
      return true;
    } catch (RuntimeException ex) {
      requests.forEach(each -> each.failure = ex);
      return false;
    }
  }

  /** Guarded by the lock. */
  private static final class Request<T> {

    private final Function<StoreContents, Change<T>> change;
    private @Nullable T result;
    private @Nullable RuntimeException failure;
    private boolean written;

    private Request(Function<StoreContents, Change<T>> change) {
      this.change = change;
    }

    private StoreContents applyTo(StoreContents contents) {
      try {
        Change<T> changed = change.apply(contents);
        result = changed.result();
        failure = null;
        return changed.contents();
      } catch (RuntimeException ex) {
        failure = ex;
        return contents;
      }
    }

    private T outcome() {
      if (failure != null) {
        throw failure;
      }
      if (!written) {
        throw new IllegalStateException("The thread that was writing the embedded store has died");
      }
      return Objects.requireNonNull(result);
    }
  }
}
