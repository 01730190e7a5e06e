package dev.latchkey.action.internal;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Performed;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.RotationOperations.Done;
import dev.latchkey.actuate.internal.text.ActionAudit;
import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.backup.internal.OtherKeysets;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RequestedAction;
import dev.latchkey.key.rotation.internal.RotationService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/**
 * One action for several keysets or keys. Each item is a request of its own, with the guards, the
 * audit event and the receipt of a single command. An item that fails does not stop the others.
 *
 * @see BatchText
 * @see CompromiseAll
 * @see ReencryptAll
 * @see EndCompromisedKeys
 */
final class Batch {

  static final String INDENT = " ".repeat(10);

  private static final Logger logger = LoggerFactory.getLogger(Batch.class);

  /** These problems have a command for each key. The next step of a batch replaces them. */
  private static final Set<String> REPLACED = Set.of("compromised-data", "compromised-key-kept");

  private static final String STILL_ACTIVE = "compromised-key-active";

  private static final Set<KeyAction> NEED_EVERY_KEYSET =
      Set.of(KeyAction.COMPROMISE, KeyAction.DESTROY);

  private final String selected;
  private final RequestedAction request;
  private final ConfigurableApplicationContext context;
  private final RotationOperations operations;
  private final JarCommands commands;
  private final Map<String, List<Result>> results = new TreeMap<>();
  private final List<Left> left = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> lastNotes = new ArrayList<>();
  private final Set<ExitCode> codes = EnumSet.noneOf(ExitCode.class);
  private final Set<String> unreplaced = new HashSet<>();
  private final Set<String> later = new TreeSet<>();
  private boolean mayLeaveKeysetsOut;

  /**
   * What has happened to a keyset, or to one of its keys.
   *
   * @param shared the message for several items with this result, which their names follow
   */
  record Result(
      String keyset, @Nullable String key, String message, String shared, List<Text> risks) {

    Result(String keyset, String message, String shared) {
      this(keyset, null, message, shared, List.of());
    }
  }

  /**
   * An unfinished item, and the command that continues it.
   *
   * @param why the reason, with its details
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Left(
      String keyset, @Nullable String key, String reason, String command, @JsonIgnore Text why) {

    Left(String keyset, @Nullable String key, String reason, String command) {
      this(keyset, key, reason, command, Text.valueOf(reason));
    }
  }

  record Body(Map<String, Performed> keysets, List<Left> left, List<String> notes) {}

  /** What completes an item after its request. */
  @FunctionalInterface
  interface Sequel {
    void follow(Done done) throws InterruptedException;
  }

  /** Creates the batch for the keyset with a name, or for all keysets if the name is empty. */
  Batch(String name, RequestedAction request, ConfigurableApplicationContext context) {
    this.selected = name;
    this.request = request;
    this.context = context;
    this.operations = context.getBean(RotationOperations.class);
    this.commands = JarCommands.in(context.getEnvironment());
  }

  String selected() {
    return selected;
  }

  RequestedAction request() {
    return request;
  }

  boolean isForAllKeysets() {
    return selected.isEmpty();
  }

  /** The owned keysets that the command line selects, by name. */
  List<KeysetOwner> keysets() {
    return context.getBean(RotationService.class).owners().stream()
        .filter(it -> isForAllKeysets() || it.name().equals(selected))
        .sorted(Comparator.comparing(KeysetOwner::name))
        .toList();
  }

  /**
   * Ends the report with the keysets that this process cannot change. They leave a compromise or a
   * destruction unfinished.
   */
  void noteOtherKeysets() {
    OtherKeysets others = OtherKeysets.in(context);
    List<String> lines = new ArrayList<>(others.lines(request.action().text()));
    if (!others.ids().isEmpty() && NEED_EVERY_KEYSET.contains(request.action())) {
      codes.add(ExitCode.ATTENTION);
    }
    if (request.action() == KeyAction.COMPROMISE) {
      if (!others.ids().isEmpty()) {
        lines.add(
            "With another profile, name each keyset with %s.".formatted(Option.KEYSET.example()));
      }
      context.getBean(RotationService.class).keysets().values().stream()
          .filter(it -> it.access() == KeysetAccess.READ)
          .forEach(
              it ->
                  lines.add(
                      "Left out: keyset %s (this application can read its keys: ask its owner to replace them)"
                          .formatted(it.id())));
    }
    if (!lines.isEmpty()) {
      lastNotes.add(String.join("\n", lines));
    }
    mayLeaveKeysetsOut = !others.ids().isEmpty() || !others.isComplete();
  }

  boolean mayLeaveKeysetsOut() {
    return mayLeaveKeysetsOut;
  }

  /** Performs the action for one item. If that or its sequel fails, the item is left. */
  void perform(KeysetOwner keyset, @Nullable Long key, Sequel sequel) throws InterruptedException {
    announce(keyset.name());
    try {
      sequel.follow(operations.perform(keyset, key == null ? request : request.withKey(key)));
    } catch (RuntimeException ex) {
      failed(keyset.name(), Objects.toString(key, null), ex);
    }
  }

  /** Destroys keys of one keyset together. Returns those that were neither refused nor failed. */
  List<Long> destroy(KeysetOwner keyset, List<Long> keys) {
    announce(keyset.name());
    Map<Long, RuntimeException> failures = new HashMap<>();
    try {
      failures.putAll(keyset.destroy(keys, request.by()));
    } catch (RuntimeException ex) {
      keys.forEach(key -> failures.put(key, ex));
    }
    for (Long key : keys) {
      try {
        new ActionAudit(context)
            .add(
                ActionRequest.of(keyset.name(), request.withKey(key)),
                failures.containsKey(key) ? "refused" : "performed");
      } catch (RuntimeException ex) { // a listener of the application
        failures.putIfAbsent(key, ex);
      }
      Optional.ofNullable(failures.get(key))
          .ifPresent(ex -> failed(keyset.name(), key.toString(), ex));
    }
    return keys.stream().filter(key -> !failures.containsKey(key)).toList();
  }

  private void announce(String keyset) {
    logger.info(
        "Performing the action {} on keyset {} (requested by {})",
        request.action().text(),
        keyset,
        request.by());
  }

  private void failed(String keyset, @Nullable String key, RuntimeException failure) {
    String again = command(request.action(), keyset, key);
    if (failure instanceof LatchkeyException ex) {
      logger.warn("Keyset {} is left: {}", keyset, ex.getMessage()); // others may take hours
      Text why = Text.of("%s. %s", Text.messageOf(ex), commands.advice(keyset, Remedy.of(ex)));
      leave(ExitCode.of(ex), new Left(keyset, key, why.toString(), again, why));
    } else { // the message of another library can contain a secret
      String reason = "The action failed with %s.".formatted(failure.getClass().getName());
      leave(ExitCode.FAILED, new Left(keyset, key, reason, again));
    }
  }

  /** Reports on a keyset, without an effect on the exit code. */
  void say(String keyset, String message, @Nullable String risk) {
    say(
        new Result(
            keyset, null, message, message, Stream.ofNullable(risk).map(Text::valueOf).toList()));
  }

  void say(Result result) {
    results.computeIfAbsent(result.keyset(), it -> new ArrayList<>()).add(result);
  }

  /** Counts an item as finished. */
  void done() {
    codes.add(ExitCode.DONE);
  }

  void leave(ExitCode code, Left item) {
    codes.add(code);
    left.add(item);
  }

  /** Leaves a whole keyset to an operator. */
  void skip(String keyset, String reason, String command) {
    leave(ExitCode.ATTENTION, new Left(keyset, null, reason, command));
  }

  /** Leaves a keyset whose active key is compromised, with the advice of the status. */
  void skipUnreplaced(KeysetOwner keyset) {
    String name = keyset.name();
    Problem problem =
        commands.advise(
            keyset.problems().stream()
                .filter(it -> it.kind().name().equals(STILL_ACTIVE))
                .findFirst()
                .orElseThrow());
    Remedy remedy = problem.remedy();
    unreplaced.add(name);
    boolean isLater =
        request.action() == KeyAction.COMPROMISE
            && remedy.allRequests().stream().anyMatch(it -> it.fields().containsKey("force"));
    if (isLater) {
      later.add(name);
    }
    skip(
        name,
        "%s. %s%s %s"
            .formatted(
                StringUtils.capitalize(problem.finding().toString()),
                isLater ? "Only in step 7 of the guide: " : "",
                remedy.text(),
                String.join(" ", remedy.risks()))
            .strip(),
        remedy.commands().stream().findFirst().orElse(statusCommand(name)));
  }

  /** Returns the left keysets whose keys the guide replaces only just before the re-encryption. */
  Set<String> leftForLater() {
    return later;
  }

  boolean hasLeftItems() {
    return !left.isEmpty();
  }

  /** Adds a paragraph to the end of the report. */
  void note(String paragraph) {
    notes.add(paragraph);
  }

  /** Says what follows, with the number of its step in the guide, and its command. */
  void next(int step, String advice, String command) {
    boolean isFinished = left.stream().allMatch(it -> later.contains(it.keyset()));
    note(nextStep(step, (isFinished ? "" : "Finish the items that are left. ") + advice, command));
  }

  static String nextStep(int step, String advice, String command) {
    return "%s\n%sRun: %s".formatted(nextStep(step, advice), INDENT, command);
  }

  static String nextStep(int step, String advice) {
    return "Next: %s See step %s of Latchkey's docs/operate/compromise.md.".formatted(advice, step);
  }

  /** The command for one keyset, or for all keysets if the name is empty. */
  String command(KeyAction action, String keyset, @Nullable String key) {
    boolean hasRate = request.rate() != null && action == request.action();
    return command(commands, action, keyset, key)
        + (hasRate ? " %s=%s".formatted(Option.RATE.flag(), request.rate()) : "");
  }

  String statusCommand(String keyset) {
    return commands.command("status", keyset);
  }

  static String command(
      JarCommands commands, KeyAction action, String keyset, @Nullable String key) {
    return commands.command(action.text(), keyset)
        + (key == null ? "" : " %s=%s".formatted(Option.KEY.flag(), key));
  }

  /** The result of all items. Its exit code is theirs, or asks for attention if theirs differ. */
  Report report(List<Problem> problems, Function<List<Problem>, List<String>> layout) {
    Map<String, Performed> keysets = new TreeMap<>();
    results.forEach(
        (name, own) ->
            keysets.put(
                name,
                new Performed(
                    request.action().text(),
                    (Keyset) Objects.requireNonNull(operations.named(name)),
                    Text.join(". ", own.stream().flatMap(it -> it.risks().stream()).toList())
                        .orElse(null),
                    own.stream().map(Result::message).collect(Collectors.joining(" ")))));
    List<Result> shown =
        results.values().stream().flatMap(List::stream).filter(it -> !isLeft(it)).toList();
    List<String> paragraphs = new ArrayList<>();
    paragraphs.add(
        keysets().isEmpty() ? "The application owns no keyset." : BatchText.results(shown));
    paragraphs.add(BatchText.risks(shown));
    paragraphs.add(
        BatchText.left(
            left,
            request.action() == KeyAction.DESTROY
                ? null
                : command(request.action(), selected, Option.COMPROMISED)));
    List<Problem> untold = problems.stream().filter(this::isUntold).toList();
    paragraphs.add(String.join("\n", layout.apply(untold)).stripTrailing());
    notes.addAll(lastNotes);
    paragraphs.addAll(notes);
    paragraphs.removeIf(String::isEmpty);
    return new Report(
            codes.size() > 1
                ? ExitCode.ATTENTION
                : codes.stream().findFirst().orElse(ExitCode.DONE),
            String.join("\n\n", paragraphs),
            new Body(keysets, left, notes))
        .listingProblems(untold);
  }

  private boolean isLeft(Result result) {
    String key = result.key();
    return key != null
        && left.stream()
            .anyMatch(it -> it.keyset().equals(result.keyset()) && key.equals(it.key()));
  }

  private boolean isUntold(Problem problem) {
    if (problem.kind().asksForBackup()) { // it is the next step, or follows the last round
      return notes.stream().noneMatch(it -> it.endsWith(commands.backup()))
          && !(request.action() == KeyAction.DESTROY
              && hasLeftItems()
              && problem.severity() != Severity.CRITICAL);
    }
    String kind = problem.kind().name();
    return !REPLACED.contains(kind)
        && !(kind.equals(STILL_ACTIVE) && unreplaced.contains(problem.name()));
  }
}
