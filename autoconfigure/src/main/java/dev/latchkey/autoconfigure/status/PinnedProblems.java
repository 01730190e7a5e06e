package dev.latchkey.autoconfigure.status;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.rotating.internal.PinnedSecretSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reports credentials in properties that stop working, since they are read only once. */
final class PinnedProblems {

  private static final ProblemKind LOOKUP_EXPIRING = ProblemKind.critical("lookup-expiring");

  /** Migrations have run by then. */
  private static final Pattern ONLY_AT_STARTUP =
      Pattern.compile("(?i)spring[._](flyway|liquibase)[._].*");

  private PinnedProblems() {}

  static List<Problem> of(PinnedSecretSource source, Supplier<List<LookupStatus>> lookups) {
    List<Problem> problems = new ArrayList<>();
    source.problem().map(StoreProblems.STORE::failureOfStore).ifPresent(problems::add);
    source
        .endings()
        .forEach(
            (path, reason) -> {
              List<String> properties = propertiesOf(path, lookups.get());
              if (properties.isEmpty()
                  || !properties.stream().allMatch(ONLY_AT_STARTUP.asMatchPredicate())) {
                Problem problem = expiring(path, properties, reason);
                problems.add(
                    source
                        .outage(path)
                        .map(it -> during(it, problem))
                        .or(() -> source.refusal(path).map(it -> retried(it, problem)))
                        .orElse(problem));
              }
            });
    return problems;
  }

  private static List<String> propertiesOf(SecretReference path, List<LookupStatus> lookups) {
    return lookups.stream()
        .filter(each -> each.reference().at(null).equals(path))
        .map(LookupStatus::property)
        .distinct()
        .sorted()
        .toList();
  }

  /** A restart helps only once the store is available again. */
  private static Problem during(Outage outage, Problem expiring) {
    Text remedy =
        Text.of(
            "Make sure that its store is available, since a new instance cannot start without it. If the lease has expired by then, restart the application. A rotating secret needs no restart.");
    return new Problem(null, expiring.kind(), expiring.finding(), Remedy.act(remedy), outage);
  }

  /** A restart would need the store to issue credentials, which may fail for the same reason. */
  private static Problem retried(LatchkeyException refusal, Problem expiring) {
    return expiring.with(
        Remedy.act(
            Text.of(
                "Latchkey retries the renewal until the lease expires, and a restart is needed only then. If the server of these credentials is down, start it. Otherwise: %s",
                refusal.action())));
  }

  private static Problem expiring(SecretReference path, List<String> properties, String reason) {
    return LOOKUP_EXPIRING
        .of(
            "Lookup %s%s was read once, and %s",
            path,
            properties.isEmpty() ? "" : " (%s)".formatted(String.join(", ", properties)),
            reason)
        .act(
            "Restart the application: clients that use these credentials fail from then on. A rotating secret needs no restart.");
  }
}
