package dev.latchkey.jpa.hibernate.internal;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hibernate.event.service.spi.EventListenerGroup;

/**
 * Keeps a task before or after all listeners of the application, which can add one at any time.
 *
 * <p>Hibernate cannot move a listener in one step, and an event that is under way keeps its list.
 * So the listener at that end of the list is replaced in place by one that does both.
 */
public final class ListenerOrder {

  /** A listener that runs Latchkey's task before anything else. */
  public interface First {}

  private ListenerOrder() {}

  @SuppressWarnings("deprecation") // Hibernate fires the events before a write with this list
  private static <L> List<L> listeners(EventListenerGroup<L> group) {
    return (List<L>) group.listeners();
  }

  /**
   * Lets a listener also run first if another one was prepended. It must be safe to run twice.
   *
   * @param both creates a {@link First} that runs its arguments in this order
   */
  public static <L> void keepFirst(EventListenerGroup<L> group, L own, BinaryOperator<L> both) {
    List<L> all = listeners(group);
    if (!all.isEmpty() && !(all.get(0) instanceof First)) {
      all.set(0, both.apply(own, all.get(0)));
    }
  }

  /**
   * Runs a task once for each event, after all listeners.
   *
   * @param asListener creates a listener from what it does and whether it vetoes
   * @param fire calls a listener
   */
  public static <L, E> void runLast(
      EventListenerGroup<L> group,
      Function<Predicate<E>, L> asListener,
      BiPredicate<L, E> fire,
      Consumer<E> task) {
    group.appendListener(new Last<>(group, asListener, fire, task).end.listener);
  }

  private static final class Last<L, E> {

    private final EventListenerGroup<L> group;
    private final Function<Predicate<E>, L> asListener;
    private final BiPredicate<L, E> fire;
    private final Consumer<E> task;
    private volatile End end;

    Last(
        EventListenerGroup<L> group,
        Function<Predicate<E>, L> asListener,
        BiPredicate<L, E> fire,
        Consumer<E> task) {
      this.group = group;
      this.asListener = asListener;
      this.fire = fire;
      this.task = task;
      this.end = new End(event -> false);
    }

    /** A listener that runs the task as long as it is the last one. */
    private final class End {

      final L listener;

      End(Predicate<E> before) {
        listener =
            asListener.apply(
                event -> {
                  boolean vetoes = before.test(event);
                  if (equals(current())) {
                    task.accept(event);
                  }
                  return vetoes;
                });
      }
    }

    private End current() {
      List<L> all = listeners(group);
      End known = end;
      return known.listener.equals(all.getLast()) ? known : moveToTheEnd();
    }

    private synchronized End moveToTheEnd() {
      List<L> all = listeners(group);
      L last = all.getLast();
      End moved = end;
      if (!moved.listener.equals(last)) {
        moved = new End(event -> fire.test(last, event));
        end = moved;
        all.set(all.size() - 1, moved.listener);
      }
      return moved;
    }
  }
}
