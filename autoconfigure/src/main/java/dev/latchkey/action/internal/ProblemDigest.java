package dev.latchkey.action.internal;

import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeysetStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Lays out problems for a terminal. The end of keys causes the same problems in every keyset, so
 * those get one entry, and one command for all keys.
 *
 * @param vault the address of Vault
 * @see OperatorBlock
 */
record ProblemDigest(
    Map<String, KeysetStatus> keysets, JarCommands commands, String vault, Instant now) {

  private static final Set<String> REPEATED =
      Set.of(
          "compromised-key-active",
          "compromised-data",
          "compromised-key-kept",
          "old-documents",
          "refresh-failed",
          "destruction-waiting");

  /** Replaces the advice that names the rows of each keyset, which the table of keys counts. */
  private static final Remedy MOVE_ALL = Remedy.act(Text.of("Move the data to the active keys."));

  List<String> lines(List<Problem> problems) {
    List<String> lines = new ArrayList<>();
    List<Problem> entries = new ArrayList<>();
    List<Problem> backups = problems.stream().filter(it -> it.kind().asksForBackup()).toList();
    for (List<Problem> group :
        Groups.of(
            problems,
            it -> backups.size() > Groups.FEW && backups.contains(it) ? backups : topic(it))) {
      if (OperatorBlock.takes(group.get(0))) {
        entries.addAll(
            folded(
                group.stream()
                    .map(it -> group.size() > 1 ? OperatorBlock.withoutRequirements(it) : it)
                    .map(ProblemDigest::withoutCommands)
                    .toList()));
        lines.addAll(ProblemText.lines(entries, now));
        entries.clear();
        lines.addAll(OperatorBlock.lines(group, vault));
      } else if (isRepeated(group.get(0)) || group.size() > 1) {
        for (Problem each : folded(withBatchCommands(group))) {
          entries.add(
              entries.stream().anyMatch(it -> hasCommandsOf(it, each))
                  ? withoutCommands(each)
                  : each);
        }
      } else {
        entries.addAll(group);
      }
    }
    lines.addAll(ProblemText.lines(entries, now));
    return lines;
  }

  private static boolean hasCommandsOf(Problem problem, Problem other) {
    return problem.remedy().commands().equals(other.remedy().commands())
        && problem.remedy().risks().equals(other.remedy().risks());
  }

  private static Object topic(Problem problem) {
    if (OperatorBlock.takes(problem)) {
      return OperatorBlock.class;
    }
    return isRepeated(problem) ? problem.kind() : problem;
  }

  private static boolean isRepeated(Problem problem) {
    return REPEATED.contains(problem.kind().name());
  }

  /** Of the problems that have the same commands, only the last shows those and their risks. */
  private List<Problem> folded(List<Problem> problems) {
    List<Problem> entries = new ArrayList<>();
    for (List<Problem> sharing :
        Groups.of(problems, it -> List.of(it.remedy().commands(), it.remedy().risks()))) {
      List<Problem> own =
          Groups.of(sharing, this::shape).stream().map(ProblemDigest::firstForAll).toList();
      Problem last = own.get(own.size() - 1);
      for (Problem each : own.subList(0, own.size() - 1)) {
        entries.add(
            each.remedy().equals(last.remedy())
                ? each.with(Remedy.act(Text.NONE))
                : withoutCommands(each));
      }
      entries.add(last);
    }
    return entries;
  }

  /** What a problem says, apart from its keyset and the numbers of its keys and versions. */
  private List<String> shape(Problem problem) {
    return List.of(
        problem
            .finding()
            .toString()
            .replaceAll("keys? \\d[\\d, ]*", "")
            .replaceAll("(?<=[./])" + problem.name() + "\\b|(version|before|must be) \\d+", ""),
        problem
            .remedy()
            .text()
            .replace(Instant.class, it -> Text.valueOf(TimeText.of(it)))
            .toString());
  }

  private static Problem firstForAll(List<Problem> alike) {
    Problem first = alike.get(0);
    List<String> others =
        alike.stream()
            .skip(1)
            .map(it -> String.valueOf(it.name()))
            .map(name -> name.equals(first.name()) ? "further keys of " + name : name)
            .distinct()
            .toList();
    return others.isEmpty()
        ? first
        : first.withFinding(
            Text.of("%s; likewise for %s", first.finding(), String.join(", ", others)));
  }

  private List<Problem> withBatchCommands(List<Problem> problems) {
    List<String> shown = problems.stream().flatMap(it -> it.remedy().commands().stream()).toList();
    Map<String, String> batches = new HashMap<>(batches(shown, key -> Request.reencrypt()));
    batches.putAll(batches(shown, Request::scheduleDestroy));
    if (keysets.values().stream()
        .flatMap(it -> it.metadata().keys().stream())
        .filter(key -> key.compromised() && key.state() == KeyState.DESTROY_SCHEDULED)
        .allMatch(KeyMetadata::destructionIsOpen)) { // the advice must destroy no further key
      batches.putAll(batches(shown, Request::destroy));
    }
    List<Problem> shortened = new ArrayList<>();
    for (Problem each : problems) {
      List<String> own =
          each.remedy().commands().stream()
              .map(it -> batches.getOrDefault(it, it))
              .distinct()
              .toList();
      Remedy remedy = each.remedy();
      boolean movesAll =
          !own.equals(remedy.commands()) && remedy.text().toString().startsWith("Move ");
      shortened.add(with(movesAll ? each.with(MOVE_ALL) : each, own, remedy.risks()));
    }
    return shortened;
  }

  /** Maps the commands of one action for compromised keys to the command that replaces them all. */
  private Map<String, String> batches(List<String> shown, Function<Long, Request> request) {
    Map<String, String> single = new HashMap<>();
    keysets.forEach(
        (name, keyset) ->
            keyset.metadata().keys().stream()
                .filter(KeyMetadata::compromised)
                .forEach(key -> single.put(commands.request(name, request.apply(key.id())), name)));
    single.keySet().retainAll(shown);
    if (single.size() <= Groups.FEW) {
      return Map.of();
    }
    boolean isOneKeyset = Set.copyOf(single.values()).size() == 1;
    Map<String, Object> fields = request.apply(0L).fields();
    single.replaceAll(
        (command, keyset) ->
            Batch.command(
                commands,
                String.valueOf(fields.get("action")),
                isOneKeyset ? keyset : "",
                fields.containsKey("key") ? Option.COMPROMISED : null));
    return single;
  }

  private static Problem withoutCommands(Problem problem) {
    return with(problem, List.of(), List.of());
  }

  private static Problem with(Problem problem, List<String> commands, List<String> risks) {
    Remedy remedy = problem.remedy();
    return problem.with(
        new Remedy(remedy.waits(), remedy.text(), commands, remedy.requests(), risks));
  }
}
