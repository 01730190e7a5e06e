package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.watch.EncryptedColumns;
import dev.latchkey.reencryption.Reencryption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;

/**
 * The session factories that encrypt attributes. Each adds itself, so that whatever encrypts is
 * counted, whether or not it is a bean that can be injected.
 */
public final class EncryptedFactories {

  private final List<EncryptedFactory> factories = new CopyOnWriteArrayList<>();
  private final Runnable awaitBeans;
  private final boolean hasOneDatabase;
  private final EncryptedColumns columns;

  /**
   * Creates an empty list.
   *
   * @param awaitBeans creates the factories that are lazy, and awaits those in the background
   * @param hasOneDatabase whether the application has one factory, no tenants, and no other module
   *     with encrypted rows
   */
  public EncryptedFactories(Runnable awaitBeans, boolean hasOneDatabase, EncryptedColumns columns) {
    this.awaitBeans = awaitBeans;
    this.hasOneDatabase = hasOneDatabase;
    this.columns = columns;
  }

  boolean hasOneDatabase() {
    return hasOneDatabase;
  }

  EncryptedColumns columns() {
    return columns;
  }

  void add(EncryptedFactory factory) {
    factories.add(factory);
  }

  /** Returns the jobs that re-encrypt the columns of all factories. */
  public List<Reencryption<?>> reencryptions() {
    awaitBeans.run();
    return columns.reencryptions();
  }

  /** Compares all factories with their databases, once their tables exist. */
  public void check() {
    awaitBeans.run();
    columns.check();
  }

  /** The encrypted columns of the factories that map an entity. */
  public List<AttributeColumn> columnsBeside(Class<?> entity) {
    return mapping(entity).flatMap(each -> each.stored().stream()).toList();
  }

  /** The factories that map an entity. */
  public Stream<SessionFactoryImplementor> of(Class<?> entity) {
    return mapping(entity).map(EncryptedFactory::factory);
  }

  private Stream<EncryptedFactory> mapping(Class<?> entity) {
    return factories.stream()
        .filter(each -> each.factory().getMappingMetamodel().findEntityDescriptor(entity) != null);
  }

  /** Empties the caches of entities and plans that depend on the keys of a keyset. */
  public void evict(String keyset) {
    factories.stream().filter(each -> each.factory().isOpen()).forEach(each -> each.evict(keyset));
  }
}
