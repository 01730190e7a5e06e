package dev.latchkey.store;

import io.micrometer.observation.ObservationRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * The open connections of one application, at most one of each type.
 *
 * @since 0.1
 */
public final class Connections implements AutoCloseable {

  private final Map<Class<?>, Connection> open = new LinkedHashMap<>();
  private final ObservedCalls calls = new ObservedCalls();

  Connections() {}

  /** Reports calls to the store, the KMS and the sources of secrets from now on. */
  public void observe(ObservationRegistry registry) {
    calls.reportTo(registry);
  }

  /** A call to the store, the KMS or a source of secrets that is overdue, with the fix. */
  public Optional<String> problem() {
    return calls.problem();
  }

  ObservedCalls calls() {
    return calls;
  }

  synchronized <T extends Connection> T open(Class<T> type, Supplier<T> opener) {
    return find(type)
        .orElseGet(
            () -> {
              T opened = opener.get();
              open.put(type, opened);
              return opened;
            });
  }

  synchronized <T extends Connection> Optional<T> find(Class<T> type) {
    return Optional.ofNullable(open.get(type)).map(type::cast);
  }

  /** Not synchronized: beans that are created meanwhile may open further connections. */
  public void useBeans(ListableBeanFactory beans) {
    all().forEach(each -> each.useBeans(beans));
  }

  void startupIsOver() {
    all().forEach(Connection::startupIsOver);
  }

  /** In the order in which they were opened. */
  public synchronized List<Connection> all() {
    return List.copyOf(open.values());
  }

  /** Closes what was opened last first. */
  @Override
  public synchronized void close() {
    List<Connection> last = all().reversed();
    open.clear();
    last.forEach(Connection::close);
  }
}
