package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.rollout.IndexAndHistory.Indexes;
import dev.latchkey.fields.internal.rows.KeylessCounter;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;

/** The way to ciphertext: reports each column, and encrypts its rows on request. */
final class WayForward {

  private final DataSource database;
  private final Map<AttributeDescription, RowRewriter> runs;
  private final TableReports reports;
  private final IndexAndHistory related;
  private final boolean apply;
  private final Lines out;

  /** For each line of the reports, the attributes that have it. */
  private final Map<String, Set<AttributeDescription>> subjects = new LinkedHashMap<>();

  WayForward(
      DataSource database,
      Map<AttributeDescription, RowRewriter> runs,
      TableReports reports,
      IndexAndHistory related,
      boolean apply,
      Lines out) {
    this.database = database;
    this.runs = runs;
    this.reports = reports;
    this.related = related;
    this.apply = apply;
    this.out = out;
  }

  /** Returns false if anything remains to be done by other means than rewriting the rows. */
  boolean process(List<AttributeDescription> attributes, RolloutPlan plan) throws SQLException {
    for (AttributeDescription each : attributes) {
      reports
          .of(each)
          .lines()
          .forEach(line -> subjects.computeIfAbsent(line, it -> new LinkedHashSet<>()).add(each));
    }
    boolean isDone = true;
    for (AttributeDescription each : attributes) {
      TablePlan table = plan.table(each.qualifiedTable());
      Position position = table.position(each).orElse(null);
      boolean needsApplication =
          position == null || (each.doubt() != null && (apply || !position.isFinished()));
      isDone &= !needsApplication;
      // in a pause, the application encrypts the rows anyway
      if (position == null || (needsApplication && (apply || !plan.hasPause()))) {
        out.line("%s: only the application knows %s.", each, String.valueOf(each.doubt()));
        print(reports.of(each));
        if (position == null && plan.hasPause()) {
          out.line(
              "  The migration of --with-pause leaves out this column. Give it the mode accept, and start the application with that log on a copy of production's schema. Save what follows \"All statements for table\" as a migration for the same pause. See \"Columns that the command leaves out\" in Latchkey's docs/fields/existing-rows.md.");
        }
        out.line("  Let it encrypt the rows: %s", plan.request(each.keyset(), false));
      } else {
        KeylessCounter stored = new KeylessCounter(each, database);
        isDone &= encrypt(stored, position, table);
        isDone &= related.reportHistory(stored, /* decrypts= */ false) || !apply;
      }
    }
    printShared();
    return isDone;
  }

  private boolean encrypt(KeylessCounter stored, Position position, TablePlan table)
      throws SQLException {
    AttributeDescription attribute = stored.attribute();
    AttributeReport report = reports.of(attribute);
    if (!report.isCountable()) {
      out.line("%s: contains large objects.", attribute);
      print(report);
      return false;
    }
    RowRewriter run = runs.get(attribute);
    KeylessCounter.Counts counts = position.counts();
    if (run != null && counts.plain() == counts.total()) {
      counts =
          run.count(counts); // only the keys recognize ciphertexts of the application's own code
    }
    out.counts(attribute, counts);
    print(report);
    if (counts.total() == 0 && position.isEstablished() && position.mode() == Plaintext.REFUSE) {
      out.line(
          "  %s has no values, and is taken for encrypted. If its annotation is new, give it the mode %s, and run the command again.",
          attribute.name(), related.plan().hasPause() ? "accept" : "of step 2");
    }
    Indexes indexes = related.reportIndexes(stored, run);
    if (indexes == Indexes.STALE) {
      return false;
    }
    if (!apply) {
      return !report.hasProblems() && counts.foreign() == 0;
    }
    if (run == null || report.blocks() || counts.plain() == 0) {
      return run != null && !report.blocks() && indexes == Indexes.CURRENT && counts.foreign() == 0;
    }
    if (position.mode() == Plaintext.WRITE) {
      out.line("  Nothing is encrypted in Plaintext.WRITE. Deploy with Plaintext.ACCEPT first.");
      return false;
    }
    if (!run.encrypt(counts, out)) {
      return false;
    }
    table.put(position.encrypting(new KeylessCounter.Counts(0, counts.total(), 0)));
    return indexes == Indexes.CURRENT;
  }

  private void print(AttributeReport report) {
    report.lines().stream()
        .filter(line -> requireNonNull(subjects.get(line)).size() == 1)
        .forEach(this::print);
  }

  private void print(String line) {
    out.line("  %s.", Lines.inOneLine(line));
  }

  /** Prints once what applies to several attributes. */
  private void printShared() {
    for (Set<AttributeDescription> group :
        subjects.values().stream().filter(each -> each.size() > 1).distinct().toList()) {
      out.line("%s:", group.stream().map(Object::toString).collect(joining(", ")));
      subjects.keySet().stream().filter(it -> group.equals(subjects.get(it))).forEach(this::print);
    }
  }
}
