package dev.latchkey.fields.internal.watch;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.FailedReads;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.PlaintextPolicy;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.internal.problem.UnguardedRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns what is known about rows into problems, each with its fix. */
final class RowProblems {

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

  private static final ProblemKind INDEX_KEY_UNKNOWN = ProblemKind.critical("index-key-unknown");

  private RowProblems() {}

  /**
   * The problems of a column.
   *
   * @param plainTenants the tenants in which a probe has found mostly plaintext
   * @param admitsDuplicates whether a unique key misses the plaintext rows
   */
  static Stream<Problem> of(
      WatchedColumn count, List<String> plainTenants, boolean admitsDuplicates) {
    Pass.Result known = count.known();
    Tally tally = known == null ? Tally.EMPTY : known.tally();
    String what = count.column().what();
    ValueCipher<?> cipher = count.cipher();
    List<Problem> problems = new ArrayList<>();
    if (admitsDuplicates) {
      problems.add(UnguardedRows.of(what + " that have no blind index yet"));
    }
    if (cipher != null && !plainTenants.isEmpty()) {
      problems.add(plaintextOf(plainTenants, tally.plaintext(), what, cipher));
    } else if (known != null
        && cipher != null
        && tally.plaintext().exist()
        && !cipher.writesPlaintext()) {
      Problem left = plaintext(known, what, cipher);
      problems.add(admitsDuplicates ? left.risking(UnguardedRows.RISK) : left);
    }
    if (known != null && tally.keyMissing().exist()) {
      problems.add(keyMissing(atLeast(known) + tally.keyMissing().among(what)));
    }
    if (known != null && cipher != null && tally.rejected().exist()) {
      problems.add(undecryptable(known, what));
    }
    if (count.isOfNextIndexes() && tally.unusable().exist()) {
      problems.add(withoutNextIndex(tally.unusable(), what));
    }
    if (tally.stale().exist()) {
      problems.add(stale(tally.stale(), what));
    }
    if (known != null
        && known.failure() != null
        && count.failures() > 1) { // one failure may be a failover
      problems.add(unknown(known.failure(), what));
    }
    return problems.stream().map(each -> each.about(Subject.keyset(count.column().keyset())));
  }

  private static String atLeast(Pass.Result known) {
    return known.isComplete() ? "" : "at least ";
  }

  /** No run encrypts plaintext unasked: a user who can write the table could forge values. */
  private static Problem plaintext(Pass.Result known, String what, ValueCipher<?> cipher) {
    SomeRows rows = known.tally().plaintext();
    long sound = known.tally().sound();
    if (cipher.acceptsPlaintext()) {
      FormerCipher converter = cipher.former();
      return PLAINTEXT_LEFT
          .of(
              "%s is left in %s%s of the %s",
              converter == null ? "plaintext" : "text written by " + converter,
              atLeast(known),
              rows.count(),
              what)
          .send(Request.reencrypt())
          .risking(
              "If an instance still writes plaintext, you have to re-encrypt again afterwards.");
    }
    ProblemKind.Finding found =
        (SomeRows.areStrays(rows.count(), sound) ? PLAINTEXT_STRAY : PLAINTEXT_REFUSED)
            .of(
                "%s%s cannot be read or found, because the column refuses plaintext",
                atLeast(known), rows.among(what));
    return rows.count() > SomeRows.NAMED && sound == 0
        ? found.act(
            "Deploy with `%s=write` if a version without encryption still runs, and otherwise with `accept`. Then follow the steps that `latchkey encrypt-column` prints.%s",
            modeProperty(cipher), cipher.adviceOnOtherCode())
        : found
            .act(
                "Check that the values are genuine, and were not saved again.%s",
                cipher.adviceOnOtherCode())
            .send(Request.reencrypt().withProperty(modeProperty(cipher) + "=accept"));
  }

  /** A search of an unknown tenant may miss these rows, so they are reported before any count. */
  private static Problem plaintextOf(
      List<String> tenants, SomeRows counted, String what, ValueCipher<?> cipher) {
    return PLAINTEXT_REFUSED
        .of(
            "%s cannot be read or found, because the column refuses plaintext, and most rows of %s are plaintext",
            counted.exist() ? "at least " + counted.among(what) : what, named(tenants))
        .act(
            "Check that the values are genuine, and were not saved again. If a version without encryption still runs, follow the steps that `latchkey encrypt-column` prints instead.%s",
            cipher.adviceOnOtherCode())
        .send(Request.reencrypt().withProperty(modeProperty(cipher) + "=accept"));
  }

  private static String named(List<String> tenants) {
    return tenants.stream()
        .limit(SomeRows.NAMED)
        .collect(
            Collectors.joining(
                ", tenant ", "tenant ", tenants.size() > SomeRows.NAMED ? ", and more" : ""));
  }

  static String modeProperty(ValueCipher<?> cipher) {
    return PlaintextPolicy.MODES + "." + cipher.name().toLowerCase(Locale.ROOT);
  }

  /** The problem of a column that is not counted. */
  static Problem keyMissing(WatchedColumn values) {
    return keyMissing(values.column().what()).about(Subject.keyset(values.column().keyset()));
  }

  private static Problem keyMissing(String rows) {
    return ROWS_UNDECRYPTABLE
        .of(
            "keys are missing: %s cannot be decrypted, because the keyset has never had their key",
            rows)
        .with(MissingKeys.REMEDY);
  }

  /** A problem of an index whose values cannot be read, so that no run can compute it. */
  static Problem awaitingKeys(Problem problem) {
    return List.of(INDEX_MISSING, INDEX_STRAY, NEXT_INDEX_MISSING).contains(problem.kind())
        ? problem.with(MissingKeys.KEYS_FIRST)
        : problem;
  }

  private static Problem undecryptable(Pass.Result known, String what) {
    Map<Long, Long> ended = new TreeMap<>(known.tally().byKey());
    ended.keySet().retainAll(known.keys().ended().keySet());
    SomeRows rows = known.tally().rejected();
    ProblemKind.Finding found =
        ROWS_UNDECRYPTABLE.of("%s%s cannot be decrypted", atLeast(known), rows.among(what));
    if (ended.isEmpty()) {
      return found
          .act(
              "Their key is destroyed or unknown. %s An instance that still has the key also writes it back if you %s. Open a snapshot of the store only with a copy of the application.%s",
              LostKeys.ADVICE,
              Request.restore(),
              known.tally().sound() > 0
                  ? ""
                  : " No row decrypts: first check that this store belongs to this database.")
          .risking("Restoring that snapshot in place can lose all newer keys.");
    }
    long key = Collections.min(ended.keySet());
    UsableKeys.Ended state = requireNonNull(known.keys().ended().get(key));
    return switch (state.state()) {
      case DISABLED ->
          found
              .act("Make key %s usable, and move its rows.", key)
              .send(Request.enable(key).to(state.keyset()))
              .send(Request.reencrypt());
      case DESTROY_SCHEDULED ->
          found
              .act("Make key %s usable, and move its rows.", key)
              .send(Request.cancelDestroy(key).to(state.keyset()))
              .send(Request.reencrypt());
      default ->
          found
              .act("Stop rejecting the compromised key %s, then %s.", key, Request.reencrypt())
              .risking("Values that were forged with that key are accepted.");
    };
  }

  private static Problem stale(SomeRows rows, String what) {
    return INDEX_STALE
        .of(
            "the index differs from its value in at least %s, so searches and unique constraints may miss them",
            rows.among(what))
        .send(Request.reencrypt());
  }

  private static Problem withoutNextIndex(SomeRows rows, String what) {
    return NEXT_INDEX_MISSING
        .of("at least %s have no next index yet, or an index of an unusable key", rows.among(what))
        .send(Request.reencrypt())
        .risking("The run must be repeated if an instance still lacks nextColumn.");
  }

  /** The remedy for indexes of a key that this instance lacks. */
  static Remedy toGetKeys() {
    return Remedy.act(
        Text.of(
            "Check that this instance reaches the store. If the store was restored from a backup, %s to an instance that has the newer keys. If none has them, %s.",
            Request.restore(), Request.reencrypt()));
  }

  static String ofUnknownKeys(SomeRows rows, String what) {
    return "at least %s are indexed with a key that this instance does not have"
        .formatted(rows.among(what));
  }

  private static Problem unguarded(IndexPair.Unguarded found, IndexPair pair) {
    String what = pair.what();
    if (!found.unknown().exist()) {
      return UnguardedRows.UNGUARDED
          .of(
              "at least %s have a current key in neither column, so a unique index accepts their values again",
              found.rows().among(what))
          .act(
              "Pause writes to it with Spring Data JDBC or plain SQL until the re-encryption, which starts automatically, is complete and no row has failed.");
    }
    return INDEX_KEY_UNKNOWN
        .of(
            "%s, so %s",
            ofUnknownKeys(found.unknown(), what),
            found.isRefused()
                ? "it refuses to write or search the index"
                : "searches and unique constraints may miss them")
        .with(pair.valuesMissKeys() ? MissingKeys.KEYS_FIRST : toGetKeys());
  }

  /** Describes a count that has failed. Only our own messages are known to contain no value. */
  private static Problem unknown(RuntimeException failure, String what) {
    ProblemKind.Finding found = ROWS_UNKNOWN.of("it is unknown whether all %s are usable", what);
    return failure instanceof LatchkeyException known
        ? found.because(known)
        : found.act("Remove the cause of the %s.", failure.getClass().getName());
  }

  static Stream<Problem> ofPair(IndexPair pair) {
    return Stream.concat(
            pair.unguarded().map(rows -> unguarded(rows, pair)).stream(),
            pair.failure().map(failure -> unknown(failure, pair.what())).stream())
        .map(each -> each.about(Subject.keyset(pair.next().keyset())));
  }

  /** One problem for all tenants whose gaps have the same effect. */
  static Stream<Problem> of(IndexCoverage coverage) {
    String what = coverage.index().direct().what();
    Map<SearchRule.Effect, SomeRows> gaps = new TreeMap<>();
    coverage.gaps().stream()
        .filter(gap -> gap.rows().exist())
        .forEach(gap -> gaps.merge(gap.effect(), gap.rows(), SomeRows::plus));
    return Stream.concat(
            gaps.entrySet().stream()
                .map(each -> unindexed(each.getValue(), each.getKey(), coverage)),
            coverage.failure().map(failure -> unknown(failure, what)).stream())
        .map(each -> each.about(Subject.keyset(coverage.index().keyset())));
  }

  private static Problem unindexed(
      SomeRows rows, SearchRule.Effect effect, IndexCoverage coverage) {
    String what = coverage.index().direct().what();
    String refused =
        coverage.knownRefusal(Optional.empty()).isPresent()
            ? "searches are refused"
            : "for %s, searches are refused or miss them"
                .formatted(named(coverage.tenantsWith(effect)));
    return (effect == SearchRule.Effect.MISSES_FEW ? INDEX_STRAY : INDEX_MISSING)
        .of(
            "at least %s have no index yet, or an index of an unusable key, so %s",
            rows.among(what),
            effect.refuses()
                ? refused + ", and unique constraints miss them"
                : "searches and unique constraints miss them")
        .send(Request.reencrypt());
  }

  static Problem of(FailedReads.Failure read) {
    if (read.isWidespread()) {
      return READS_FAILING
          .of("many values of %s cannot be read, most recently: %s", read.column(), read.message())
          .act(
              "Check the mode, the mapping and the keyset of the column before you change any row.")
          .about(Subject.keyset(read.keyset()));
    }
    ProblemKind.Finding found =
        READ_FAILED.of("a read has failed within the last hour: %s", read.message());
    return (read.cause() == FailedReads.Cause.CONTENT
            ? found.act("Replace the value, or restore it from a backup.")
            : found.act("To find all such rows, %s.", Request.count()))
        .about(Subject.keyset(read.keyset()));
  }
}
