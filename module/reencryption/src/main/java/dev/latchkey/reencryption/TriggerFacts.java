package dev.latchkey.reencryption;

import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.reencryption.TriggerHolds.Content;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import dev.latchkey.reencryption.internal.AllowedTriggers.Undecided;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks the databases what {@link TriggerHolds} has to know. A stopped run is tried again every few
 * heartbeats, so each attempt reads the catalog, but what the rows have shown is kept.
 */
final class TriggerFacts implements TriggerHolds.Facts<Part<?>> {

  private record Question(String part, Content content, long key) {}

  private final AllowedTriggers allowed;
  private final DataReencryption.@Nullable Keyset keyset;
  private final List<ColumnCounter> counters;
  private final List<Reencryption<?>> registered;
  private final Map<Question, Boolean> answers = new ConcurrentHashMap<>();

  /**
   * Creates the facts for the runs of one keyset.
   *
   * @param keyset null for data that the application has not registered
   * @param registered the data of all keysets, whose runs a trigger has to skip alike
   */
  TriggerFacts(
      AllowedTriggers allowed,
      DataReencryption.@Nullable Keyset keyset,
      List<ColumnCounter> counters,
      List<Reencryption<?>> registered) {
    this.allowed = allowed;
    this.keyset = keyset;
    this.counters = counters;
    this.registered = registered;
  }

  @Override
  public AllowedTriggers allowed() {
    return allowed;
  }

  /** Returns what is undecided about a part whose catalog cannot be read. */
  @Override
  public List<Undecided> unseen(Part<?> part) {
    return allowedFor(part).unseen(part.data().table());
  }

  private AllowedTriggers allowedFor(Part<?> part) {
    return allowed.plus(part.data().allowedTriggers());
  }

  @Override
  public boolean isRegistered() {
    return keyset != null;
  }

  /** Returns the triggers that the updates of a part would fire, and that are not allowed. */
  @Override
  public List<Undecided> undecided(Part<?> part) {
    Column<?> column = columnOf(part);
    String table = column.sql().table();
    List<String> rewritten = columnsOf(table, any -> true);
    // the indexes are filled in step 2 of a rollout, and only step 3 drops a trigger
    List<String> migrated = columnsOf(table, Reencryption::writesPlaintext);
    return column.query(
        "inspected",
        it -> allowedFor(part).undecided(it, table, column.sql().column(), rewritten, migrated));
  }

  private static Column<?> columnOf(Part<?> part) {
    return ((Rows.OfColumn<?>) part.rows()).column();
  }

  private List<String> columnsOf(String table, Predicate<Reencryption<?>> isWanted) {
    return registered.stream()
        .filter(isWanted)
        .flatMap(each -> each.column().stream())
        .<JdbcColumnSql<?>>map(ColumnSource::sql)
        .filter(sql -> sql.table().equals(table))
        .map(JdbcColumnSql::column)
        .distinct()
        .toList();
  }

  @Override
  public boolean followsCompromise() {
    return keyset != null && keyset.mayUseCompromisedKey();
  }

  /** Returns whether searches or a unique constraint would gain from new values in a part. */
  @Override
  public boolean isAwaited(Part<?> part) {
    String name = part.data().what();
    return keyset != null
        && (keyset.searchesMissOlderRows()
            || keyset.uniqueColumns().containsKey(name)
            || counters.stream().anyMatch(each -> each.isAwaited(name)));
  }

  /** Returns whether a part has such a row that needs a new value. Reads up to the first one. */
  @Override
  public boolean changes(Part<?> part, Content content, BooleanSupplier isStopped) {
    Filter rows = content == Content.ANY ? Filter.ALL : withoutPlaintext(part);
    if (content == Content.PLAINTEXT) {
      if (rows.conditions().isEmpty()) {
        return false;
      }
      rows = Filter.of("not (" + String.join(" and ", rows.conditions()) + ")", rows.parameters());
    }
    Question question = new Question(part.name(), content, part.data().primaryKeyId());
    Boolean known = answers.get(question);
    boolean answer = known != null ? known : search(part, rows, isStopped);
    answers.put(question, answer);
    return answer;
  }

  /** Selects the rows that have no plaintext in any column that accepts it, of any keyset. */
  @Override
  public Filter withoutPlaintext(Part<?> part) {
    Column<?> own = columnOf(part);
    Filter all = Filter.ALL;
    for (Reencryption<?> each : registered) {
      ColumnSource<?> other = each.column().orElse(null);
      if (other != null && each.acceptsPlaintext() && isInTableOf(own, other)) {
        String name = other.sql().column();
        RoutedReencryptor values = (RoutedReencryptor) each.reencryptor();
        Filter encrypted = own.query("read", it -> values.ciphertextsIn(name, Dialects.of(it)));
        String condition =
            "(%1$s is null or %1$s is not null%2$s)".formatted(name, encrypted.appended());
        all = all.and(Filter.of(condition, encrypted.parameters()));
      }
    }
    return all;
  }

  /** Another database may have a table of the same name, with other columns. */
  private static boolean isInTableOf(Column<?> own, ColumnSource<?> other) {
    return other.table().equals(own.sql().table())
        && (Objects.equals(other.dataSource(), own.route().dataSource())
            || other.sql().column().equals(own.sql().source()));
  }

  /** A row that fails counts too, since a plaintext fails only until the run has set its index. */
  private static <I> boolean search(Part<I> part, Filter wanted, BooleanSupplier isStopped) {
    Rows<I> rows = part.data().ordered(part.rows(), Position.of(part.name(), null));
    Run<I> run = part.data().start(rows, null);
    Iterator<StoredRow<I>> all = rows.after(null, part.data().batch(), wanted);
    while (all.hasNext()) {
      if (isStopped.getAsBoolean()) {
        throw new CancellationException();
      }
      StoredRow<I> row = all.next();
      if (!row.isNull() && !run.needsNothing(row)) {
        return true;
      }
    }
    return false;
  }

  /** Forgets what the rows have shown. */
  @Override
  public void forget() {
    answers.clear();
  }

  @Override
  public boolean remembersRows() {
    return !answers.isEmpty();
  }
}
