package dev.latchkey.jpa.internal;

import static org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer.UNFETCHED_PROPERTY;

import java.util.BitSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.internal.DefaultFlushEntityEventListener;
import org.hibernate.event.service.spi.DuplicationStrategy;
import org.hibernate.event.service.spi.EventListenerGroup;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.FlushEntityEvent;
import org.hibernate.event.spi.FlushEntityEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/**
 * Hibernate's check for changes, in which a blind index has changed if, and only if, its value has.
 * An update then has the tables and columns that it would have without the index, and the index.
 */
final class IndexDirtiness extends DefaultFlushEntityEventListener {

  private final Function<EntityPersister, Indexes> indexes;

  IndexDirtiness(Function<EntityPersister, Indexes> indexes) {
    this.indexes = indexes;
  }

  /** Replaces Hibernate's own listener, but none of the application. */
  void register(EventListenerRegistry registry) {
    EventListenerGroup<FlushEntityEventListener> group =
        registry.getEventListenerGroup(EventType.FLUSH_ENTITY);
    if (contains(group, DefaultFlushEntityEventListener.class)) {
      group.addDuplicationStrategy(new Replacing());
      group.appendListener(this);
    }
  }

  boolean isRegistered(SessionFactoryImplementor factory) {
    return contains(factory.getEventListenerGroups().eventListenerGroup_FLUSH_ENTITY, getClass());
  }

  private static boolean contains(
      EventListenerGroup<FlushEntityEventListener> group, Class<?> type) {
    boolean[] isFound = {false};
    group.fireEventOnEachListener(
        type, (listener, each) -> isFound[0] |= listener.getClass() == each);
    return isFound[0];
  }

  private static final class Replacing implements DuplicationStrategy {

    @Override
    public boolean areMatch(Object listener, Object original) {
      return listener instanceof IndexDirtiness
          && original.getClass() == DefaultFlushEntityEventListener.class;
    }

    @Override
    public Action getAction() {
      return Action.REPLACE_ORIGINAL;
    }
  }

  @Override
  protected void dirtyCheck(FlushEntityEvent event) {
    super.dirtyCheck(event);
    if (!event.hasDirtyProperties()) {
      return;
    }
    Indexes all = indexes.apply(event.getEntityEntry().getPersister());
    if (all.isEmpty()) {
      return;
    }
    BitSet dirty = new BitSet();
    IntStream.of(event.getDirtyProperties()).forEach(dirty::set);
    all.pairs().forEach(pair -> dirty.set(pair.index(), dirty.get(pair.value())));
    for (Indexes.Embedded each : all.embedded()) {
      if (dirty.get(each.position()) && differsOnlyInIndexes(each, event)) {
        dirty.clear(each.position());
      }
    }
    all.hidden().forEach(each -> dirty.set(each.index(), dirty.get(each.outermost())));
    boolean isNull = dirty.isEmpty() && !event.isDirtyCheckHandledByInterceptor(); // as Hibernate's
    event.setDirtyProperties(isNull ? null : dirty.stream().toArray());
  }

  /** An embeddable that the application created has no indexes yet. */
  private static boolean differsOnlyInIndexes(Indexes.Embedded embedded, FlushEntityEvent event) {
    int position = embedded.position();
    @Nullable Object[] loaded = event.getEntityEntry().getLoadedState();
    if (loaded == null || loaded[position] == UNFETCHED_PROPERTY) {
      return false;
    }
    @Nullable Object[] state = loaded.clone();
    state[position] = embedded.withIndexesOf(loaded[position], event.getPropertyValues()[position]);
    if (state[position] == null) {
      return false;
    }
    if (event.isDirtyCheckHandledByInterceptor()) {
      // an enhanced entity compares with equals, and only that of a record is known
      return embedded.type().getReturnedClass().isRecord()
          && !embedded.type().isDirty(loaded[position], state[position], event.getSession());
    }
    EntityPersister entity = event.getEntityEntry().getPersister();
    int[] dirty = entity.findDirty(state, loaded, event.getEntity(), event.getSession());
    return dirty == null || IntStream.of(dirty).noneMatch(each -> each == position);
  }
}
