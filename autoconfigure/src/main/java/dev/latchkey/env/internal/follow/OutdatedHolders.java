package dev.latchkey.env.internal.follow;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.rotating.internal.Holder;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The beans and other code that still hold an earlier value of a reference.
 *
 * @param properties those that resolve to the reference
 * @param frozen the properties that Latchkey keeps as they were at startup
 * @param notRestarted the beans among the holders whose named init or stop method was skipped
 */
public record OutdatedHolders(
    SecretReference reference,
    Collection<String> properties,
    List<Holder> holders,
    List<String> frozen,
    List<String> notRestarted) {

  private static final ProblemKind OUTDATED = ProblemKind.warning("lookup-outdated");

  /** Names the holders, and the fix. */
  public Problem problem() {
    SortedSet<String> certain = names(true);
    SortedSet<String> unknown = names(false);
    unknown.removeAll(certain);
    return OUTDATED
        .of(
            "Lookup %s%s has changed%s%s%s",
            reference,
            properties.isEmpty() ? "" : " (%s)".formatted(String.join(", ", properties)),
            clause(
                "these properties of Latchkey, or of a client with a rotating secret, keep",
                new TreeSet<>(frozen)),
            clause("these beans still hold", certain),
            clause("these readers of the property may have kept", unknown))
        .act(
            "Restart all instances before you revoke the old value: other copies may exist.%s",
            howToFollow());
  }

  private String howToFollow() {
    return notRestarted.isEmpty()
        ? ""
        : " Latchkey did not restart %s. To let such a bean follow, add @RefreshScope, or name both initMethod and destroyMethod in its @Bean. The destroyMethod must not be close(), which a refresh does not call."
            .formatted(String.join(", ", new TreeSet<>(notRestarted)));
  }

  private static String clause(String words, Collection<String> names) {
    return names.isEmpty()
        ? ""
        : "; %s the old value: %s".formatted(words, String.join(", ", names));
  }

  private SortedSet<String> names(boolean certain) {
    return holders.stream()
        .filter(each -> each.certain() == certain)
        .map(Holder::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
