package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.reencryption.internal.UnsearchedTables;
import dev.latchkey.reencryption.internal.jdbc.AttributeData;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.TableCounter;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Re-encrypts all ciphertexts of a keyset in one place with the primary key, and counts them by
 * key. As a bean, it also prevents the destruction of a key that data is still encrypted with.
 *
 * <pre class="code">
 * &#064;Bean
 * Reencryption&lt;Long&gt; ibans(&#064;RotatingKey("customers") Reencryptor customers, DataSource dataSource) {
 *   return Reencryption.of(
 *       customers, JdbcColumn.of(dataSource, "customer", "id", Long.class, "iban"));
 * }
 * </pre>
 *
 * <p>Immutable: each option returns a new instance. A run uses the same memory for a million
 * ciphertexts as for a thousand. The keyset may rotate during a run, several runs may overlap, and
 * the application may write: no write is lost.
 *
 * @param <I> type of the ID that identifies a ciphertext
 * @since 0.1
 */
public final class Reencryption<I> implements KeyReferences {

  private static final int DEFAULT_BATCH = 500;
  private static final Consumer<Object> NO_LISTENER = progress -> {};

  private final Reencryptor reencryptor;
  private final RowSource<I> source;
  private final int batch;
  private final @Nullable I position;
  private final Consumer<? super Progress<I>> listener;
  private final @Nullable Reencryption<?> first;
  private final List<String> triggers;
  private final Registration registration;

  /** Shared with the instances that options return, since they cover the same data. */
  private record Registration(
      List<Runnable> afterRun, AtomicReference<@Nullable TriggerFacts> triggers) {}

  private Reencryption(
      Reencryptor reencryptor,
      RowSource<I> source,
      int batch,
      @Nullable I position,
      Consumer<? super Progress<I>> listener,
      @Nullable Reencryption<?> first,
      List<String> triggers,
      Registration registration) {
    this.reencryptor = reencryptor;
    this.source = source;
    this.batch = batch;
    this.position = position;
    this.listener = listener;
    this.first = first;
    this.triggers = triggers;
    this.registration = registration;
  }

  /** Re-encrypts ciphertexts of a keyset. */
  public static <I> Reencryption<I> of(Reencryptor reencryptor, Ciphertexts<I> ciphertexts) {
    return new Reencryption<>(
        reencryptor,
        RowSource.of(ciphertexts),
        DEFAULT_BATCH,
        null,
        NO_LISTENER,
        null,
        List.of(),
        new Registration(new CopyOnWriteArrayList<>(), new AtomicReference<>()));
  }

  /**
   * Sets the number of ciphertexts that are written together. Defaults to 500. A batch of large
   * values ends earlier, at about 2 MB.
   */
  public Reencryption<I> withBatch(int size) {
    if (size < 1) {
      throw new IllegalArgumentException("Batch size " + size);
    }
    return new Reencryption<>(
        reencryptor, source, size, position, listener, first, triggers, registration);
  }

  /**
   * Resumes after a position instead of at the beginning.
   *
   * @param done the {@linkplain Progress#position() position} of an earlier run, or null for all
   */
  public Reencryption<I> startingAfter(@Nullable I done) {
    return new Reencryption<>(
        reencryptor, source, batch, done, listener, first, triggers, registration);
  }

  /**
   * Calls a listener after each batch, which may save the position. An exception of the listener
   * ends the run.
   */
  public Reencryption<I> onProgress(Consumer<? super Progress<I>> notified) {
    return new Reencryption<>(
        reencryptor, source, batch, position, notified, first, triggers, registration);
  }

  /**
   * Completes other data first whenever re-encryption is requested for the keyset, such as a blind
   * index: a search misses rows without one. {@link #run} does not include it.
   */
  public Reencryption<I> after(Reencryption<?> other) {
    return new Reencryption<>(
        reencryptor, source, batch, position, listener, other, triggers, registration);
  }

  /**
   * Lets these update triggers fire for each row. A bean also allows the triggers in {@code
   * latchkey.reencryption.allowed-triggers}.
   *
   * @param names {@code none} states that the table has no trigger that Latchkey cannot see
   */
  public Reencryption<I> withAllowedTriggers(List<String> names) {
    List<String> all = Stream.concat(triggers.stream(), names.stream()).toList();
    return new Reencryption<>(
        reencryptor, source, batch, position, listener, first, all, registration);
  }

  List<String> allowedTriggers() {
    return triggers;
  }

  /** The same data with the application's tenants, unless its column declares its own. */
  Reencryption<I> withDefaultTenants(Supplier<@Nullable Tenants> tenants) {
    return new Reencryption<>(
        reencryptor,
        source.withDefaultTenants(tenants),
        batch,
        position,
        listener,
        first == null ? null : first.withDefaultTenants(tenants),
        triggers,
        registration);
  }

  /**
   * Whether a unique constraint or index covers the column, also with other columns or in part.
   *
   * @throws LatchkeyException if that cannot be determined
   */
  boolean hasUniqueConstraint() {
    return source.hasUniqueConstraint();
  }

  /** This, and before it what it waits for. */
  Stream<Reencryption<?>> inOrder() {
    return first == null ? Stream.of(this) : Stream.concat(first.inOrder(), Stream.of(this));
  }

  /**
   * Re-encrypts what {@linkplain Reencryptor#needsReencryption needs it}, in batches, on this
   * thread. What cannot be decrypted or stored is counted and not changed. If the thread is
   * interrupted, the run ends early and is not {@linkplain Progress#complete() complete}.
   *
   * <p>With {@link Tenants}, it visits all of them from the beginning, and has no position.
   *
   * @throws LatchkeyException if ciphertexts cannot be read or written, or if some may be hidden;
   *     earlier batches, and all visible ciphertexts, are written. Also before the first write, if
   *     that would fire an update trigger that is not {@linkplain #withAllowedTriggers allowed}
   */
  public Progress<I> run() {
    return run(failure -> {});
  }

  /**
   * The same, and also passes on what is logged about rows that fail.
   *
   * @param failures receives the ID of a row and the reason, without a value
   */
  public Progress<I> run(Consumer<String> failures) {
    boolean hasTenants = hasTenants();
    Progress<I> sum = new Progress<>(null, true, 0, 0, 0, 0, Map.of());
    LatchkeyException hidden = null;
    List<Part<I>> parts = rows().stream().map(it -> new Part<>(this, it, it.what())).toList();
    RunHolds<Part<?>> holds = holds();
    holds.examine(parts.stream().map(List::<Part<?>>of).toList(), _ -> false);
    for (Part<I> part : parts) {
      Rows<I> reviewed = new RunGates(() -> false).reviewed(part.rows(), decrypts());
      Progress<I> before = sum;
      UnaryOperator<Progress<I>> total = more -> hasTenants ? before.plus(more) : more;
      Run<I> run = new Run<>(reencryptor, reviewed, hasTenants ? null : position, failures);
      try {
        holds.require(List.of(part));
        holds.leftIn(part, List.of(part)).ifPresent(run::leave);
      } catch (RuntimeException ex) { // without a tenant, there may be no connection
        throw Objects.requireNonNullElse(run.hidden(), ex);
      }
      hidden = hidden == null ? run.hidden() : hidden;
      sum = total.apply(run.toEnd(batch, more -> listener.accept(total.apply(more))));
      if (!sum.complete()) {
        return sum;
      }
    }
    if (hidden != null) {
      throw hidden;
    }
    registration.afterRun.forEach(Runnable::run);
    return sum;
  }

  private RunHolds<Part<?>> holds() {
    if (decrypts() || column().isEmpty()) {
      return RunHolds.none();
    }
    TriggerFacts facts = registration.triggers.get();
    if (facts == null) {
      facts = new TriggerFacts(new AllowedTriggers(triggers), null, List.of(), List.of(this));
    }
    facts.forget();
    return new TriggerHolds<>(facts, /* hasExceptions= */ true, () -> false);
  }

  /** Lets {@link #run} judge triggers as the application's other runs do. */
  void stopFor(TriggerFacts facts) {
    registration.triggers.set(facts);
  }

  /** Adds a listener of the complete runs that the application starts with {@link #run}. */
  void afterRun(Runnable notified) {
    registration.afterRun.add(notified);
  }

  /** The ciphertexts of each tenant that exists now; without tenants, all of them. */
  List<? extends Rows<I>> rows() {
    return source.rows();
  }

  /**
   * The rows in the order in which a job reads them. That is the order of their IDs if the job has
   * stopped at an ID, or if the application works with positions.
   */
  @SuppressWarnings("unchecked") // only the rows themselves receive these IDs
  Rows<I> ordered(Rows<I> rows, Position reached) {
    return reached.id() == null && position == null && listener.equals(NO_LISTENER)
        ? (Rows<I>) rows.alongIndex()
        : rows;
  }

  /**
   * Prepares a run through some of the {@link #rows}.
   *
   * @param done the position of a run by another instance; null to start where this one does
   */
  @SuppressWarnings("unchecked") // stored with the same data
  Run<I> start(Rows<I> rows, @Nullable Object done) {
    return new Run<>(
        reencryptor, rows, done != null || hasTenants() ? (I) done : position, failure -> {});
  }

  /** Runs, and also reports to a further listener. */
  Progress<I> finish(Run<I> run, Consumer<Progress<I>> also) {
    return run.toEnd(
        batch,
        progress -> {
          listener.accept(progress);
          also.accept(progress);
        });
  }

  /** Whether both are columns of the same rows, and the application follows neither by position. */
  boolean sharesRowsWith(Reencryption<?> other) {
    return Stream.of(this, other)
            .allMatch(it -> it.position == null && it.listener.equals(NO_LISTENER))
        && batch == other.batch
        && source instanceof ColumnSource<I> own
        && other.source instanceof ColumnSource<?> theirs
        && own.hasRowsOf(theirs);
  }

  /** Whether this is an encrypted attribute that waits for only its own index. */
  boolean isAttribute() {
    return source instanceof ColumnSource<I> own
        && own.associatedData() instanceof AttributeData data
        && (first == null
            || first
                .inOrder()
                .allMatch(
                    it ->
                        sharesRowsWith(it)
                            && it.source instanceof ColumnSource<?> index
                            && data.indexes().contains(index.sql().column())));
  }

  int batch() {
    return batch;
  }

  Reencryptor reencryptor() {
    return reencryptor;
  }

  private boolean hasTenants() {
    return source.hasTenants();
  }

  long primaryKeyId() {
    return reencryptor.primaryKeyId();
  }

  boolean isColumn() {
    return source.isColumn();
  }

  /** This data for a module that counts more than its references; empty if it is not a column. */
  Optional<RegisteredColumn> asColumn(
      String name, LongSupplier failedRows, Supplier<Optional<RegisteredColumn.OpenRun>> openRun) {
    return source instanceof ColumnSource<I> column
        ? Optional.of(column.registered(name, reencryptor, failedRows, openRun))
        : Optional.empty();
  }

  Optional<ColumnSource<I>> column() {
    return source instanceof ColumnSource<I> column ? Optional.of(column) : Optional.empty();
  }

  Optional<DatabaseName> database() {
    return column().flatMap(ColumnSource::database);
  }

  boolean acceptsPlaintext() {
    return reencryptor instanceof RoutedReencryptor values && values.acceptsPlaintext();
  }

  boolean writesPlaintext() {
    return reencryptor instanceof RoutedReencryptor values && values.writesPlaintext();
  }

  /** The converter whose text the column has instead of plaintext, if there is one. */
  Optional<String> converter() {
    return reencryptor instanceof RoutedReencryptor values
        ? values.foreignWriter()
        : Optional.empty();
  }

  boolean decrypts() {
    return reencryptor instanceof RoutedReencryptor values && values.decrypts();
  }

  /** The same rows, for a run that decrypts them. They must be {@link #writesPlaintext plain}. */
  Reencryption<I> decrypting() {
    return new Reencryption<>(
        ((RoutedReencryptor) reencryptor).decrypting(),
        source,
        batch,
        null,
        NO_LISTENER,
        null,
        triggers,
        registration);
  }

  String table() {
    return source.table();
  }

  /** Whether a row is known to be deleted, or to need nothing from a run. */
  @SuppressWarnings("unchecked") // stored with the same data
  boolean isDone(Position row) {
    return (row.id() != null || !row.key().isEmpty())
        && rows().stream()
            .filter(rows -> rows.what().equals(row.data()))
            .map(rows -> ordered(rows, row))
            .allMatch(
                rows -> {
                  I id = (I) rows.idAt(row);
                  return id != null && start(rows, null).isDone(id);
                });
  }

  String keyset() {
    return reencryptor.keyset();
  }

  /**
   * Reads all ciphertexts and counts them by key. Decrypts and writes nothing.
   *
   * @throws LatchkeyException if they cannot be read, or if some may be hidden
   */
  public KeyCounts countByKey() {
    Map<Long, Long> counts = new HashMap<>();
    long unknown = 0;
    for (Rows<I> rows : rows()) {
      Optional<LatchkeyException> hidden = rows.hidden("counted");
      if (hidden.isPresent()) {
        throw hidden.get();
      }
      for (Iterator<? extends StoredRow<?>> all = rows.alongIndex().toCount(batch);
          all.hasNext(); ) {
        OptionalLong key = reencryptor.keyId(all.next().bytes());
        if (key.isPresent()) {
          counts.merge(key.getAsLong(), 1L, Long::sum);
        } else {
          unknown++;
        }
      }
    }
    return new KeyCounts(counts, unknown);
  }

  /**
   * Counts what is encrypted with a key; 0 for keys of other keysets.
   *
   * @throws LatchkeyException as {@link #countByKey}
   */
  @Override
  public long count(KeysetId keyset, long keyId) {
    return covers(keyset)
        ? count(keyId, TableCounter.alone(), List.of(), UnsearchedTables.NONE)
        : 0;
  }

  long count(
      long keyId, TableCounter table, List<ColumnSource<?>> declared, UnsearchedTables unsearched) {
    boolean hasId = reencryptor.identifies(keyId); // else all without an ID may be of this key
    OptionalLong id = hasId ? OptionalLong.of(keyId) : OptionalLong.empty();
    return source.count(
        hasId ? prefixOf(keyId) : null,
        each -> reencryptor.keyId(each).equals(id),
        batch,
        table,
        declared,
        unsearched);
  }

  static byte[] prefixOf(long keyId) {
    return ByteBuffer.allocate(5).put((byte) 1).putInt((int) keyId).array();
  }

  @Override
  public boolean covers(KeysetId keyset) {
    return keyset.name().equals(reencryptor.keyset());
  }

  @Override
  public String what() {
    return source.what();
  }

  @Override
  public String toString() {
    return "Reencryption[%s of keyset %s]".formatted(what(), reencryptor.keyset());
  }

  /**
   * How many ciphertexts are encrypted with each key.
   *
   * @param counts ciphertexts by key ID, without keys that have none
   * @param unknown ciphertexts without the ID of a key in the keyset
   */
  public record KeyCounts(Map<Long, Long> counts, long unknown) {

    public KeyCounts {
      counts = Map.copyOf(counts);
    }

    /** How many are encrypted with a key. */
    public long of(long keyId) {
      return counts.getOrDefault(keyId, 0L);
    }

    @Override
    public String toString() {
      return "KeyCounts[%s, unknown=%s]".formatted(new TreeMap<>(counts), unknown);
    }
  }
}
