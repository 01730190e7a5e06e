package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import java.util.List;
import org.hibernate.engine.spi.SessionFactoryImplementor;

/**
 * A session factory with encrypted attributes.
 *
 * @param stored the columns that are counted and re-encrypted
 * @param readable the columns from which entities are read
 */
record EncryptedFactory(
    SessionFactoryImplementor factory,
    List<AttributeColumn> stored,
    List<AttributeColumn> readable) {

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
