package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.Writer;
import dev.latchkey.jpa.column.internal.Leaves;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /** The guards by the name of an entity, and by the table and column of an attribute. */
  private final transient Map<String, Map<String, List<ColumnGuard>>> byEntity = new HashMap<>();

  /** The attributes of embeddables that an insert leaves out, although it has the embeddable. */
  private final transient Set<DeclaredEncryption> notInserted =
      Collections.newSetFromMap(new IdentityHashMap<>());

  private final transient SessionWrites sessions;

  private interface Check {
    void run(ColumnGuard column, @Nullable Object value) throws SQLException;
  }

  WriteGuard(Metadata metadata, GuardedTables tables, SessionWrites sessions) {
    this.sessions = sessions;
    for (PersistentClass entity : metadata.getEntityBindings()) {
      for (Property each : Leaves.of(entity.getProperties()).toList()) {
        EncryptedAttribute attribute = EncryptedAttributes.find(each.getValue());
        if (attribute != null && !each.isInsertable() && !entity.getProperties().contains(each)) {
          notInserted.add(attribute.declared());
        }
      }
      for (ColumnGuard column : tables.writtenBy(entity)) {
        byEntity
            .computeIfAbsent(entity.getEntityName(), name -> new HashMap<>())
            .computeIfAbsent(column.column().declared().cipher().name(), name -> new ArrayList<>())
            .add(column);
      }
    }
  }

  @Override
  public boolean onPreInsert(PreInsertEvent event) {
    EntityPersister entity = event.getPersister();
    Map<String, List<ColumnGuard>> columns = byEntity.get(entity.getEntityName());
    if (columns == null) {
      return false;
    }
    Writer writer = sessions.before(event.getSession());
    @Nullable Object[] state = event.getState();
    for (int i = 0; i < state.length; i++) {
      boolean isInserted = entity.getPropertyInsertability()[i];
      boolean isOmitted = !isInserted || (state[i] == null && entity.isDynamicInsert());
      each(
          entity.getPropertyTypes()[i],
          state[i],
          columns,
          event.getSession(),
          (watched, value) -> {
            if (isOmitted || notInserted.contains(watched.column().declared())) {
              watched.requireNoDefault(writer);
            } else {
              require(watched, value, writer);
            }
          });
    }
    return false;
  }

  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    Map<String, List<ColumnGuard>> columns = byEntity.get(event.getPersister().getEntityName());
    if (columns == null) {
      return false;
    }
    Writer writer = sessions.before(event.getSession());
    @Nullable Object[] state = event.getState();
    for (int i = 0; i < state.length; i++) {
      int position = i;
      each(
          event.getPersister().getPropertyTypes()[i],
          state[i],
          columns,
          event.getSession(),
          (watched, value) -> {
            if (isUpdated(position, event)) {
              require(watched, value, writer);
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
        byEntity.getOrDefault(entity, Map.of()),
        session,
        (watched, written) -> require(watched, written, sessions.before(session)));
  }

  private static boolean isUpdated(int position, PreUpdateEvent event) {
    EntityPersister entity = event.getPersister();
    @Nullable Object[] before = event.getOldState();
    return entity.getPropertyUpdateability()[position]
        && (before == null
            || !entity.isDynamicUpdate()
            || LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(before[position])
            || entity.getPropertyTypes()[position].isDirty(
                before[position], event.getState()[position], event.getSession()));
  }

  private static void require(ColumnGuard column, @Nullable Object value, Writer writer)
      throws SQLException {
    if (value != null) {
      column.require(value, writer);
    }
  }

  /** Visits the columns of an encrypted attribute, or those of an embeddable. */
  private static void each(
      Type type,
      @Nullable Object value,
      Map<String, List<ColumnGuard>> columns,
      SharedSessionContractImplementor session,
      Check visitor) {
    if (LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(value)) {
      return;
    }
    EncryptedAttribute attribute = EncryptedAttributes.find(type);
    if (attribute != null) {
      for (ColumnGuard watched :
          columns.getOrDefault(attribute.declared().cipher().name(), List.of())) {
        try {
          visitor.run(watched, RowValue.unwrap(value));
        } catch (SQLException ex) {
          throw SessionWrites.failed("Cannot check column " + watched, ex, session);
        }
      }
      attribute.requireKept(RowValue.unwrap(value), session); // with the padding for its table
    } else if (type instanceof ComponentType embeddable) {
      @Nullable Object[] values = embeddable.getPropertyValues(value);
      for (int i = 0; i < embeddable.getSubtypes().length; i++) {
        each(embeddable.getSubtypes()[i], values[i], columns, session, visitor);
      }
    }
  }
}
