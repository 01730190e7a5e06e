package dev.latchkey.jpa.internal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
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

  /**
   * An ID as its row spells it. If a collation ignores case or accents, an entity has the spelling
   * by which it was found.
   */
  @SuppressWarnings("unchecked") // the binder of the ID's own type
  static @Nullable Object storedId(
      @Nullable Object id, EntityPersister entity, SharedSessionContractImplementor session) {
    if (!(id instanceof String
        && entity.getIdentifierMapping() instanceof BasicEntityIdentifierMapping column)) {
      return id;
    }
    String name = column.getSelectionExpression();
    String sql =
        "select %s from %s where %s = ?"
            .formatted(name, entity.getIdentifierTableDetails().getTableName(), name);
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
