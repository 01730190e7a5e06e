package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.write.WriteChecks;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** The columns that an application encrypts, whether they are found during startup or later. */
public final class KnownColumns {

  private final ReencryptionRegistry late;
  private final Supplier<WriteChecks> checks;
  private final Supplier<TableProblems> problems;
  private final List<Reencryption<?>> reencryptions = new ArrayList<>();
  private boolean isCollected;

  /**
   * Creates an empty list.
   *
   * @param late counts the columns that are found after startup
   */
  public KnownColumns(
      ReencryptionRegistry late, Supplier<WriteChecks> checks, Supplier<TableProblems> problems) {
    this.late = late;
    this.checks = checks;
    this.problems = problems;
  }

  /** How writes to the columns are checked. */
  public WriteChecks checks() {
    return checks.get();
  }

  /** Returns the collector of the findings for the columns' tables. */
  public TableProblems problems() {
    return problems.get();
  }

  /** Adds columns of one database. */
  public synchronized void add(List<AttributeColumn> columns, DataSource database) {
    List<Reencryption<?>> added =
        columns.stream().flatMap(each -> each.reencryptions(database, columns)).toList();
    reencryptions.addAll(added);
    if (isCollected) {
      added.forEach(late::register);
    }
  }

  /**
   * Returns the re-encryptions of the columns found so far. Later columns are registered when they
   * are added.
   */
  public synchronized List<Reencryption<?>> collect() {
    isCollected = true;
    return List.copyOf(reencryptions);
  }
}
