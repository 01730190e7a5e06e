package dev.latchkey.key.rotation.internal;

import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.key.rotation.internal.KeyDestroyer.Waiting;
import dev.latchkey.key.rotation.internal.data.Databases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the problems of a keyset: those that its parts report, and those that its status shows. */
public final class KeysetProblems {

  static final ProblemKind FROZEN = ProblemKind.critical("keyset-frozen");
  static final ProblemKind REFRESH_FAILED = ProblemKind.warning("refresh-failed");
  static final ProblemKind WRONG_CLOCK = ProblemKind.warning("wrong-clock");

  private static final ProblemKind STALE = ProblemKind.warning("keyset-stale");
  private static final ProblemKind COMPROMISED = ProblemKind.critical("compromised-key-active");
  private static final ProblemKind USAGE_LIMIT = ProblemKind.critical("usage-limit");
  private static final ProblemKind OLD_DOCUMENTS = ProblemKind.warning("old-documents");
  private static final ProblemKind DESTRUCTION = ProblemKind.info("destruction-waiting");

  private KeysetProblems() {}

  /**
   * All problems of a keyset, each with the keyset as its subject.
   *
   * @param ofKeys the problems that {@link KeysetStatus#problem()} has as text
   * @param ofData the problems that {@link KeysetStatus#dataProblems()} has as text
   */
  public static List<Problem> of(KeysetStatus keyset, List<Problem> ofKeys, List<Problem> ofData) {
    return of(keyset, ofKeys, ofData, Replacement.UNHINDERED, (key, open) -> new Waiting(open));
  }

  /**
   * Lists the problems of a keyset whose rotation may have an obstacle, such as a unique index.
   *
   * @param details finds the details of an open destruction
   */
  static List<Problem> of(
      KeysetStatus keyset,
      List<Problem> ofKeys,
      List<Problem> ofData,
      Replacement replacement,
      BiFunction<Long, OpenDestruction, Waiting> details) {
    List<Problem> problems = new ArrayList<>();
    ofKeys.forEach(it -> problems.add(withPathsAsDetails(it, keyset.id())));
    Stream.of(
            stale(keyset, ofKeys),
            compromised(keyset, replacement, ofKeys),
            pastUsageLimit(keyset, replacement),
            oldDocuments(keyset))
        .flatMap(Optional::stream)
        .forEach(problems::add);
    problems.addAll(ofData);
    Map<OpenDestruction, List<Long>> waiting = new LinkedHashMap<>();
    new TreeMap<>(keyset.openDestructions())
        .forEach((key, open) -> waiting.computeIfAbsent(open, it -> new ArrayList<>()).add(key));
    waiting.forEach(
        (open, keys) -> problems.add(waiting(keys, details.apply(keys.get(0), open), keyset)));
    Subject subject = Subject.keyset(keyset.id().name());
    return problems.stream().map(each -> each.about(subject)).toList();
  }

  /** A store or KMS names the keyset in its paths, even if all keysets fail for one reason. */
  private static Problem withPathsAsDetails(Problem problem, KeysetId id) {
    return problem.kind().equals(REFRESH_FAILED)
        ? problem.withFinding(
            problem
                .finding()
                .withDetail(id.owner() + "/" + id.name(), id.owner() + "/KEYSET")
                .withDetail(id.owner() + "." + id.name(), id.owner() + ".KEYSET"))
        : problem;
  }

  /** Returns whether the remedy of a problem is the replacement of the active key. */
  static boolean needsNewKey(Problem problem) {
    return List.of(COMPROMISED, USAGE_LIMIT).contains(problem.kind());
  }

  /** Joins problems into the text of {@link KeysetStatus#problem()}. */
  static @Nullable String text(List<Problem> problems) {
    return problems.isEmpty()
        ? null
        : problems.stream().map(Problem::asText).collect(Collectors.joining("\n"));
  }

  /**
   * Reports a wrong clock, a store that lags, another database or a missing backup once: with the
   * first of the keysets that it concerns.
   */
  static List<Problem> withSharedCausesOnce(List<Problem> problems) {
    Map<Object, List<Problem>> groups =
        problems.stream()
            .collect(
                Collectors.groupingBy(
                    KeysetProblems::cause, LinkedHashMap::new, Collectors.toList()));
    return groups.values().stream().map(KeysetProblems::merged).toList();
  }

  private static Object cause(Problem problem) {
    if (problem.kind().asksForBackup() || problem.kind().equals(Databases.KEYSET_SHARED)) {
      return problem.finding();
    }
    return List.of(WRONG_CLOCK, STALE).contains(problem.kind()) ? problem.remedy() : problem;
  }

  private static Problem merged(List<Problem> group) {
    Problem first = group.get(0);
    List<String> names =
        group.stream().flatMap(it -> Stream.ofNullable(it.name())).distinct().toList();
    return names.size() < 2
        ? first
        : first
            .withFinding(first.finding().plus(new Text(List.of(new Subject.Shared(names)))))
            .with(
                first
                    .remedy()
                    .withText(text -> text.replace(Request.class, it -> toEach(it, names))));
  }

  private static Text toEach(Request request, List<String> keysets) {
    return keysets.stream()
        .map(name -> Text.valueOf(request.to(name)))
        .reduce((all, next) -> all.plus(", and ").plus(next))
        .orElseThrow();
  }

  private static Optional<Problem> stale(KeysetStatus keyset, List<Problem> ofKeys) {
    Freshness freshness = keyset.freshness();
    if (freshness.state() != Freshness.State.STALE) {
      return Optional.empty();
    }
    ProblemKind.Finding stale =
        STALE.of(
            "not confirmed as current for %s, so newer keys may be missing",
            DurationText.rounded(freshness.age()));
    if (keyset.access().owns()
        && freshness.age().compareTo(keyset.policy().destructionWait()) > 0) {
      return Optional.of(
          stale.act(
              "Reconnect this instance to the store before you restart it: its active key may have been destroyed since."));
    }
    // a restart could lose keys, or fail
    boolean hasOtherCause =
        ofKeys.stream().anyMatch(it -> it.severity() == Severity.CRITICAL || it.outage() != null);
    return Optional.of(
        hasOtherCause
            ? stale.waitFor("Latchkey confirms it once the problem with the store is resolved.")
            : stale.act("If other instances are current, restart this one."));
  }

  private static Optional<Problem> compromised(
      KeysetStatus keyset, Replacement replacement, List<Problem> ofKeys) {
    boolean isFailing =
        ofKeys.stream()
            .map(Problem::kind)
            .anyMatch(List.of(REFRESH_FAILED, ProblemKind.DO_NOT_RESTART)::contains);
    return Optional.of(keyset.metadata().active())
        .filter(KeyMetadata::compromised)
        .map(
            key ->
                COMPROMISED
                    .of("the active %s is compromised", Text.detail("key " + key.id(), "key"))
                    .with(replacement.remedy(keyset, isFailing)));
  }

  private static Optional<Problem> pastUsageLimit(KeysetStatus keyset, Replacement replacement) {
    long key = keyset.metadata().active().id();
    Long limit = keyset.policy().maxOperations();
    long uses =
        keyset
            .activeKeyTotal()
            .orElse(keyset.usage().getOrDefault(key, KeyUsage.NONE).protectedCount());
    if (limit == null || uses <= limit || !keyset.access().owns()) {
      return Optional.empty();
    }
    return Optional.of(
        USAGE_LIMIT
            .of(
                "%s is past its usage limit (max-operations is %s) and still active",
                Text.key(key), limit)
            .with(replacement.forced(keyset)));
  }

  /**
   * Shows only the command that is due: before the keyset is rewrapped, the last one locks every
   * instance out.
   */
  private static Optional<Problem> oldDocuments(KeysetStatus keyset) {
    List<String> commands = keyset.closingCommands();
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    String finding = "a document from before the compromise could be restored";
    return Optional.of(
        commands.size() > 1
            ? OLD_DOCUMENTS
                .of("%s", finding)
                .act(
                    "Rotate the key-encryption key. Once a running instance has rewrapped the keyset, the status shows the last step.")
                .run(commands.subList(0, 1))
            : OLD_DOCUMENTS
                .of("%s, until you run one last command", finding)
                .run(commands)
                .risking(
                    "This KMS then refuses earlier copies of the keyset. Files of the action 'backup' still open."));
  }

  private static Problem waiting(List<Long> keys, Waiting open, KeysetStatus keyset) {
    return DESTRUCTION
        .unlessWarnedBy(open.status().fix())
        .of(
            "the destruction of %s is waiting: %s",
            Text.detail(Text.keys(keys), "keys"), open.reason())
        .with(KeyDestroyer.remedy(keys.get(0), open, keyset.metadata()));
  }
}
