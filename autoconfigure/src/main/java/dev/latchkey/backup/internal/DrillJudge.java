package dev.latchkey.backup.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.data.StoredDataCheck;
import dev.latchkey.key.rotation.internal.data.StoredDataCheck.Result;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;

/** Decides whether the file of a drill opens the application's data, and what stays unknown. */
final class DrillJudge {

  /** The kinds of problems that mean an incomplete count. */
  private static final Set<String> UNCOUNTED = Set.of("count-failed", "data-unknown");

  /** The kinds that the drill's own reading of the rows reports more precisely. */
  private static final Set<String> OF_ROWS =
      Set.of("rows-undecryptable", "rows-unknown", "key-unusable");

  /**
   * Every correct drill after a compromise has this problem, since the keys end only afterwards.
   */
  private static final String KEPT = "compromised-key-kept";

  private static final int NAMED_TENANTS = 10;

  private final Recovery recovery;
  private final Set<String> standIns;
  private final ConfigurableApplicationContext context;
  private final Function<KeysetOwner, Optional<String>> uncounted;
  private final RotationService rotation;
  private final List<String> checked = new ArrayList<>();
  private final List<String> notChecked = new ArrayList<>();
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<String> notes = new ArrayList<>();

  DrillJudge(
      Recovery recovery,
      Set<String> standIns,
      ConfigurableApplicationContext context,
      Function<KeysetOwner, Optional<String>> uncounted) {
    this.recovery = recovery;
    this.standIns = standIns;
    this.context = context;
    this.uncounted = uncounted;
    this.rotation = context.getBean(RotationService.class);
  }

  DrillVerdict verdict(List<String> ofVariables) {
    notes.addAll(ofVariables);
    List<Result> data =
        context.getBeansOfType(StoredDataCheck.class).values().stream()
            .flatMap(each -> each.check(standIns).stream())
            .toList();
    data.forEach(each -> problems.addAll(each.problems()));
    if (problems.isEmpty() && provesNothing(data)) {
      problems.add(
          "All encrypted columns are empty or have no value that Latchkey has encrypted, so they prove nothing. Check that the copy of the database is recent, and was restored with its rows. If your columns still have only plaintext, repeat the drill once they are encrypted.");
    }
    List<Problem> ofStatus = context.getBean(ProblemList.class).peek();
    ofStatus.forEach(this::judgeProblem);
    for (String name : recovery.summary().keysets().keySet()) {
      if (ofStatus.stream()
          .noneMatch(it -> name.equals(it.name()) && UNCOUNTED.contains(it.kind().name()))) {
        judgeKeyset(name, data.stream().filter(it -> it.keyset().equals(name)).toList());
      }
    }
    standIns.forEach(
        name ->
            notChecked.add(
                "keyset %s and its columns, because only its owner backs it up.".formatted(name)));
    notChecked.add("any keyset that only another profile declares, and that the file lacks.");
    listSecrets();
    return new DrillVerdict(
        recovery.summary(),
        data.stream().flatMap(it -> Stream.ofNullable(it.database())).distinct().toList(),
        checked,
        notChecked,
        List.copyOf(problems),
        notes);
  }

  /** An anonymized copy may keep its blind indexes, which do not show that a value decrypts. */
  private boolean provesNothing(List<Result> data) {
    List<Result> values =
        data.stream().filter(it -> rotation.registry().encrypts(it.keyset())).toList();
    return !data.isEmpty()
        && (values.isEmpty() ? data : values)
            .stream().allMatch(it -> it.usable() + it.skipped() == 0);
  }

  private void judgeKeyset(String name, List<Result> data) {
    long usable = data.stream().mapToLong(Result::usable).sum();
    if (rotation.find(name).isEmpty()) {
      notChecked.add("keyset %s is not declared in the active profiles.".formatted(name));
    } else if (isInKms(name)) {
      notChecked.add("keyset %s has private keys that stay in the KMS.".formatted(name));
    } else if (data.isEmpty()) {
      notChecked.add("keyset %s has no counted data.".formatted(name));
    } else if (data.stream().allMatch(it -> it.problems().isEmpty())) {
      if (usable == 0) {
        notChecked.add("keyset %s has no encrypted values.".formatted(name));
      } else {
        checked.add(
            "keyset %s has the keys of all %s values%s."
                .formatted(
                    name,
                    usable,
                    rotation.registry().encrypts(name) ? ", and a sample decrypts" : ""));
        data.forEach(this::listAbsent);
        rotation
            .owned(name)
            .flatMap(uncounted)
            .ifPresent(why -> notChecked.add("other data of keyset %s. %s".formatted(name, why)));
      }
    }
    data.stream()
        .filter(it -> it.skipped() > 0)
        .forEach(
            it ->
                notChecked.add(
                    "%s of the %s, whose keys may belong to another owner."
                        .formatted(it.skipped(), it.what())));
    rotation.owned(name).stream()
        .flatMap(it -> it.data().status().stream())
        .filter(it -> !it.reencryptable())
        .forEach(
            it ->
                notChecked.add(
                    "%s of keyset %s, which Latchkey counts, but cannot read."
                        .formatted(it.name(), name)));
  }

  private void listAbsent(Result data) {
    data.absent().stream()
        .limit(NAMED_TENANTS)
        .forEach(it -> notChecked.add("the %s, because there are none.".formatted(it)));
    int further = data.absent().size() - NAMED_TENANTS;
    if (further > 0) {
      notChecked.add(
          "the %s of %s more of the tenants, because those tenants have no rows."
              .formatted(data.what(), further));
    }
  }

  /** The problems of other owners' keysets and of keys in a KMS exist only in the drill. */
  private void judgeProblem(Problem problem) {
    String name = Objects.requireNonNullElse(problem.name(), "");
    if (UNCOUNTED.contains(problem.kind().name())) {
      problems.add(
          "The count is incomplete. %s. Check the profiles, and the copy of the database."
              .formatted(problem.message()));
    } else if (!OF_ROWS.contains(problem.kind().name())
        && !problem.kind().name().equals(KEPT)
        && !standIns.contains(name)
        && !isInKms(name)
        && !(problem.kind().name().equals("index-outdated") && hasNoOlderRows(name))) {
      notes.add(problem.message() + ".");
    }
  }

  /**
   * A backup file has no record of a re-encryption, so only the count shows that it is complete.
   */
  private boolean hasNoOlderRows(String name) {
    return rotation.owned(name).stream()
        .map(KeysetOwner::data)
        .flatMap(
            data ->
                data.metadata().keys().stream()
                    .filter(
                        key ->
                            key.state() == KeyState.RETIRED || key.state() == KeyState.COMPROMISED)
                    .map(key -> data.lastCounts().get(key.id())))
        .allMatch(rows -> rows != null && rows.count() == 0);
  }

  private boolean isInKms(String name) {
    return recovery.backup().keysets().stream()
        .anyMatch(it -> it.id().name().equals(name) && !it.keys().remoteKeys().isEmpty());
  }

  /** Startup has failed if it needed one of these secrets from the file. */
  private void listSecrets() {
    FileGaps gaps = new FileGaps(recovery.backup(), context.getEnvironment());
    Stream.of(
            gaps.references(),
            LateReferences.in(context).references(),
            new UsedSecrets(context.getEnvironment(), context.getBean(RotatingSecrets.class))
                .paths())
        .flatMap(Collection::stream)
        .flatMap(it -> gaps.lacked(it).stream())
        .distinct()
        .forEach(
            it ->
                notChecked.add(
                    "secret %s %s."
                        .formatted(
                            it,
                            it.prefix().equals(SecretReference.VAULT)
                                ? "is not in the file, and startup did not need it from there"
                                : "comes from another source")));
  }
}
