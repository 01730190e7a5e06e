package dev.latchkey.store.internal;

import dev.latchkey.internal.problem.Problem;
import java.util.List;

/** A connection that can compare its login with the policy that the application needs. */
public interface ChecksPolicy {

  /** Asks the server for the login's permissions. Reads no secret, and so takes no lease. */
  Gaps policyGaps();

  /**
   * What a login lacks.
   *
   * @param lines the missing lines of the policy. A login may lack them on purpose, such as one
   *     that only reads
   * @param problems the gaps that cannot be on purpose
   */
  record Gaps(List<String> lines, List<Problem> problems) {

    public static final Gaps NONE = new Gaps(List.of(), List.of());
  }
}
