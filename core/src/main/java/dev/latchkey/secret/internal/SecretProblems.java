package dev.latchkey.secret.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the problems of a rotating secret. */
public final class SecretProblems {

  public static final ProblemKind REJECTED = ProblemKind.critical("credentials-rejected");
  public static final ProblemKind REFRESH_FAILED = ProblemKind.warning("refresh-failed");
  private static final ProblemKind STALE = ProblemKind.critical("secret-stale");

  private SecretProblems() {}

  /**
   * All problems of a secret, each with the secret as its subject.
   *
   * @param rejections which logins or statements a server rejects, or null
   * @param failure why the last refresh failed, or null
   */
  public static List<Problem> of(
      String name, @Nullable Problem rejections, @Nullable Problem failure, boolean stale) {
    List<Problem> problems = new ArrayList<>();
    if (rejections != null) {
      problems.add(rejections);
    }
    if (failure != null) {
      problems.add(failure);
    }
    if (stale) {
      problems.add(
          STALE
              .of("stale, and no longer served")
              .act("Restore access to its source. Latchkey retries automatically, or on request.")
              .send(Request.rotate().onInstance()));
    }
    return problems.stream().map(each -> each.about(Subject.secret(name))).toList();
  }
}
