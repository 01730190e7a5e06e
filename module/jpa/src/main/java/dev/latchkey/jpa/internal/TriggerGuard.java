package dev.latchkey.jpa.internal;

import dev.latchkey.fields.table.internal.ColumnRoom;
import dev.latchkey.fields.table.internal.ReadBack;
import dev.latchkey.fields.table.internal.TableColumn;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.engine.spi.TransactionCompletionCallbacks.BeforeCompletionCallback;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AbstractDatabaseOperationEvent;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PostUpsertEvent;
import org.hibernate.event.spi.PostUpsertEventListener;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.metamodel.mapping.TableDetails;
import org.hibernate.metamodel.mapping.TableDetails.KeyColumn;
import org.hibernate.persister.entity.EntityPersister;

/**
 * Keeps a transaction from committing a ciphertext that a trigger has changed, or that is bound to
 * another value than its row has.
 */
final class TriggerGuard
    implements PostInsertEventListener, PostUpdateEventListener, PostUpsertEventListener {

  private record Watched(TableColumn column, ColumnRoom room, boolean isAlwaysRead) {}

  private final Map<String, List<Watched>> byEntity = new HashMap<>();

  TriggerGuard(Metadata metadata, MappedTables tables) {
    IdentityHashMap<TableColumn, ColumnRoom> rooms = new IdentityHashMap<>();
    for (PersistentClass entity : metadata.getEntityBindings()) {
      List<String> alwaysRead =
          entity.getPropertyClosure().stream()
              .flatMap(each -> Stream.ofNullable(EncryptedAttributes.find(each.getValue())))
              .filter(EncryptedAttribute::isReadBack)
              .map(each -> each.declared().cipher().name())
              .toList();
      byEntity.put(
          entity.getEntityName(),
          tables.writtenBy(entity).stream()
              .map(
                  each ->
                      new Watched(
                          each,
                          rooms.computeIfAbsent(each, ColumnRoom::new),
                          alwaysRead.contains(each.declared().cipher().name())))
              .toList());
    }
  }

  void register(EventListenerRegistry registry) {
    registry.appendListeners(EventType.POST_INSERT, this);
    registry.appendListeners(EventType.POST_UPDATE, this);
    registry.appendListeners(EventType.POST_UPSERT, this);
  }

  @Override
  public void onPostInsert(PostInsertEvent event) {
    written(event, false);
  }

  @Override
  public void onPostUpdate(PostUpdateEvent event) {
    written(event, true);
  }

  @Override
  public void onPostUpsert(PostUpsertEvent event) {
    written(event, true);
  }

  /** Waits for the end of the transaction, so that its statements are still sent in batches. */
  private void written(AbstractDatabaseOperationEvent event, boolean isUpdate) {
    SharedSessionContractImplementor session = event.getSession();
    EntityPersister entity = event.getPersister();
    for (Watched each : byEntity.getOrDefault(entity.getEntityName(), List.of())) {
      if (each.isAlwaysRead || each.room.needsReadBack(Sessions.connection(session))) {
        Object id = event.getId();
        if (session.isTransactionInProgress()) {
          session
              .getTransactionCompletionCallbacks()
              .registerCallback(
                  (BeforeCompletionCallback)
                      ending -> readBack(each.column, entity, id, isUpdate, ending));
        } else {
          readBack(each.column, entity, id, isUpdate, session);
        }
      }
    }
  }

  @SuppressWarnings("unchecked") // the binder of each value's own type
  private static void readBack(
      TableColumn column,
      EntityPersister entity,
      Object id,
      boolean isUpdate,
      SharedSessionContractImplementor session) {
    List<KeyColumn> key = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (TableDetails table : entity.getTableMappings()) {
      if (table.getTableName().equals(column.table())) {
        table
            .getKeyDetails()
            .breakDownKeyJdbcValues(
                id,
                (value, part) -> {
                  key.add(part);
                  values.add(value);
                },
                session);
      }
    }
    if (key.isEmpty()) {
      return; // a table of its history
    }
    session.getJdbcCoordinator().executeBatch();
    try {
      new ReadBack(column, key.stream().map(KeyColumn::getColumnName).toList(), isUpdate)
          .require(
              query -> {
                for (int i = 0; i < key.size(); i++) {
                  key.get(i)
                      .getJdbcMapping()
                      .getJdbcValueBinder()
                      .bind(query, values.get(i), i + 1, session);
                }
              },
              Sessions.connection(session));
    } catch (SQLException ex) {
      throw session
          .getJdbcServices()
          .getSqlExceptionHelper()
          .convert(ex, "Cannot read back column " + column);
    }
  }
}
