package dev.latchkey.reencryption;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rows that runs have left unchanged, until a run or a look at the row finds them fixed.
 *
 * <p>A failed row leaves the status when it is deleted, or when a readable value is saved. If the
 * status does not list the row, or if its ID has several columns, the row leaves the status only
 * when a later run succeeds.
 */
final class OpenFailures {

  static final ProblemKind ROWS_FAILED = ProblemKind.warning("rows-failed");

  private static final Text DUPLICATE =
      Text.of(
          "For a duplicate, the named row may be the original, so do not delete it yet. To find the other row, read the named row, with SQL if it is still plaintext, and search for its value in your application. Compare both rows, and merge or change them.");

  private static final Logger logger = LoggerFactory.getLogger(OpenFailures.class);

  private final List<Reencryption<?>> data;

  private final AtomicBoolean isChecking = new AtomicBoolean();

  private volatile Set<Position> fixed = ConcurrentHashMap.newKeySet();

  OpenFailures(List<Reencryption<?>> data) {
    this.data = data;
  }

  /** The columns of this instance in which rows still fail. */
  List<DataProgress> of(JobState job) {
    return job.failing().stream()
        .filter(column -> sources(column).findAny().isPresent())
        .map(
            column ->
                column.failing(
                    column.failures().stream()
                        .filter(row -> !fixed.contains(row.place()))
                        .toList()))
        .filter(column -> column.failed() > 0)
        .toList();
  }

  private Stream<Reencryption<?>> sources(DataProgress column) {
    return data.stream()
        .flatMap(Reencryption::inOrder)
        .filter(each -> each.what().equals(column.name()))
        .filter(each -> !column.decrypts() || each.writesPlaintext())
        .map(each -> column.decrypts() ? each.decrypting() : each);
  }

  /** A run has judged the rows again. */
  void expire() {
    fixed = ConcurrentHashMap.newKeySet();
  }

  /** Reads the listed rows again, on a thread of its own, since a database may be slow. */
  void check(JobState job) {
    List<DataProgress> open = of(job);
    Set<Position> found = fixed;
    if (!open.isEmpty() && isChecking.compareAndSet(false, true)) {
      DaemonThreads.named("latchkey-failed-rows").newThread(() -> check(open, found)).start();
    }
  }

  private void check(List<DataProgress> open, Set<Position> found) {
    try {
      for (DataProgress column : open) {
        for (FailedRow row : column.failures()) {
          if (sources(column).allMatch(each -> each.isDone(row.place()))) {
            found.add(row.place());
          }
        }
      }
    } catch (Exception ex) {
      logger.debug("Failed rows cannot be read again: {}", ex.getClass().getName());
    } finally {
      isChecking.set(false);
    }
  }

  /** What an operator has to do about each column. */
  List<Problem> attention(JobState job) {
    List<DataProgress> open = of(job);
    return open.stream().map(column -> attention(column, duplicatesIn(column, open))).toList();
  }

  /** A duplicate fails in the column of its index, and may then fail in the column of its value. */
  private static long duplicatesIn(DataProgress column, List<DataProgress> all) {
    List<String> ids =
        all.stream()
            .filter(it -> it.table().equals(column.table()))
            .flatMap(it -> it.failures().stream())
            .filter(row -> row.reason().contains(RowErrors.DUPLICATE))
            .map(FailedRow::id)
            .toList();
    return column.failures().stream().filter(row -> ids.contains(row.id())).count();
  }

  private Problem attention(DataProgress column, long duplicates) {
    String listed =
        column.failures().stream()
            .collect(
                groupingBy(
                    FailedRow::reason,
                    LinkedHashMap::new,
                    mapping(row -> name(row, column), joining(", "))))
            .entrySet()
            .stream()
            .map(each -> "%s: %s".formatted(each.getValue(), each.getKey()))
            .collect(joining("; "));
    return ROWS_FAILED
        .of(
            "%s of the %s could not be %s%s",
            Text.number(column.failed()),
            column.name(),
            column.decrypts() ? "decrypted" : "re-encrypted",
            listed.isEmpty() ? "" : ": " + listed)
        .with(Remedy.act(advice(column, duplicates)))
        .send(request(column));
  }

  private Request request(DataProgress column) {
    if (!column.decrypts()) {
      return hasUnchanged(column) ? Request.acceptUnchanged() : Request.reencrypt();
    }
    List<Optional<String>> converters =
        data.stream()
            .filter(Reencryption::writesPlaintext)
            .map(Reencryption::converter)
            .distinct()
            .toList();
    return converters.contains(Optional.<String>empty())
        ? Request.decrypt()
        : Request.decryptThrough(
            converters.stream().flatMap(Optional::stream).collect(joining(" or ")));
  }

  private static boolean hasUnchanged(DataProgress column) {
    return column.failures().stream()
        .anyMatch(it -> it.reason().contains(Request.ACCEPT_UNCHANGED));
  }

  private Text advice(DataProgress column, long duplicates) {
    List<FailedRow> listed = column.failures();
    long withoutKey =
        listed.stream().filter(it -> it.reason().contains(MissingKeys.REASON)).count();
    String others =
        withoutKey + duplicates < listed.size()
            ? " Fix the cause for the rows with another reason. Of those, delete only rows that are beyond repair."
            : "";
    if (withoutKey > 0) {
      return MissingKeys.KEEP_ROWS.then(duplicates > 0 ? DUPLICATE : Text.NONE).plus(others);
    }
    String more = column.failed() > listed.size() ? "The log of the run names more. " : "";
    if (duplicates > 0) {
      return Text.of("%s%s%s Then repeat the run.", more, DUPLICATE, others);
    }
    if (hasUnchanged(column)) {
      return Text.of(
          "Look at the rows first: those whose text does not begin with lk:. If the readable texts are the real values, confirm them.");
    }
    if (!column.decrypts()
        && sources(column)
            .filter(Reencryption::acceptsPlaintext)
            .flatMap(it -> it.converter().stream())
            .anyMatch(name -> listed.stream().anyMatch(it -> it.reason().contains(name + " ")))) {
      return Text.of(
          "Repair all rows whose text does not begin with lk:, also those that seem to decrypt. If they have another old key, give that key to the converter in the process of the action. To set a value, use a JPQL update, since saving an unchanged entity writes nothing. Then repeat the run.");
    }
    return Text.of(
        "%sFix the cause, and repeat the run. Delete only rows that are beyond repair.", more);
  }

  private static String name(FailedRow row, DataProgress column) {
    String rows = row.place().data();
    String id = row.id().contains(" ") ? "'" + row.id() + "'" : row.id();
    return "ID " + id + (rows.equals(column.name()) ? "" : " (" + rows + ")");
  }
}
