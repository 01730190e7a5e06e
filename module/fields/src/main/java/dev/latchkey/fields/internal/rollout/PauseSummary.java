package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The remaining risks and steps once the migration of a pause is saved. */
record PauseSummary(RolloutPlan plan, Pause pause) {

  /**
   * The risks that no column's report has, and the steps.
   *
   * @param hasModeProperty whether a property already sets the mode of an attribute
   */
  Stream<String> lines(Predicate<AttributeDescription> hasModeProperty) {
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(pause.space());
    if (pause.createsStore()) {
      lines.add(
          "The migration also creates the keysets' table. If you lost that table, restore it from a backup.");
    }
    if (plan.takesTextForValues(Stage.ENCRYPT)) {
      lines.add(
          "If your code already encrypts these rows, first follow Latchkey's docs/fields/converters.md.");
    }
    plan.before(Stage.ENCRYPT)
        .filter(each -> each.mode() != Plaintext.ACCEPT)
        .filter(each -> !pause.prepares(each) || hasModeProperty.test(each.attribute()))
        .forEach(each -> lines.add(RolloutPlan.toAccept(each, pause)));
    lines.add(
        "Next, read the migration's comments. Scale to zero, disable automatic rollbacks, dump the database, run the migration unless startup does, and deploy.");
    step(
        "Back up the new keys:",
        Stream.of(plan.action("backup") + " --latchkey.output=DIRECTORY"),
        lines);
    step(
        "Encrypt the rows%s:".formatted(pausedWrites()),
        keysets().map(each -> plan.request(each, false)),
        lines);
    step(
        "Erase the old plaintext, outside a transaction. This locks the table:",
        Ddl.statements(plan.rewrites()).stream().map(each -> each + ";"),
        lines);
    step(
        "Once all rows are encrypted, stop accepting plaintext:",
        plan.before(Stage.REFUSE).map(RolloutPlan::toRefuse),
        lines);
    step(
        "Optional: drop these indexes once no environment accepts plaintext or needs a rollback:",
        plan.all().flatMap(each -> each.leftovers().statements().stream()).map(each -> each + ";"),
        lines);
    return lines.stream().map(Lines::inOneLine);
  }

  private Stream<String> keysets() {
    return Stream.concat(
        plan.all().flatMap(TablePlan::alteredIndexes).map(each -> each.keyset()),
        plan.before(Stage.ENCRYPT).map(each -> each.attribute().keyset()));
  }

  private String pausedWrites() {
    return plan.all().flatMap(TablePlan::alteredIndexes).findAny().isPresent()
        ? ". Keep all writes paused until each command has succeeded"
        : plan.all()
            .flatMap(TablePlan::uniqueAfterRun)
            .map(each -> each.attribute().toString())
            .reduce((first, second) -> first + ", " + second)
            .map(". Keep writes to %s paused until reencrypt has succeeded"::formatted)
            .orElse("");
  }

  /** Adds nothing if the step has no command. */
  private static void step(String heading, Stream<String> commands, List<String> lines) {
    List<String> indented = commands.distinct().map("    "::concat).toList();
    if (!indented.isEmpty()) {
      lines.add(heading);
      lines.addAll(indented);
    }
  }
}
