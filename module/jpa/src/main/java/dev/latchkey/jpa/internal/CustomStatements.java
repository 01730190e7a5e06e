package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.syntax.Assignments;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AbstractDatabaseOperationEvent;
import org.hibernate.event.spi.EventType;
import org.hibernate.mapping.Join;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.metamodel.mapping.TableDetails;
import org.jspecify.annotations.Nullable;

/**
 * Completes the rows in which {@code @SQLDelete}, {@code @SQLUpdate} or {@code @SQLInsert} decides
 * the value of an encrypted column. Such SQL can neither encrypt nor compute an index.
 */
final class CustomStatements {

  private final Map<String, List<AssignedColumn>> inserted = new HashMap<>();
  private final Map<String, List<AssignedColumn>> updated = new HashMap<>();
  private final Map<String, List<AssignedColumn>> deleted = new HashMap<>();
  private final SessionWrites sessions;

  CustomStatements(Metadata metadata, GuardedTables tables, SessionWrites sessions) {
    this.sessions = sessions;
    for (PersistentClass entity : metadata.getEntityBindings()) {
      for (ColumnGuard guard : tables.writtenBy(entity)) {
        AttributeColumn column = guard.column();
        String name = SqlName.of(column.name()).name();
        boolean isIndexed = column.index() != null;
        // other than a delete, these statements can only keep or clear a ciphertext
        if (isIndexed
            && !assigned(
                    name, entity, PersistentClass::getCustomSQLInsert, Join::getCustomSQLInsert)
                .isEmpty()) {
          add(inserted, entity, new AssignedColumn(guard, false, /* mayKeep= */ true));
        }
        if (isIndexed
            && !assigned(
                    name, entity, PersistentClass::getCustomSQLUpdate, Join::getCustomSQLUpdate)
                .isEmpty()) {
          add(updated, entity, new AssignedColumn(guard, false, /* mayKeep= */ true));
        }
        List<Sql> onDelete =
            assigned(name, entity, PersistentClass::getCustomSQLDelete, Join::getCustomSQLDelete);
        if (onDelete.stream().anyMatch(value -> isIndexed || !value.only().is("null"))) {
          add(
              deleted,
              entity,
              new AssignedColumn(
                  guard,
                  !SqlFragments.expectsPlaintext(metadata, name),
                  onDelete.stream().anyMatch(value -> value.names(name))));
        }
      }
    }
  }

  private static void add(
      Map<String, List<AssignedColumn>> all, PersistentClass entity, AssignedColumn column) {
    all.computeIfAbsent(entity.getEntityName(), name -> new ArrayList<>()).add(column);
  }

  /** What the statements of an entity assign to a column, other than their parameter. */
  private static List<Sql> assigned(
      String column,
      PersistentClass entity,
      Function<PersistentClass, @Nullable String> ofClass,
      Function<Join, @Nullable String> ofJoin) {
    return Stream.concat(
            Stream.iterate(entity, Objects::nonNull, PersistentClass::getSuperclass)
                .flatMap(each -> Stream.ofNullable(ofClass.apply(each))),
            entity.getJoinClosure().stream().flatMap(each -> Stream.ofNullable(ofJoin.apply(each))))
        .flatMap(text -> Sql.read(text).stream())
        .flatMap(statement -> Assignments.to(column, statement).stream())
        .filter(value -> !value.withoutCasts().only().is("?"))
        .toList();
  }

  /**
   * Registers the listeners that are needed. With a listener, Hibernate loads each entity that it
   * deletes.
   */
  void register(EventListenerRegistry registry) {
    if (!inserted.isEmpty()) {
      registry.appendListeners(EventType.POST_INSERT, event -> complete(inserted, event));
    }
    if (!updated.isEmpty()) {
      registry.appendListeners(EventType.POST_UPDATE, event -> complete(updated, event));
    }
    if (!deleted.isEmpty()) {
      registry.appendListeners(EventType.POST_DELETE, event -> complete(deleted, event));
    }
  }

  private void complete(
      Map<String, List<AssignedColumn>> all, AbstractDatabaseOperationEvent event) {
    SharedSessionContractImplementor session = event.getSession();
    for (AssignedColumn each : all.getOrDefault(event.getPersister().getEntityName(), List.of())) {
      session.getJdbcCoordinator().executeBatch();
      for (TableDetails table : event.getPersister().getTableMappings()) {
        if (table.getTableName().equals(each.column().table())) {
          try {
            each.guard().fitPadding(sessions.after(session));
            each.complete(WrittenRows.key(table, event.getId(), session), session);
          } catch (SQLException ex) {
            throw SessionWrites.failed("Cannot encrypt and index " + each.column(), ex, session);
          }
        }
      }
    }
  }
}
