package dev.latchkey.fields.internal.value;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a former converter. A converter that keeps a {@code Cipher} in a field can
 * return another thread's value, so each call of Latchkey's own work has an instance to itself. A
 * lock would not do, since a converter may wait for a server or for a connection.
 */
public final class ConverterInstances {

  /** The two methods of one instance. */
  public record Instance(
      Function<@Nullable Object, @Nullable Object> encrypt,
      Function<@Nullable String, @Nullable Object> decrypt) {}

  private final Supplier<Instance> shared;
  private final Supplier<Instance> factory;
  private final Queue<Instance> idle = new ConcurrentLinkedQueue<>();

  /**
   * Creates no instance yet.
   *
   * @param shared returns the instance that the application's requests use
   * @param factory creates a further instance
   */
  public ConverterInstances(Supplier<Instance> shared, Supplier<Instance> factory) {
    this.shared = shared;
    this.factory = factory;
  }

  /** Creates the first instances, and passes on the failure of their constructor. */
  void create() {
    var _ = shared.get();
    idle.add(borrow());
  }

  @Nullable Object callShared(Function<Instance, @Nullable Object> method) {
    return method.apply(shared.get());
  }

  @Nullable Object callAlone(Function<Instance, @Nullable Object> method) {
    Instance own = borrow();
    try {
      return method.apply(own);
    } finally {
      idle.add(own);
    }
  }

  /** Lets the next call of Latchkey's own work have a new instance. */
  void discardIdle() {
    idle.clear();
  }

  private Instance borrow() {
    Instance free = idle.poll();
    return free == null ? factory.get() : free;
  }
}
