package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import dev.latchkey.reencryption.internal.AllowedTriggers.Undecided;
import dev.latchkey.sql.internal.dialect.RowErrors;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a re-encryption before its first write while it would fire an update trigger about which
 * the team has not decided.
 *
 * <p>A table is <em>urgent</em> if stopping would do more harm: after a compromise, if the run is
 * under way, or while searches or a unique constraint wait for the index of encrypted rows. A run
 * writes its urgent tables, unless a trigger would see plaintext, and leaves only the others. A run
 * for {@link MissedRows} has no urgent tables, since no operator has asked for it.
 *
 * <p>Triggers that Latchkey cannot see hold back only plaintext rows, and none after a compromise.
 */
final class TriggerHolds<P> implements RunHolds<P> {

  /** The rows that a question is about. A row is plaintext if any of its encrypted columns is. */
  enum Content {
    ANY,
    PLAINTEXT,
    CIPHERTEXT
  }

  /** What the decision rests on. {@link TriggerFacts} describes each method. */
  interface Facts<P> {
    AllowedTriggers allowed();

    List<Undecided> undecided(P part);

    List<Undecided> unseen(P part);

    boolean changes(P part, Content content, BooleanSupplier isStopped);

    Filter withoutPlaintext(P part);

    boolean isAwaited(P part);

    boolean followsCompromise();

    boolean isRegistered();

    boolean remembersRows();

    void forget();
  }

  private static final Logger logger = LoggerFactory.getLogger(TriggerHolds.class);

  private final Facts<P> facts;
  private final boolean hasExceptions;
  private final BooleanSupplier isStopped;

  /** The triggers that hold back each table that has been judged; empty if none does. */
  private final Map<List<P>, List<Undecided>> judged = new LinkedHashMap<>();

  private final Map<P, List<Undecided>> catalog = new HashMap<>();

  private Predicate<List<P>> isUnderWay = table -> false;

  TriggerHolds(Facts<P> facts, boolean hasExceptions, BooleanSupplier isStopped) {
    this.facts = facts;
    this.hasExceptions = hasExceptions;
    this.isStopped = isStopped;
  }

  @Override
  public void examine(List<List<P>> tables, Predicate<List<P>> underWay) {
    isUnderWay = underWay;
    boolean usesOlderAnswers = facts.remembersRows();
    tables.forEach(table -> orLater(() -> !judge(table).isEmpty()));
    if (!objections().isEmpty()) {
      if (tables.stream().noneMatch(it -> orLater(() -> judge(it).isEmpty() && isUrgent(it)))) {
        throw refusal(objections());
      }
      return;
    }
    facts.forget();
    if (usesOlderAnswers) { // they may keep a run stopped, but must not let it write
      judged.clear();
      examine(tables, underWay);
    }
  }

  /** A table that fails does not hold up the others, and is judged again before its pass. */
  private static boolean orLater(BooleanSupplier question) {
    try {
      return question.getAsBoolean();
    } catch (RuntimeException ex) {
      logger.debug("The triggers of a table are judged later: {}", ex.getClass().getName());
      return false;
    }
  }

  @Override
  public void require(List<P> table) {
    if (!judge(table).isEmpty()) {
      throw refusal(objections());
    }
  }

  @Override
  public Optional<Left> leftIn(P part, List<P> table) {
    List<Undecided> unseen =
        table.stream().flatMap(it -> undecided(it).stream()).filter(Undecided::isUnseen).toList();
    return unseen.isEmpty()
            || (hasExceptions && facts.followsCompromise())
            || !changesPlaintext(table)
        ? Optional.empty()
        : Optional.of(new Left(facts.withoutPlaintext(part), refusal(unseen)));
  }

  private List<Undecided> judge(List<P> table) {
    List<Undecided> known = judged.get(table);
    if (known != null) {
      return known;
    }
    List<Undecided> fired = new ArrayList<>();
    for (P part : table) {
      List<Undecided> triggers = undecided(part).stream().filter(it -> !it.isUnseen()).toList();
      if (!triggers.isEmpty() && facts.changes(part, Content.ANY, isStopped)) {
        fired.addAll(triggers);
      }
    }
    if (!fired.isEmpty() && isUrgent(table) && !changesPlaintext(table)) {
      logger.warn(
          "The re-encryption of table {} cannot wait, and fires these triggers: {}",
          fired.get(0).table(),
          String.join(", ", fired.stream().map(Undecided::name).distinct().toList()));
      fired.clear();
    }
    judged.put(table, fired);
    return fired;
  }

  /** If the database refuses to show its catalog, the triggers are unknown. */
  private List<Undecided> undecided(P part) {
    try {
      return catalog.computeIfAbsent(part, facts::undecided);
    } catch (LatchkeyException ex) {
      if (!(ex.getCause() instanceof SQLException) || RowErrors.isOutage(ex)) {
        throw ex;
      }
      return facts.unseen(part);
    }
  }

  private boolean isUrgent(List<P> table) {
    return hasExceptions
        && (facts.followsCompromise()
            || isUnderWay.test(table)
            || table.stream()
                .anyMatch(
                    it -> facts.isAwaited(it) && facts.changes(it, Content.CIPHERTEXT, isStopped)));
  }

  private boolean changesPlaintext(List<P> table) {
    return table.stream().anyMatch(it -> facts.changes(it, Content.PLAINTEXT, isStopped));
  }

  private List<Undecided> objections() {
    return judged.values().stream().flatMap(List::stream).toList();
  }

  /** The status shows only the message of a failure, so that has the ways out. */
  private LatchkeyException refusal(List<Undecided> triggers) {
    return new LatchkeyException(
        facts.allowed().objection(triggers),
        facts.isRegistered()
            ? "Take one of these two ways."
            : "If the Reencryption is not a bean, pass the value of that property to withAllowedTriggers.");
  }
}
