package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.fields.judge.internal.Step;
import dev.latchkey.fields.judge.internal.Verdict;
import dev.latchkey.reencryption.internal.catalog.SqlName;
import dev.latchkey.reencryption.internal.dialect.ddl.Change;
import dev.latchkey.reencryption.internal.dialect.ddl.Ddl;
import dev.latchkey.reencryption.internal.dialect.ddl.Script;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The statements of all tables, between the deployments, with the numbers of the guide. */
final class Steps {

  private static final String PREPARE = "1. Run these before you deploy with Plaintext.WRITE.";
  private static final String WRITE =
      "2. Deploy with Plaintext.WRITE. Once no older instance runs, request reencrypt to"
          + " fill the indexes.";
  private static final String CONSTRAIN =
      "3. Run these after step 2 is complete, and before you deploy with Plaintext.ACCEPT.";
  private static final String ACCEPT =
      "4. Deploy with Plaintext.ACCEPT. Once no older instance runs, request reencrypt to"
          + " encrypt the rows.";
  private static final String REFUSE =
      "5. Deploy with Plaintext.REFUSE, which is the default: remove the mode.";
  private static final String REWRITE =
      "6. Run these once all rows are encrypted, to remove the plaintext from the files of"
          + " the tables. Logs and backups keep it until they expire.";
  private static final String BACK =
      "Run these once all rows are decrypted, and before you deploy the version without Latchkey.";

  /**
   * Statements under the heading that says when to run them.
   *
   * @param id the number of their step, or {@code back}
   */
  record Migration(String id, String heading, Script script) {

    /** As a file of SQL has it. */
    List<String> lines() {
      List<String> lines = new ArrayList<>(List.of("-- " + heading));
      if (script.isEmpty()) {
        lines.add("--    No statement is needed.");
      }
      script.effects().forEach(each -> lines.add("--    " + inOneLine(each)));
      script.statements().forEach(each -> lines.add(each + ";"));
      return lines;
    }
  }

  private final boolean isWayBack;
  private final boolean isConcurrent;
  private final Map<Step, Script> scripts = new EnumMap<>(Step.class);
  private final Set<Step> heldBack = EnumSet.noneOf(Step.class);
  private final List<Change> rewrites = new ArrayList<>();

  Steps(boolean isWayBack, boolean isConcurrent) {
    this.isWayBack = isWayBack;
    this.isConcurrent = isConcurrent;
  }

  /** A name or an ID must neither end a comment nor control a terminal. */
  static String inOneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
  }

  void add(Verdict verdict) {
    for (Step step : Step.values()) {
      List<Change> changes = verdict.changes(step);
      scripts.merge(
          step,
          isConcurrent ? verdict.ddl().concurrentScript(changes) : verdict.ddl().script(changes),
          Script::then);
    }
  }

  /** Adds a table to the last step. */
  void rewrite(String table, Ddl ddl) {
    rewrites.addAll(ddl.rewrite(SqlName.of(table)));
  }

  /** Notes that the statements of a step would fail or do harm now. */
  void holdBack(Step step) {
    heldBack.add(step);
  }

  /** The steps from the first one that may remain. */
  List<String> lines() {
    Migration prepare = migration(Step.PREPARE);
    Migration constrain = migration(Step.CONSTRAIN);
    if (isWayBack) {
      return constrain.script.isEmpty() ? List.of() : constrain.lines();
    }
    List<String> lines = new ArrayList<>();
    if (!prepare.script.isEmpty() || !constrain.script.isEmpty()) {
      lines.addAll(prepare.lines());
      lines.add("-- " + WRITE);
      lines.addAll(constrain.lines());
      lines.add("-- " + ACCEPT);
      lines.add("-- " + REFUSE);
    }
    if (!rewrites.isEmpty()) {
      lines.addAll(
          new Migration("6", REWRITE, Script.of(rewrites, List.of(), Ddl.statements(rewrites)))
              .lines());
    }
    return lines;
  }

  /** The first step that has statements, unless something holds it back. */
  Optional<Migration> next() {
    return Stream.of(Step.values())
        .filter(step -> !migration(step).script.isEmpty())
        .findFirst()
        .filter(step -> !heldBack.contains(step))
        .map(this::migration);
  }

  private Migration migration(Step step) {
    Script script = scripts.getOrDefault(step, Script.EMPTY);
    return isWayBack
        ? new Migration("back", BACK, script)
        : new Migration(
            String.valueOf(step.number()), step == Step.PREPARE ? PREPARE : CONSTRAIN, script);
  }
}
