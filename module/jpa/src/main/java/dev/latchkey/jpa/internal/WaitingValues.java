package dev.latchkey.jpa.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bound values that wait for the attribute which identifies their row. A stateless session fires no
 * event when it loads an entity, and sets its attributes one after another on the same thread.
 */
final class WaitingValues {

  private record Waiting(Object entity, String attribute, Runnable task) {}

  @SuppressWarnings("ThreadLocalUsage") // one for each session factory, and empty between rows
  private final ThreadLocal<@Nullable List<Waiting>> waiting = new ThreadLocal<>();

  /** Runs a task when an attribute of an entity has been set. */
  void await(Object entity, String attribute, Runnable task) {
    List<Waiting> all = waiting.get();
    if (all == null) {
      all = new ArrayList<>();
      waiting.set(all);
    }
    all.add(new Waiting(entity, attribute, task));
  }

  @SuppressWarnings("ReferenceEquality") // an entity that is being loaded is not ready for equals
  void wasSet(Object entity, String attribute) {
    List<Waiting> all = waiting.get();
    if (all == null) {
      return;
    }
    List<Waiting> due =
        all.stream().filter(it -> it.entity == entity && it.attribute.equals(attribute)).toList();
    all.removeIf(it -> it.entity == entity && it.attribute.equals(attribute));
    if (all.isEmpty()) {
      waiting.remove();
    }
    try {
      due.forEach(each -> each.task.run());
    } catch (RuntimeException ex) {
      all.removeIf(it -> it.entity == entity); // the entity is not loaded any further
      throw ex;
    }
  }
}
