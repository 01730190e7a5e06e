package dev.latchkey.action.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.HistoryText;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.internal.StoredKeyset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The status that the stored documents of some keysets show, in the layout of the action {@code
 * status}. It is never {@code ok}, since it lacks what only the application knows.
 */
public final class StoredStatus {

  private final String application;
  private final Map<String, StoredKeyset> stored = new TreeMap<>();
  private final Map<String, Keyset> keysets = new TreeMap<>();
  private final boolean isSingle;
  private final JarCommands commands;
  private final List<Problem> problems;
  private final Instant now;

  /**
   * Creates the status of at least one keyset.
   *
   * @param isSingle whether the user has named the keyset, which adds its history
   */
  public StoredStatus(
      String application, List<StoredKeyset> keysets, boolean isSingle, JarCommands commands) {
    this.isSingle = isSingle;
    this.application = application;
    this.commands = commands;
    now = keysets.stream().map(StoredKeyset::readAt).max(Instant::compareTo).orElseThrow();
    keysets.forEach(each -> stored.put(each.status().id().name(), each));
    stored.forEach(
        (name, each) -> {
          boolean hasHistory = isSingle && each.status().access().owns();
          this.keysets.put(name, Keyset.of(each.status(), hasHistory ? each.history() : null));
        });
    problems =
        new ProblemList(
                List.<ProblemSource>of(() -> StoredKeyset.problemsOf(keysets)), commands::advise)
            .peek();
  }

  public boolean needsAttention() {
    return !problems.isEmpty();
  }

  public String text() {
    String summary = needsAttention() ? ProblemText.summary(problems) : "no problem";
    return new StatusText(() -> keysets, this::notes, new PageText(now, commands), "your address")
            .of(
                "%s: %s in the stored documents".formatted(application, summary),
                facts(),
                problems,
                new KeyTable(now, names(StoredKeyset::dependsOnTables)),
                isSingle)
            .stripTrailing()
        + "\n";
  }

  /** Returns the fields of the action's JSON, except those that only an instance knows. */
  public String json() {
    JsonMapper mapper = JsonMapper.shared();
    ObjectNode json = mapper.createObjectNode();
    json.put("status", needsAttention() ? "attention" : "unknown").put("application", application);
    json.putPOJO("attention", problems.stream().map(Problem::asText).toList());
    List<String> gaps = HistoryText.failures(stored.values().stream().map(StoredKeyset::history));
    json.putPOJO("notes", Stream.concat(facts().stream(), gaps.stream()).toList());
    lastBackup().ifPresent(time -> json.putPOJO("lastBackup", time));
    ObjectNode all = json.putObject("keysets");
    stored.forEach(
        (name, each) -> {
          ObjectNode keyset = mapper.valueToTree(keysets.get(name));
          keyset.put("verified", each.isVerified()).remove("data");
          keyset.path("keys").forEach(key -> key.asObject().remove("operations"));
          if (each.dependsOnTables()) {
            keyset.remove("next");
            keyset.withObjectProperty("policy").remove("period");
          }
          all.set(name, keyset);
        });
    return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(json) + "\n";
  }

  private List<String> facts() {
    List<String> facts = new ArrayList<>();
    facts.add(
        "Not examined: rows, tables, instances, secrets and the KMS. For those, run: %s --latchkey.action=status"
            .formatted(commands.launcher()));
    Set<String> unverified = names(it -> !it.isVerified());
    if (!unverified.isEmpty()) {
      facts.add(
          "Unverified: the keys of %s. The command could not unwrap them, so it would not notice a forged document."
              .formatted(String.join(", ", unverified)));
    }
    facts.add(
        "Last backup: " + lastBackup().map(it -> TimeText.of(it, now)).orElse("none is known"));
    if (stored.values().stream().anyMatch(StoredKeyset::lacksBackupKey)) {
      facts.add(
          "Not compared: the key pair of that backup. The command cannot read the key in latchkey.backup.public-key.");
    }
    stored.forEach(
        (name, each) ->
            UnderWay.overdue(name, each.status(), now)
                .or(() -> due(name, each.status().next()))
                .ifPresent(facts::add));
    return facts;
  }

  private Optional<String> due(String name, NextStep next) {
    return Optional.ofNullable(next.at())
        .filter(_ -> next.isDue(now))
        .map(
            at ->
                "Due: the step %s of keyset %s, since %s. A running instance takes it, unless rows hold it back."
                    .formatted(RotationDescriptor.kebab(next.action()), name, TimeText.of(at)));
  }

  private Set<String> names(Predicate<StoredKeyset> which) {
    return stored.entrySet().stream()
        .filter(each -> which.test(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private KeysetNotes notes(String name) {
    StoredKeyset keyset = requireNonNull(stored.get(name));
    return new KeysetNotes(
        List.of(), null, null, Set.of(), keyset.run(), () -> true, keyset::history);
  }

  private Optional<Instant> lastBackup() {
    return stored.values().stream()
        .flatMap(each -> Stream.ofNullable(each.lastBackup()))
        .min(Instant::compareTo);
  }
}
