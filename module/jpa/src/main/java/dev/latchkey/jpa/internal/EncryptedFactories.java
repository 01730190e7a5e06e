package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.watch.KnownColumns;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.fields.internal.watch.TableProblems;
import dev.latchkey.fields.internal.write.WriteChecks;
import dev.latchkey.jpa.index.internal.UnindexedRows;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.internal.TenantRoutes;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;

/**
 * The session factories that encrypt attributes. Each adds itself, so that whatever encrypts is
 * counted, whether or not it is a bean that can be injected.
 */
public final class EncryptedFactories {

  private final List<EncryptedFactory> factories = new CopyOnWriteArrayList<>();
  private final Runnable awaitBeans;
  private final boolean hasOneDatabase;
  private final KnownColumns columns;
  private final KnownRows rows;

  /**
   * Creates an empty list.
   *
   * @param awaitBeans creates the factories that are lazy, and awaits those in the background
   * @param hasOneDatabase whether the application has one factory, no tenants, and no other module
   *     with encrypted rows
   */
  public EncryptedFactories(
      Runnable awaitBeans, boolean hasOneDatabase, KnownColumns columns, KnownRows rows) {
    this.awaitBeans = awaitBeans;
    this.hasOneDatabase = hasOneDatabase;
    this.columns = columns;
    this.rows = rows;
  }

  KnownRows rows() {
    return rows;
  }

  boolean hasOneDatabase() {
    return hasOneDatabase;
  }

  WriteChecks checks() {
    return columns.checks();
  }

  TableProblems problems() {
    return columns.problems();
  }

  void add(EncryptedFactory factory, UnindexedRows searches) {
    DataSource database = FactoryDataSource.of(factory.factory());
    searches.watch(factory.stored(), database, FactoryDataSource.isPerTenant(factory.factory()));
    factories.add(factory);
    columns.add(factory.stored(), database);
  }

  /** Returns the jobs that re-encrypt the columns of all factories. */
  public List<Reencryption<?>> reencryptions() {
    awaitBeans.run();
    return columns.collect();
  }

  /** Compares all factories with their databases, once their tables exist. */
  public void check(TenantRoutes tenants) {
    awaitBeans.run();
    factories.forEach(each -> each.checkAbsentKeysets(tenants));
    factories.forEach(EncryptedFactory::checkDefinitions);
    factories.forEach(EncryptedFactory::checkRows);
  }

  /** The encrypted columns of the factories that map an entity. */
  public List<AttributeColumn> columnsBeside(Class<?> entity) {
    return factories.stream()
        .filter(each -> each.factory().getMappingMetamodel().findEntityDescriptor(entity) != null)
        .flatMap(each -> each.stored().stream())
        .toList();
  }

  /** Empties the caches of entities and plans that depend on the keys of a keyset. */
  public void evict(String keyset) {
    factories.stream().filter(each -> each.factory().isOpen()).forEach(each -> each.evict(keyset));
  }
}
