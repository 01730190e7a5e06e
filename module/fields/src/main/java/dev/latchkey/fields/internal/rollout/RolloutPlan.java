package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.fields.internal.schema.Verdict;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.Script;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The statements of all tables, between the deployments, with the numbers of the guide. */
final class RolloutPlan {

  private static final String REWRITE =
      "6. Run these once all rows are encrypted, to remove the plaintext from the files of"
          + " the tables. Logs and backups keep it until they expire.";

  private final Procedure requested;
  private final boolean isConcurrent;
  private final Map<Step, Script> scripts = new EnumMap<>(Step.class);
  private final Set<Step> heldBack = EnumSet.noneOf(Step.class);
  private final List<Change> rewrites = new ArrayList<>();

  /** The columns that have yet to be encrypted, or need statements for that. */
  private final Set<String> rollingOut = new HashSet<>();

  /** The columns whose next column needs statements. */
  private final Set<ColumnNeeds> gettingNext = new LinkedHashSet<>();

  RolloutPlan(Procedure requested, boolean isConcurrent) {
    this.requested = requested;
    this.isConcurrent = isConcurrent;
  }

  /** Notes that a column has plaintext rows, or is written as plaintext. */
  void notePlaintext(AttributeDescription attribute) {
    rollingOut.add(attribute.qualifiedTable() + "." + attribute.column());
  }

  /** A table that is already encrypted must not be sent through Plaintext.WRITE again. */
  private Procedure guide() {
    return requested == Procedure.ENCRYPT && rollingOut.isEmpty() && !gettingNext.isEmpty()
        ? Procedure.ADD_NEXT_COLUMN
        : requested;
  }

  void add(Verdict verdict) {
    for (Finding each : verdict.only(Finding::belongsToScript).findings()) {
      if (each.isOfNextColumn()) {
        gettingNext.add(each.column());
      } else {
        rollingOut.add(each.column().toString());
      }
    }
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
    MigrationFile prepare = migration(Step.PREPARE);
    MigrationFile constrain = migration(Step.CONSTRAIN);
    if (requested == Procedure.DECRYPT) {
      return constrain.script().isEmpty() ? List.of() : constrain.lines();
    }
    List<String> lines = new ArrayList<>();
    if (!prepare.script().isEmpty() || !constrain.script().isEmpty()) {
      lines.addAll(prepare.lines());
      lines.add("-- " + guide().headings().get(1));
      toDeploy().forEach(each -> lines.add("--    " + Lines.inOneLine(each)));
      lines.addAll(constrain.lines());
      guide().headings().stream()
          .skip(Step.CONSTRAIN.number())
          .forEach(each -> lines.add("-- " + each));
    }
    if (!rewrites.isEmpty() && (lines.isEmpty() || guide() == Procedure.ENCRYPT)) {
      lines.addAll(
          new MigrationFile("6", REWRITE, Script.of(rewrites, List.of(), Ddl.statements(rewrites)))
              .lines());
    }
    return lines;
  }

  /** How to take step 2. One deployment can encrypt some columns, and give others a next column. */
  private List<String> toDeploy() {
    List<String> lines = new ArrayList<>();
    if (guide() == Procedure.ENCRYPT) {
      lines.add("The mode of a column: latchkey.fields.plaintext.TABLE.COLUMN=write");
      lines.add("The request: " + IndexAndHistory.request("NAME", false));
    }
    for (ColumnNeeds each : gettingNext) {
      if (!rollingOut.contains(each.toString())) {
        lines.add(
            "%s only gets its nextColumn, and keeps its mode. Fill that column: %s"
                .formatted(
                    each, IndexAndHistory.request(requireNonNull(each.index()).keyset(), false)));
      }
    }
    return lines;
  }

  /** The first step that has statements, unless something holds it back. */
  Optional<MigrationFile> next() {
    return Stream.of(Step.values())
        .filter(step -> !migration(step).script().isEmpty())
        .findFirst()
        .filter(step -> !heldBack.contains(step))
        .map(this::migration);
  }

  private MigrationFile migration(Step step) {
    Script script = scripts.getOrDefault(step, Script.EMPTY);
    List<String> headings = guide().headings();
    return requested == Procedure.DECRYPT
        ? new MigrationFile("back", headings.get(0), script)
        : new MigrationFile(String.valueOf(step.number()), headings.get(step.number() - 1), script);
  }
}
