package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeysetStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the end of compromised keys. Such a key still decrypts after its replacement, so an
 * attacker can read its data and forge more, and no schedule ends it.
 */
public final class CompromisedKeys {

  /** What a team does before it schedules the destruction of a compromised encryption key. */
  public static final String BEFORE_SCHEDULING =
      "First move any data that your own code encrypts to the active key, dump the database, and run the drill with that dump.";

  private static final ProblemKind KEPT = ProblemKind.warning("compromised-key-kept");

  private CompromisedKeys() {}

  /** The next step for the compromised keys that still work, once the active key is replaced. */
  public static List<Problem> problems(KeysetSnapshot keyset, CountedData data) {
    return problems(keyset.metadata(), keyset::isEnabled, data);
  }

  /** Does the same without the keys, given which of them decrypt or verify. */
  public static List<Problem> problems(
      KeysetMetadata keyset, LongPredicate isEnabled, CountedData data) {
    KeyMetadata active = keyset.active();
    List<KeyMetadata> keys =
        keyset.keys().stream()
            .filter(key -> key.state() == KeyState.COMPROMISED && !active.compromised())
            .filter(key -> isEnabled.test(key.id()) && !KeyLife.isKept(key))
            .toList();
    return keys.isEmpty() ? List.of() : List.of(problem(keys, active, data));
  }

  private static Problem problem(List<KeyMetadata> keys, KeyMetadata active, CountedData data) {
    Map<Long, KeysetStatus.References> counts = data.lastCounts();
    Map<String, Long> rows = new TreeMap<>();
    keys.stream()
        .flatMap(key -> Stream.ofNullable(counts.get(key.id())))
        .forEach(
            counted ->
                counted.byData().forEach((name, count) -> rows.merge(name, count, Long::sum)));
    rows.values().removeIf(count -> count == 0);
    List<KeyMetadata> used =
        keys.stream().filter(key -> mayHaveData(key, counts.get(key.id()), active, data)).toList();
    KeysetStatus.Reencryption run = data.runs().status();
    boolean hasFailures = run != null && run.complete() && run.failed() > 0;
    boolean isMoved = run != null && run.complete() && !hasFailures;
    if (rows.isEmpty() && (used.isEmpty() || isMoved || !data.isReencrypted())) {
      return kept(keys, used.isEmpty() || isMoved);
    }
    // counts come and go during a run, and the log would repeat a finding that has them
    List<KeyMetadata> onceActive = used.stream().filter(key -> !KeyLife.wasOnlySpare(key)).toList();
    ProblemKind.Finding found =
        ProblemKind.COMPROMISED_DATA.of(
            "data %s %s",
            data.isReencrypted() ? "may still use" : "still uses",
            names(onceActive.isEmpty() ? used : onceActive));
    String what =
        rows.isEmpty()
            ? "the data"
            : rows.entrySet().stream()
                .map(each -> Text.number(each.getValue()) + " " + each.getKey())
                .collect(
                    Collectors.joining(
                        " and ",
                        counts.values().stream().allMatch(KeysetStatus.References::complete)
                            ? ""
                            : "at least ",
                        ""));
    boolean needsOwnCode =
        !rows.isEmpty()
            && data.status().stream()
                .noneMatch(it -> it.reencryptable() && rows.containsKey(it.name()));
    if (!data.isReencrypted() || needsOwnCode) {
      return ending(
          used,
          found.act(
              "Re-encrypt %s with your own code first. Then dump the database, and run the drill with that dump, before you schedule the destruction.",
              what));
    }
    Text toMove = Text.detail(what, "the data");
    RunState state = data.runs().state();
    if (state.proceeds() && state.awaitsInstance()) {
      return found.with(Remedy.act(RunState.NO_WORKER)).send(state.resumption());
    }
    return state.proceeds()
        ? found.waitFor("Latchkey re-encrypts %s now, on a running instance.", toMove)
        : found
            .act(
                "%s %s to the active key.",
                hasFailures ? "Repair the rows that failed, then move" : "Move", toMove)
            .send(Request.reencrypt());
  }

  /** Whether a key is compromised, and no count has shown that it has no data. */
  static boolean mayBeUsedBy(CountedData data) {
    KeyMetadata active = data.metadata().active();
    return active.compromised()
        || data.metadata().keys().stream()
            .filter(key -> key.state() == KeyState.COMPROMISED)
            .anyMatch(key -> mayHaveData(key, data.lastCounts().get(key.id()), active, data));
  }

  private static boolean mayHaveData(
      KeyMetadata key,
      KeysetStatus.@Nullable References counted,
      KeyMetadata active,
      CountedData data) {
    if (counted != null && counted.count() > 0) {
      return true;
    }
    Instant replaced = active.since();
    boolean isUnused =
        counted != null
            && counted.complete()
            && replaced != null
            && !counted.countedAt().isBefore(replaced);
    // a next column has the key of the spare until a run moves it
    return !isUnused && (!KeyLife.wasOnlySpare(key) || !data.pairs().isEmpty());
  }

  private static Problem kept(List<KeyMetadata> keys, boolean isUnused) {
    ProblemKind.Finding found = KEPT.of("%s can still be used to read or forge data", names(keys));
    return ending(
        keys,
        isUnused
            ? found.act(
                "%s Schedule the destruction only afterwards. It checks that no counted data is left.",
                BEFORE_SCHEDULING)
            : found.act(
                "Re-encrypt the data, if you have not done so, including any that your own code encrypts. Dump the database, and run the drill with that dump. Then schedule the destruction."));
  }

  private static Problem ending(List<KeyMetadata> keys, Problem problem) {
    for (KeyMetadata key : keys) {
      problem = problem.send(Request.scheduleDestroy(key.id()));
    }
    return problem;
  }

  private static Text names(List<KeyMetadata> keys) {
    return Text.detail(
        "the compromised " + Text.keys(keys.stream().map(KeyMetadata::id).toList()),
        "compromised keys");
  }
}
