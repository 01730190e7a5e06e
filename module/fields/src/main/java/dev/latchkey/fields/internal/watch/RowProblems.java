package dev.latchkey.fields.internal.watch;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.FailedReads;
import dev.latchkey.fields.internal.value.PlaintextPolicy;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns what is known about rows into problems, each with its fix. */
final class RowProblems {

  static final String REENCRYPT = "{\"action\": \"reencrypt\"}";

  private static final ProblemKind PLAINTEXT_REFUSED = ProblemKind.critical("plaintext-refused");

  private static final ProblemKind PLAINTEXT_STRAY = ProblemKind.warning("plaintext-stray");

  private static final ProblemKind PLAINTEXT_LEFT = ProblemKind.info("plaintext-left");

  private static final ProblemKind ROWS_UNDECRYPTABLE = ProblemKind.critical("rows-undecryptable");

  private static final ProblemKind ROWS_UNKNOWN = ProblemKind.warning("rows-unknown");

  private static final ProblemKind READ_FAILED = ProblemKind.warning("read-failed");
  private static final ProblemKind READS_FAILING = ProblemKind.critical("reads-failing");

  private static final ProblemKind INDEX_MISSING = ProblemKind.critical("index-missing");

  private static final ProblemKind INDEX_STRAY = ProblemKind.warning("index-stray");

  private static final ProblemKind INDEX_STALE = ProblemKind.warning("index-stale");

  private static final ProblemKind NEXT_INDEX_MISSING = ProblemKind.warning("next-index-missing");
  private static final ProblemKind INDEX_UNGUARDED = ProblemKind.critical("index-unguarded");
  private static final ProblemKind INDEX_KEY_UNKNOWN = ProblemKind.critical("index-key-unknown");

  static final String TO_GET_KEYS =
      "If this instance cannot reach the store, reconnect it. If the store was restored from a backup, send \"restore\" to an instance that has the newer keys. If no instance has the key, send "
          + REENCRYPT
          + ".";

  private RowProblems() {}

  static Stream<Problem> of(WatchedColumn count) {
    Pass.Result known = count.known();
    if (known == null) {
      return Stream.empty();
    }
    Tally tally = known.tally();
    String what = count.column().what();
    ValueCipher<?> cipher = count.cipher();
    List<Problem> problems = new ArrayList<>();
    if (cipher != null && tally.plaintext().exist() && !cipher.writesPlaintext()) {
      problems.add(plaintext(tally, what, cipher));
    }
    if (cipher != null && tally.unusable().exist()) {
      problems.add(undecryptable(known, what));
    }
    if (count.isOfNextIndexes() && tally.unusable().exist()) {
      problems.add(withoutNextIndex(tally.unusable(), what));
    }
    if (tally.stale().exist()) {
      problems.add(stale(tally.stale(), what));
    }
    if (known.failure() != null && count.failures() > 1) { // one failure may be a failover
      Problem unknown = unknown(known.failure(), what);
      problems.add(
          unknown.withText(
              unknown.text()
                  + " If this instance cannot count, set `latchkey.fields.count-interval=0`."));
    }
    return problems.stream().map(each -> each.about(Subject.keyset(count.column().keyset())));
  }

  private static Problem plaintext(Tally tally, String what, ValueCipher<?> cipher) {
    if (cipher.acceptsPlaintext()) {
      return PLAINTEXT_LEFT
          .problem(
              "plaintext is left in %s of the %s. When no instance writes plaintext, send"
                  .formatted(tally.plaintext().count(), what))
          .withRequest(REENCRYPT);
    }
    String found =
        "%s cannot be read or found, because the column refuses plaintext. A unique index does not see such a value, so check that it was not saved again. "
            .formatted(tally.plaintext().among(what));
    long rows = tally.plaintext().count();
    String inRollout =
        rows > SomeRows.NAMED && tally.sound() == 0
            ? "If a version without encryption still runs, deploy with `%s=write`. "
                .formatted(modeProperty(cipher))
            : "";
    return (SomeRows.areStrays(rows, tally.sound()) ? PLAINTEXT_STRAY : PLAINTEXT_REFUSED)
        .problem(found + inRollout + toEncrypt(cipher));
  }

  /**
   * Returns the advice for encrypting plaintext rows. No run encrypts plaintext unasked: a user who
   * can write the table could forge values.
   */
  static String toEncrypt(ValueCipher<?> cipher) {
    return ("If the values are genuine, restart an instance with `%s=accept`, send it %s, and remove"
            + " the property when the run is complete.")
        .formatted(modeProperty(cipher), REENCRYPT);
  }

  static String modeProperty(ValueCipher<?> cipher) {
    return PlaintextPolicy.MODES + "." + cipher.name().toLowerCase(Locale.ROOT);
  }

  private static Problem undecryptable(Pass.Result known, String what) {
    Map<Long, Long> ended = new TreeMap<>(known.tally().byKey());
    ended.keySet().removeAll(known.keys().enabled());
    SomeRows rows = known.tally().unusable();
    StringBuilder text = new StringBuilder(rows.among(what) + " cannot be decrypted.");
    if (!ended.isEmpty()) {
      text.append(
          (" To make key %s usable, send \"enable\" or \"cancel-destroy\", or stop rejecting"
                  + " compromised keys, depending on its state. Then send \"reencrypt\".")
              .formatted(
                  ended.keySet().stream()
                      .map(String::valueOf)
                      .collect(Collectors.joining(" and "))));
    }
    if (rows.count() > ended.values().stream().mapToLong(Long::longValue).sum()) {
      text.append(
          " For a key that is destroyed or unknown, send \"restore\" to an instance that still has"
              + " it. An older backup of the store may have it too, but restoring that in place can"
              + " lose all newer keys: open it with a copy of the application and its database."
              + " Otherwise, replace the values.");
    }
    return ROWS_UNDECRYPTABLE.problem(text.toString());
  }

  private static Problem stale(SomeRows rows, String what) {
    return INDEX_STALE
        .problem(
            ("the index differs from its value in at least %s, as after a change of normalization"
                    + " or an update in SQL. A search may miss such a row or find it by an earlier"
                    + " value, and a unique constraint accepts its value again. To compute all"
                    + " indexes again, send")
                .formatted(rows.among(what)))
        .withRequest(REENCRYPT);
  }

  private static Problem withoutNextIndex(SomeRows rows, String what) {
    return NEXT_INDEX_MISSING
        .problem(
            "at least %s have no next index yet, or an index of an unusable key. When all instances have nextColumn and no run is in progress, send"
                .formatted(rows.among(what)))
        .withRequest(REENCRYPT);
  }

  static String ofUnknownKeys(SomeRows rows, String what) {
    return "at least %s are indexed with a key that this instance does not have"
        .formatted(rows.among(what));
  }

  private static Problem unguarded(IndexPair.Unguarded found, String what) {
    if (!found.unknown().exist()) {
      return INDEX_UNGUARDED.problem(
          "at least %s have a current key in neither column, as after a restore or a forced rotation. A unique index accepts their values again. Pause writes to it until the re-encryption, which starts automatically, is complete and no row has failed."
              .formatted(found.rows().among(what)));
    }
    return INDEX_KEY_UNKNOWN.problem(
        "%s. %s. %s"
            .formatted(
                ofUnknownKeys(found.unknown(), what),
                found.isRefused()
                    ? "This instance refuses to write or search the index"
                    : "A unique index accepts their values again, and a search may miss them",
                TO_GET_KEYS));
  }

  /** Describes a count that has failed. Only our own messages are known to contain no value. */
  private static Problem unknown(RuntimeException failure, String what) {
    return ROWS_UNKNOWN.problem(
        "it is unknown whether all %s are usable: %s"
            .formatted(
                what,
                failure instanceof LatchkeyException known
                    ? known.getMessage() + ". " + known.action()
                    : failure.getClass().getName() + ". Remove the cause of that exception."));
  }

  static Stream<Problem> ofPair(IndexPair pair) {
    return Stream.concat(
            pair.unguarded().map(rows -> unguarded(rows, pair.what())).stream(),
            pair.failure().map(failure -> unknown(failure, pair.what())).stream())
        .map(each -> each.about(Subject.keyset(pair.next().keyset())));
  }

  /** One problem for all tenants whose gaps have the same effect. */
  static Stream<Problem> of(IndexCoverage coverage) {
    String what = coverage.index().direct().what();
    Map<IndexCoverage.Effect, SomeRows> gaps = new TreeMap<>();
    coverage.gaps().forEach(gap -> gaps.merge(gap.effect(), gap.rows(), SomeRows::plus));
    return Stream.concat(
            gaps.entrySet().stream().map(each -> unindexed(each.getValue(), each.getKey(), what)),
            coverage.failure().map(failure -> unknown(failure, what)).stream())
        .map(each -> each.about(Subject.keyset(coverage.index().keyset())));
  }

  private static Problem unindexed(SomeRows rows, IndexCoverage.Effect effect, String what) {
    return (effect == IndexCoverage.Effect.MISSES_FEW ? INDEX_STRAY : INDEX_MISSING)
        .problem(
            ("at least %s have no index yet, or an index of an unusable key. %s, and a unique"
                    + " constraint accepts their values again. To compute the indexes, send")
                .formatted(
                    rows.among(what),
                    effect == IndexCoverage.Effect.REFUSED
                        ? "Searches of JPA are refused, SQL of your own misses these rows"
                        : "A search misses these rows"))
        .withRequest(REENCRYPT);
  }

  static Problem of(FailedReads.Failure read) {
    if (read.isWidespread()) {
      return READS_FAILING
          .problem(
              ("many values of %s cannot be read. Check the mode and the mapping of the column, and"
                      + " its keyset, before you change any row. The last failure: %s.")
                  .formatted(read.column(), read.message()))
          .about(Subject.keyset(read.keyset()));
    }
    return READ_FAILED
        .problem(
            "a read has failed within the last hour: %s.%s"
                .formatted(
                    read.message(),
                    read.cause() == FailedReads.Cause.CONTENT
                        ? " Replace the value, or restore it from a backup."
                        : ""))
        .about(Subject.keyset(read.keyset()));
  }
}
