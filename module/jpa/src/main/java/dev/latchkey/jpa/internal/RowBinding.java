package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.UnreadableRow;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.FlushMode;
import org.hibernate.Hibernate;
import org.hibernate.LockMode;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.jpa.HibernateHints;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Binds attributes with {@code bindTo} to their rows: wraps their values before they are written,
 * and opens them when an entity is loaded. {@link BeforeWriting} and {@link RowOpening} keep the
 * wrapped values from other listeners, such as those of Envers.
 */
final class RowBinding implements PreInsertEventListener, PreUpdateEventListener {

  /**
   * An attribute with {@code bindTo}.
   *
   * @param index its position in the state of the entity
   * @param rows position of each attribute that identifies the row, or -1 for the ID
   */
  private record Bound(EncryptedAttribute attribute, int index, Map<String, Integer> rows) {

    /** The attribute to which new ciphertexts are bound; empty if only earlier ones were. */
    private String bindTo() {
      return attribute.declared().bindings().get(0);
    }

    /** Its position in the state; -1 if it is the ID, or if there is none. */
    private int row() {
      return rows.getOrDefault(bindTo(), -1);
    }

    private boolean usesId() {
      return rows.containsValue(-1);
    }

    private @Nullable Object value(String name, @Nullable Object id, @Nullable Object[] state) {
      int position = rows.getOrDefault(name, -1);
      Object value = position >= 0 ? state[position] : id;
      // the ID of a revision of Envers has several parts
      return value instanceof Map<?, ?> parts ? parts.get(name) : value;
    }

    private ValueCipher<Object> in(@Nullable Object id, @Nullable Object[] state) {
      return attribute.declared().in(name -> value(name, id, state));
    }

    private Object open(Object stored, @Nullable Object id, @Nullable Object[] state) {
      return attribute
          .limits()
          .read(
              stored instanceof byte[] bytes
                  ? in(id, state).read(bytes, StoredForm.BYTES)
                  : in(id, state).fromText((String) stored));
    }

    /** Whether ciphertexts of one row decrypt in the other. A database may pad text. */
    private static boolean isSameRow(@Nullable Object one, @Nullable Object other) {
      return Objects.equals(one, other)
          || (one instanceof String text
              && other instanceof String padded
              && text.stripTrailing().equals(padded.stripTrailing()));
    }
  }

  private final Map<EntityPersister, List<Bound>> attributes = new ConcurrentHashMap<>();
  private final RowOpening opening = new RowOpening(this);
  private final WaitingValues waiting = new WaitingValues();

  RowOpening opening() {
    return opening;
  }

  /** Refuses what is not known when a ciphertext is written or read. */
  void check(SessionFactoryImplementor factory) {
    factory
        .getMappingMetamodel()
        .forEachEntityDescriptor(entity -> of(entity).forEach(bound -> check(bound, entity)));
  }

  private static void check(Bound bound, EntityPersister entity) {
    boolean[] lazy = entity.getPropertyLaziness();
    bound.rows.forEach(
        (name, position) -> {
          if (position < 0 && entity.getGenerator().generatedOnExecution()) {
            throw bound.attribute.unbindable(name, "the database generates it");
          }
          if (lazy[bound.index] || (position >= 0 && lazy[position])) {
            throw bound.attribute.unbindable(name, "one of the two attributes is loaded lazily");
          }
          if (entity.getAuditMapping() != null && !entity.isPropertyAuditedExcluded(bound.index)) {
            throw new LatchkeyException(
                ("%s cannot be bound to %s: Hibernate's @Audited writes its history without"
                        + " the value that it is bound to")
                    .formatted(bound.attribute, name),
                "Annotate the attribute with @Audited.Excluded, use Envers' @Audited, or"
                    + " remove bindTo.");
          }
        });
  }

  @Override
  public boolean onPreInsert(PreInsertEvent event) {
    wrap(event.getPersister(), event.getId(), event.getState());
    return false;
  }

  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    @Nullable Object[] state = event.getState();
    boolean usesId = false;
    for (Bound bound : of(event.getPersister())) {
      usesId |= bound.usesId() && state[bound.index] != null;
      if (bound.row() >= 0 && isReference(event)) {
        stored(bound, event).forEach(row -> state[bound.row()] = row);
      } else if (bound.row() >= 0 && !isSameRow(bound, event)) {
        throw new LatchkeyException(
            "%s is bound to %s, which changed".formatted(bound.attribute, bound.bindTo()),
            "Bind it to an attribute that never changes.");
      }
    }
    Object id =
        usesId
            ? Sessions.storedId(event.getId(), event.getPersister(), true, event.getSession())
            : event.getId();
    wrap(event.getPersister(), id, state);
    return false;
  }

  private static boolean isSameRow(Bound bound, PreUpdateEvent event) {
    Object row = event.getState()[bound.row()];
    return before(bound, event).stream().allMatch(before -> Bound.isSameRow(before, row));
  }

  /** What identified the row until now. A stateless session did not load it. */
  private static List<? extends @Nullable Object> before(Bound bound, PreUpdateEvent event) {
    if (event.getOldState() != null) {
      return Collections.singletonList(event.getOldState()[bound.row()]);
    }
    return event.getState()[bound.index] == null ? List.of() : stored(bound, event);
  }

  /** Whether an enhanced entity is updated without having been loaded. */
  private static boolean isReference(PreUpdateEvent event) {
    return event.getSession().isEventSource()
        && (event.getOldState() == null || !Hibernate.isInitialized(event.getEntity()));
  }

  private static List<? extends @Nullable Object> stored(Bound bound, PreUpdateEvent event) {
    return event
        .getSession()
        .createSelectionQuery(
            "select e.%s from %s e where id(e) = :id"
                .formatted(bound.bindTo(), event.getPersister().getEntityName()),
            Object.class)
        .setParameter("id", event.getId())
        .setHint(HibernateHints.HINT_FLUSH_MODE, FlushMode.MANUAL)
        .setHibernateLockMode(
            Sessions.locksToRead(event.getSession()) ? LockMode.PESSIMISTIC_WRITE : LockMode.NONE)
        .getResultList();
  }

  /** Sets an attribute that is bound, or that identifies the row. */
  void set(
      Object entity, String attribute, @Nullable Object value, Consumer<@Nullable Object> setter) {
    if (value instanceof RowValue.Stored stored) {
      EntityEntry entry = stored.session().getPersistenceContextInternal().getEntry(entity);
      if (entry != null) {
        setter.accept(reopen(stored, entity, attribute, entry));
      } else {
        setWithoutEvent(stored, entity, attribute, setter);
      }
    } else {
      setter.accept(RowValue.unwrap(value));
    }
    waiting.wasSet(entity, attribute);
  }

  /**
   * Opens what a stateless session read. Hibernate also opens one to load a lazy collection outside
   * a transaction.
   */
  private void setWithoutEvent(
      RowValue.Stored stored, Object entity, String attribute, Consumer<@Nullable Object> setter) {
    EntityPersister persister = stored.session().getEntityPersister(null, entity);
    Bound bound = bound(persister, attribute);
    Runnable open =
        () -> {
          @Nullable Object[] state = new Object[persister.getPropertyNames().length];
          bound.rows.values().stream()
              .filter(position -> position >= 0)
              .forEach(position -> state[position] = persister.getValue(entity, position));
          Object id = persister.getIdentifier(entity, stored.session());
          Object value = open(bound, stored, persister, id, state);
          stored.opened(value);
          setter.accept(value);
        };
    int last = Collections.max(bound.rows.values());
    if (last > bound.index) {
      waiting.await(entity, persister.getPropertyNames()[last], open);
    } else {
      open.run();
    }
  }

  private Bound bound(EntityPersister persister, String attribute) {
    int position = persister.getPropertyIndex(attribute);
    return of(persister).stream().filter(each -> each.index == position).findFirst().orElseThrow();
  }

  /** Opens what Hibernate read for an entity that it had loaded before. */
  private Object reopen(
      RowValue.Stored stored, Object entity, String attribute, EntityEntry entry) {
    EntityPersister persister = entry.getPersister();
    Bound bound = bound(persister, attribute);
    int position = bound.index;
    @Nullable Object[] loaded = entry.getLoadedState();
    Object value =
        open(
            bound,
            stored,
            persister,
            entry.getId(),
            loaded != null ? loaded : persister.getValues(entity));
    if (loaded != null && loaded[position] instanceof RowValue.Stored) {
      loaded[position] = bound.attribute.deepCopy(value);
    }
    return value;
  }

  private static Object open(
      Bound bound,
      RowValue.Stored read,
      EntityPersister persister,
      @Nullable Object id,
      @Nullable Object[] state) {
    return UnreadableRow.read(
        bound.attribute.declared().cipher(),
        read.stored(),
        id,
        () -> openAsStored(bound, read, persister, id, state));
  }

  private static Object openAsStored(
      Bound bound,
      RowValue.Stored read,
      EntityPersister persister,
      @Nullable Object id,
      @Nullable Object[] state) {
    try {
      return bound.open(read.stored(), id, state);
    } catch (IllegalStateException ex) {
      Object spelled = Sessions.storedId(id, persister, false, read.session());
      if (Objects.equals(spelled, id)) {
        throw ex;
      }
      return bound.open(read.stored(), spelled, state);
    }
  }

  private void wrap(EntityPersister persister, @Nullable Object id, @Nullable Object[] state) {
    for (Bound bound : of(persister)) {
      Object value = RowValue.unwrap(state[bound.index]);
      if (value == null) {
        continue;
      }
      if (!bound.bindTo().isEmpty() && bound.value(bound.bindTo(), id, state) == null) {
        throw new LatchkeyException(
            "%s is bound to %s, which is null".formatted(bound.attribute, bound.bindTo()),
            "Assign it before the entity is saved.");
      }
      opening.stayFirst(persister.getFactory());
      state[bound.index] = new RowValue.Open(value, bound.in(id, state));
    }
  }

  /** Hibernate may have read a column again after writing it. */
  void unwrap(EntityPersister persister, @Nullable Object id, @Nullable Object[] state) {
    for (Bound bound : of(persister)) {
      state[bound.index] =
          state[bound.index] instanceof RowValue.Stored stored
              ? open(bound, stored, persister, id, state)
              : RowValue.unwrap(state[bound.index]);
    }
  }

  private List<Bound> of(EntityPersister persister) {
    return attributes.computeIfAbsent(persister, RowBinding::find);
  }

  private static List<Bound> find(EntityPersister persister) {
    List<String> names = List.of(persister.getPropertyNames());
    return IntStream.range(0, names.size())
        .mapToObj(index -> bound(index, persister.getPropertyTypes()[index], names))
        .filter(Objects::nonNull)
        .toList();
  }

  private static @Nullable Bound bound(int index, Type type, List<String> names) {
    EncryptedAttribute attribute = EncryptedAttributes.find(type);
    return attribute == null || !attribute.isBound()
        ? null
        : new Bound(
            attribute,
            index,
            attribute.declared().boundTo().stream()
                .collect(Collectors.toMap(name -> name, names::indexOf)));
  }
}
