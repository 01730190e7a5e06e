package dev.latchkey.key.rotation.internal;

import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.internal.FollowedKeyset.Frozen;
import dev.latchkey.key.rotation.internal.data.CompromisedKeys;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.StrandedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the status and the problems of a keyset that this application owns. It performs no I/O,
 * and does not wait for the owner's lock.
 */
record KeysetReport(
    KeysetDefinition definition,
    Purpose purpose,
    FollowedKeyset keyset,
    KeysetRegistry registry,
    KeysetSteps steps,
    KeysetData data,
    StrandedData stranded,
    Receipts receipts,
    KeyDestroyer destroyer,
    OldGenerations oldGenerations,
    Rewrapper rewrapper,
    Restorer restorer,
    RestoreFile restoreFile) {

  KeysetStatus status() {
    KeysetSnapshot held = keyset.inUse();
    Frozen frozen = keyset.frozen();
    List<Problem> newer = newerFormats();
    NextStep next = steps.shown();
    return new KeysetStatus(
        definition.id(),
        definition.access(),
        definition.template(),
        steps.policy(),
        definition.createIfAbsent(),
        held.generation(),
        receipts.in(held.metadata()),
        next,
        keyset.freshness(),
        frozen != null || !newer.isEmpty(),
        KeysetProblems.text(keyProblems(frozen, newer, next, warnings().findFirst())),
        steps.events().counts(),
        steps.usage().counters().usage(),
        steps.usage().total(held.metadata().active().id()),
        destroyer.open(),
        oldGenerations.commands(),
        rewrapper.wrapping(),
        data.runs().status(),
        dataProblems().stream().map(Problem::asText).toList(),
        data.status(),
        data.lastCounts(),
        steps.remoteKeys().status());
  }

  List<Problem> problems(@Nullable BackupWatch backups) {
    KeysetStatus status = status();
    return KeysetProblems.of(
        status,
        Stream.concat(
                keyProblems(keyset.frozen(), newerFormats(), status.next(), Optional.empty())
                    .stream(),
                Stream.concat(warnings(), backupProblem(backups).stream()))
            .toList(),
        dataProblems(),
        new Replacement(
            data.mayBeUnique(),
            data.rotatesInSteps(),
            data.rotatesInSteps() && steps.attention().isPresent(),
            data.runs().isAutomatic(),
            data.runs().state().isPaused()),
        destroyer::details);
  }

  /** A backup reads the store, so it does not help while the keyset is frozen. */
  private Optional<Problem> backupProblem(@Nullable BackupWatch backups) {
    return Optional.ofNullable(backups)
        .filter(it -> keyset.frozen() == null)
        .flatMap(BackupWatch::problem);
  }

  /** Lists the problems of the keys. No other problem may hide that the keyset does not sign. */
  private List<Problem> keyProblems(
      @Nullable Frozen frozen,
      List<Problem> newer,
      NextStep next,
      Optional<Problem> unlessFailing) {
    List<Problem> problems = new ArrayList<>();
    if (frozen != null) {
      Problem problem = restorer.withFailure(KeysetProblems.FROZEN.failure(frozen.failure()));
      problems.add(data.rotatesInSteps() ? problem.risking(Replacement.DUPLICATES) : problem);
    } else {
      problems.addAll(failures(newer));
    }
    if (purpose == Purpose.SERVICE) {
      problems.replaceAll(restoreFile::offerIn);
    }
    if (problems.isEmpty()) {
      unlessFailing.ifPresent(problems::add);
    }
    problems.addAll(
        steps.remoteKeys().problems(next.action() == NextStep.Action.PROMOTE ? next.at() : null));
    return problems;
  }

  /**
   * Lists the problems of compromised keys. Without data to decrypt or to search, a compromised key
   * that was replaced needs nothing.
   */
  private List<Problem> compromisedKeys() {
    return registry.encrypts(name()) || data.isReencrypted()
        ? CompromisedKeys.problems(keyset.inUse(), data)
        : List.of();
  }

  /** A failed decryption is shown until a count says more about its key. */
  private List<Problem> dataProblems() {
    Set<Long> counted = data.neededKeys();
    return Stream.of(
            data.attention().stream(),
            steps.attention().stream(),
            steps.search().problems().stream(),
            compromisedKeys().stream(),
            stranded.attention(keyset.metadata()).stream(),
            registry.rejections(name()).entrySet().stream()
                .filter(
                    each ->
                        !counted.contains(each.getKey())
                            && !stranded.hasUncountedData(each.getKey()))
                .map(each -> each.getValue()))
        .flatMap(problems -> problems)
        .toList();
  }

  /**
   * The documents next to the keyset that only a newer version can read. They hold back what
   * depends on them, but no other write: anyone with write access could prevent the replacement of
   * a key.
   */
  private List<Problem> newerFormats() {
    return Stream.concat(
            Stream.of(steps.publicHalf().failure(), steps.usage().failure(), receipts.failure()),
            data.failures().stream())
        .filter(NewerFormatException.class::isInstance)
        .map(NewerFormatException.class::cast)
        .map(KeysetProblems.FROZEN::failure)
        .toList();
  }

  private List<Problem> failures(List<Problem> newerFormats) {
    return Stream.of(
            stranded.problems(keyset.metadata()).stream(),
            rewrapper.problemsWith(steps.events().problem()).stream()
                .filter(
                    it ->
                        newerFormats.stream()
                            .map(Problem::finding)
                            .noneMatch(it.finding()::equals)),
            newerFormats.stream())
        .flatMap(problems -> problems)
        .distinct()
        .toList();
  }

  private Stream<Problem> warnings() {
    return Stream.concat(
            Stream.ofNullable(steps.trust().doubt())
                .map(
                    doubt ->
                        KeysetProblems.WRONG_CLOCK
                            .of("%s", doubt)
                            .act(
                                "Correct the clocks (NTP). No key is disabled or destroyed automatically while clocks differ, or for 24 hours after a clock has jumped.")),
            steps.writer().size().warning().stream())
        .map(problem -> problem.about(Subject.keyset(name())));
  }

  private String name() {
    return definition.id().name();
  }
}
