package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.watch.ColumnChecks;
import dev.latchkey.fields.internal.watch.ForeignRows;
import dev.latchkey.fields.internal.watch.TableProblems;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.reencryption.internal.TenantRoutes;
import java.util.List;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.tool.schema.Action;
import org.hibernate.tool.schema.spi.SchemaManagementToolCoordinator.ActionGrouping;

/**
 * A session factory with encrypted attributes.
 *
 * @param stored the columns that are counted and re-encrypted
 * @param readable the columns from which entities are read
 * @param watched the stored columns, with what is known of them
 */
record EncryptedFactory(
    SessionFactoryImplementor factory,
    List<AttributeColumn> stored,
    List<AttributeColumn> readable,
    List<ColumnGuard> watched,
    TableProblems problems) {

  /** Checks all encrypted columns and index columns, and fails once with all statements. */
  void checkDefinitions() {
    ColumnChecks.checkDefinitions(watched, FactoryDataSource.of(factory), problems);
  }

  /**
   * Checks the rows before anything creates a keyset. Skips rows that Hibernate is about to drop.
   */
  void checkAbsentKeysets() {
    Action action = ActionGrouping.interpret(factory.getProperties()).databaseAction();
    if (action != Action.CREATE && action != Action.CREATE_DROP) {
      ForeignRows.refuse(readable, FactoryDataSource.of(factory));
    }
  }

  void checkAbsentKeysets(TenantRoutes tenants) {
    ForeignRows.refuse(readable, FactoryDataSource.of(factory), tenants);
  }

  void checkRows() {
    ColumnChecks.checkRows(readable, FactoryDataSource.of(factory));
  }

  /**
   * Empties the second-level cache of entities that are encrypted with a keyset. It contains
   * ciphertexts of the key that was active when they were cached, perhaps for longer than the key
   * decrypts. Also empties the cache of plans if the keyset computes indexes: the plan of a search
   * has a placeholder for each key.
   */
  void evict(String keyset) {
    if (readable.stream()
        .map(AttributeColumn::index)
        .anyMatch(each -> each != null && each.index().keyset().equals(keyset))) {
      factory.getQueryEngine().getInterpretationCache().close(); // only empties it
    }
    factory
        .getMappingMetamodel()
        .forEachEntityDescriptor(
            entity -> {
              if (EncryptedAttributes.of(entity.getPropertyTypes())
                  .anyMatch(each -> each.keyset().equals(keyset))) {
                factory.getCache().evictEntityData(entity.getEntityName());
              }
            });
  }
}
