package dev.latchkey.jpa.internal;

import dev.latchkey.fields.table.internal.ColumnRoom;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.fields.table.internal.TableColumn;
import dev.latchkey.jpa.column.internal.Leaves;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.hibernate.boot.Metadata;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/** Refuses to write an entity if a column would cut a ciphertext off, or would store plaintext. */
@SuppressWarnings("serial") // Hibernate does not serialize listeners
final class WriteGuard implements PreInsertEventListener, PreUpdateEventListener {

  /** By the name of an entity, and by the table and column of one of its attributes. */
  private final transient Map<String, Map<String, List<ColumnRoom>>> rooms = new HashMap<>();

  /** The attributes of embeddables that an insert leaves out, although it has the embeddable. */
  private final transient Set<DeclaredColumn> notInserted =
      Collections.newSetFromMap(new IdentityHashMap<>());

  WriteGuard(Metadata metadata, MappedTables tables) {
    IdentityHashMap<TableColumn, ColumnRoom> shared = new IdentityHashMap<>();
    for (PersistentClass entity : metadata.getEntityBindings()) {
      for (Property each : Leaves.of(entity.getProperties()).toList()) {
        EncryptedAttribute attribute = EncryptedAttributes.find(each.getValue());
        if (attribute != null && !each.isInsertable() && !entity.getProperties().contains(each)) {
          notInserted.add(attribute.declared());
        }
      }
      for (TableColumn column : tables.writtenBy(entity)) {
        rooms
            .computeIfAbsent(entity.getEntityName(), name -> new HashMap<>())
            .computeIfAbsent(column.declared().cipher().name(), name -> new ArrayList<>())
            .add(shared.computeIfAbsent(column, ColumnRoom::new));
      }
    }
  }

  @Override
  public boolean onPreInsert(PreInsertEvent event) {
    EntityPersister entity = event.getPersister();
    Map<String, List<ColumnRoom>> columns = rooms.get(entity.getEntityName());
    @Nullable Object[] state = event.getState();
    for (int i = 0; columns != null && i < state.length; i++) {
      boolean isInserted = entity.getPropertyInsertability()[i];
      boolean isOmitted = !isInserted || (state[i] == null && entity.isDynamicInsert());
      each(
          entity.getPropertyTypes()[i],
          state[i],
          columns,
          event.getSession(),
          (room, value) -> {
            if (isOmitted || notInserted.contains(room.column().declared())) {
              room.requireNoDefault(Sessions.connection(event.getSession()));
            } else {
              require(room, value, event.getSession());
            }
          });
    }
    return false;
  }

  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    Map<String, List<ColumnRoom>> columns = rooms.get(event.getPersister().getEntityName());
    @Nullable Object[] state = event.getState();
    for (int i = 0; columns != null && i < state.length; i++) {
      int position = i;
      each(
          event.getPersister().getPropertyTypes()[i],
          state[i],
          columns,
          event.getSession(),
          (room, value) -> {
            if (isUpdated(position, event)) {
              require(room, value, event.getSession());
            }
          });
    }
    return false;
  }

  /** Checks a value that a bulk statement writes to an attribute of an entity. */
  void require(
      String entity, Type type, @Nullable Object value, SharedSessionContractImplementor session) {
    each(
        type,
        value,
        rooms.getOrDefault(entity, Map.of()),
        session,
        (room, written) -> require(room, written, session));
  }

  private static boolean isUpdated(int position, PreUpdateEvent event) {
    EntityPersister entity = event.getPersister();
    @Nullable Object[] before = event.getOldState();
    return entity.getPropertyUpdateability()[position]
        && (before == null
            || !entity.isDynamicUpdate()
            || before[position] == LazyPropertyInitializer.UNFETCHED_PROPERTY
            || entity.getPropertyTypes()[position].isDirty(
                before[position], event.getState()[position], event.getSession()));
  }

  private static void require(
      ColumnRoom room, @Nullable Object value, SharedSessionContractImplementor session) {
    if (value != null) {
      room.require(value, Sessions.connection(session));
    }
  }

  /** Visits the columns of an encrypted attribute, or those of an embeddable. */
  private static void each(
      Type type,
      @Nullable Object value,
      Map<String, List<ColumnRoom>> columns,
      SharedSessionContractImplementor session,
      BiConsumer<ColumnRoom, @Nullable Object> visitor) {
    if (value == LazyPropertyInitializer.UNFETCHED_PROPERTY) {
      return;
    }
    EncryptedAttribute attribute = EncryptedAttributes.find(type);
    if (attribute != null) {
      attribute.requireKept(RowValue.unwrap(value), session);
      for (ColumnRoom room :
          columns.getOrDefault(attribute.declared().cipher().name(), List.of())) {
        visitor.accept(room, RowValue.unwrap(value));
      }
    } else if (type instanceof ComponentType embeddable) {
      @Nullable Object[] values = embeddable.getPropertyValues(value);
      for (int i = 0; i < embeddable.getSubtypes().length; i++) {
        each(embeddable.getSubtypes()[i], values[i], columns, session, visitor);
      }
    }
  }
}
