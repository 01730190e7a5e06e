package dev.latchkey.jpa.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.metamodel.mapping.BasicEntityIdentifierMapping;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/** Asks the database of a session while that session reads or writes, without flushing it. */
final class Sessions {

  private Sessions() {}

  static Connection connection(SharedSessionContractImplementor session) {
    return session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection();
  }

  /** Returns the tenant whose own tables a session uses; null if all tenants share the tables. */
  static @Nullable String ownTenant(SharedSessionContractImplementor session) {
    return FactoryDataSource.isPerTenant(session.getFactory())
        ? session.getTenantIdentifier()
        : null;
  }

  /**
   * Whether a query before an update must lock the row, as the update will. In InnoDB, an update
   * does not fix the snapshot of its transaction, but a query without a lock does.
   */
  static boolean locksToRead(SharedSessionContractImplementor session) {
    return session.getDialect() instanceof MySQLDialect && session.isTransactionInProgress();
  }

  /**
   * An ID as its row spells it. If a collation ignores case or accents, an entity has the spelling
   * by which it was found.
   *
   * @param isUpdating whether the row is about to be updated
   */
  @SuppressWarnings("unchecked") // the binder of the ID's own type
  static @Nullable Object storedId(
      @Nullable Object id,
      EntityPersister entity,
      boolean isUpdating,
      SharedSessionContractImplementor session) {
    if (!(id instanceof String
        && entity.getIdentifierMapping() instanceof BasicEntityIdentifierMapping column)) {
      return id;
    }
    String name = column.getSelectionExpression();
    String sql =
        "select %s from %s where %s = ?%s"
            .formatted(
                name,
                entity.getIdentifierTableDetails().getTableName(),
                name,
                isUpdating && locksToRead(session) ? " for update" : "");
    JdbcMapping type = column.getJdbcMapping();
    try (PreparedStatement query = connection(session).prepareStatement(sql)) {
      type.getJdbcValueBinder().bind(query, type.convertToRelationalValue(id), 1, session);
      try (ResultSet row = query.executeQuery()) {
        return row.next()
            ? type.convertToDomainValue(type.getJdbcValueExtractor().extract(row, 1, session))
            : id;
      }
    } catch (SQLException ex) {
      throw session.getJdbcServices().getSqlExceptionHelper().convert(ex, "Cannot read an ID", sql);
    }
  }
}
