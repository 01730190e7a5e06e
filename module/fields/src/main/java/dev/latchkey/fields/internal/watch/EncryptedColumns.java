package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.PlainColumn;
import dev.latchkey.fields.internal.rows.KeySample;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.fields.internal.write.ColumnGuard;
import dev.latchkey.fields.internal.write.IndexedTable;
import dev.latchkey.fields.internal.write.WriteChecks;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.property.internal.ProcessPurpose.Trait;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionRegistry;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.reencryption.internal.TenantRoutes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * The entry for a mapping framework, such as JPA or Spring Data JDBC. Its adapter adds the columns
 * that it finds, and gets a guard for the writes to each. From then on, the columns are checked,
 * counted and re-encrypted.
 */
public final class EncryptedColumns {

  private static final String DEFERRED_SCRIPTS = "spring.jpa.defer-datasource-initialization";

  private final BeanFactory beans;
  private final Set<InDatabase> databases = new CopyOnWriteArraySet<>();
  private final List<Reencryption<?>> reencryptions = new ArrayList<>();
  private final Map<DataSource, Set<PlainColumn>> plain = new ConcurrentHashMap<>();
  private boolean isCollected;

  /** Creates the entry for one adapter. It looks up no bean yet, so a post-processor can own it. */
  public EncryptedColumns(BeanFactory beans) {
    this.beans = beans;
  }

  /** Begins a group of columns that one data source leads to. */
  public InDatabase in(DataSource database) {
    return new InDatabase(database);
  }

  /** Adds columns that this release takes for plaintext, but that another may have encrypted. */
  public void addPlain(DataSource database, List<PlainColumn> columns) {
    plain.computeIfAbsent(database, _ -> ConcurrentHashMap.newKeySet()).addAll(columns);
  }

  /**
   * Compares the registered columns with their databases, once the tables exist. Reading a row can
   * create a keyset, so all databases are first searched for rows of other keys.
   */
  public void check() {
    if (ProcessPurpose.has(Trait.IGNORES_TABLES, beans.getBean(ConfigurableEnvironment.class))) {
      return;
    }
    TenantRoutes tenants =
        beans.getBeanProvider(TenantRoutes.class).getIfAvailable(() -> database -> List.of());
    databases.forEach(each -> ForeignRows.refuse(each.readable, each.database, tenants));
    MisreadColumns misread = MisreadColumns.read(beans, tenants);
    plain.forEach((database, columns) -> columns.forEach(each -> misread.check(each, database)));
    databases.forEach(each -> each.readable.forEach(it -> misread.check(it, each.database)));
    databases.forEach(each -> each.heldBack.forEach(KeySample::createKeysets));
    databases.forEach(InDatabase::checkDeployment);
    ConverterStartup.check(
        databases.stream().flatMap(each -> each.readable.stream()).toList(),
        beans.getBean(ConfigurableEnvironment.class));
    boolean hasTenants = beans.getBeanProvider(Tenants.class).stream().findAny().isPresent();
    databases.forEach(
        each ->
            StartupChecks.checkFirstRows(
                each.readable.stream().filter(this::isNeeded).toList(), each.database, hasTenants));
  }

  /** An action is not refused for the tables of other keysets, since its jar may be newer. */
  private boolean isNeeded(AttributeColumn column) {
    return ProcessPurpose.needsRowsOf(
        KeySample.keysetsOf(column), beans.getBean(ConfigurableEnvironment.class));
  }

  /** Returns the jobs of the columns so far. Later columns hand in their jobs themselves. */
  public synchronized List<Reencryption<?>> reencryptions() {
    isCollected = true;
    return List.copyOf(reencryptions);
  }

  private synchronized void addJob(Reencryption<?> job) {
    reencryptions.add(job);
    if (isCollected) {
      beans.getBeanProvider(ReencryptionRegistry.class).ifAvailable(it -> it.register(job));
    }
  }

  /** The columns in one database. One thread at a time adds columns, and then registers them. */
  public final class InDatabase {

    private final DataSource database;
    private final List<ColumnGuard> guards = new CopyOnWriteArrayList<>();
    private final List<AttributeColumn> readable = new CopyOnWriteArrayList<>();
    private final List<AttributeColumn> unregistered = new ArrayList<>();
    private final List<KeySample> heldBack = new CopyOnWriteArrayList<>();
    private final Supplier<KnownRows> rows =
        SingletonSupplier.of(() -> beans.getBean(KnownRows.class));
    private final UnindexedRows searches;

    private InDatabase(DataSource database) {
      this.database = database;
      this.searches = new UnindexedRows(database, rows);
    }

    /** Adds the column of a table or view, and returns the guard of its writes. */
    public ColumnGuard add(AttributeColumn column) {
      ColumnGuard guard = new ColumnGuard(column, database, beans.getBean(WriteChecks.class));
      guards.add(guard);
      addQueried(column);
      return guard;
    }

    /** Returns the added tables that have a blind index. */
    public List<IndexedTable> indexedTables() {
      return GuardedTable.of(guards).stream()
          .<IndexedTable>map(each -> new UnguardedKeys(each, database, rows, searches::indexOf))
          .filter(each -> !each.columns().isEmpty())
          .toList();
    }

    /** Adds the column of a mapped query, which is only read. */
    public void addQueried(AttributeColumn column) {
      readable.add(column);
      unregistered.add(column);
    }

    /**
     * Fails if the added columns have rows of other keys, before a write creates their keysets. If
     * {@code data.sql} has yet to run, that write or {@link #check} fails instead.
     */
    public void checkAbsentKeysets() {
      if (beans.getBean(Environment.class).getProperty(DEFERRED_SCRIPTS, Boolean.class, false)) {
        heldBack.addAll(ForeignRows.holdBack(unregistered, database));
      } else {
        ForeignRows.refuse(unregistered, database);
      }
    }

    /** Judges the tables, and fails once with the statements for all unwritable tables. */
    public void checkDefinitions() {
      var _ = judge();
    }

    private Map<GuardedTable, Verdict> judge() {
      return guards.isEmpty()
          ? Map.of()
          : StartupChecks.checkDefinitions(
              guards,
              database,
              beans.getBean(TableProblems.class),
              EncryptedColumns.this::isNeeded);
    }

    /** Also fails for a unique key that compares ciphertexts, unless its column is deployed. */
    private void checkDeployment() {
      var _ = rows.get(); // the first write may come when no bean can be looked up
      Map<GuardedTable, Verdict> unguarded = judge();
      if (!unguarded.isEmpty()
          && ProcessPurpose.in(beans.getBean(ConfigurableEnvironment.class)) == Purpose.SERVICE) {
        beans
            .getBeanProvider(RotationService.class)
            .ifAvailable(keysets -> new FirstDeployment(keysets, database).check(unguarded));
      }
    }

    /** Fails if a schema update would create an index that distinguishes case unasked. */
    public void checkNewIndexes() {
      StartupChecks.checkNewIndexes(guards, database);
    }

    /** Counts and re-encrypts the added columns from now on. */
    public void register() {
      List<AttributeColumn> stored =
          unregistered.stream().filter(each -> !each.isOfQuery()).toList();
      unregistered.clear();
      databases.add(this);
      stored.forEach(searches::add);
      stored.stream()
          .flatMap(each -> each.reencryptions(database, stored))
          .forEach(EncryptedColumns.this::addJob);
    }

    /**
     * Fails if the index of an attribute is not ready for searches.
     *
     * @param tenant whose own tables are searched; null if all tenants share them
     */
    public void requireSearchable(DeclaredEncryption attribute, @Nullable String tenant) {
      searches.requireNone(attribute, tenant);
    }
  }
}
