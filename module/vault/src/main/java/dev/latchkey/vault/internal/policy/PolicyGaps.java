package dev.latchkey.vault.internal.policy;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.store.internal.ChecksPolicy.Gaps;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.policy.Policies.Writing;
import java.util.List;
import java.util.stream.Stream;

/** Compares the capabilities of a login with the application's policy, in one request. */
public final class PolicyGaps {

  private static final ProblemKind CANNOT_WRAP = ProblemKind.warning("cannot-wrap");

  private PolicyGaps() {}

  public static Gaps of(Policies policies, VaultConnection connection) {
    List<PolicyLine> required = policies.requiredRules();
    List<Writing> writings =
        policies.keysets().stream().flatMap(each -> policies.writing(each).stream()).toList();
    List<PolicyLine> missing =
        connection.knownToBeMissing(
            Stream.concat(required.stream(), writings.stream().map(Writing::write)).toList());
    return new Gaps(
        required.stream().filter(missing::contains).map(PolicyLine::toString).distinct().toList(),
        writings.stream()
            .filter(each -> missing.contains(each.wrap()) && !missing.contains(each.write()))
            .map(PolicyGaps::problem)
            .toList());
  }

  private static Problem problem(Writing writing) {
    return CANNOT_WRAP
        .of(
            "the login may write the keyset but not encrypt it, so every rotation, compromise and restore fails")
        .act("Add this line to the application's policy: `%s`.", writing.wrap())
        .about(Subject.keyset(writing.keyset()));
  }
}
