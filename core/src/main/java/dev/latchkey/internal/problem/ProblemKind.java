package dev.latchkey.internal.problem;

import java.util.List;

/**
 * A kind of problem. Declare it as a constant of the class that finds the problem: there is no
 * registry of kinds.
 *
 * @param name a fixed name such as {@code rows-failed}, which becomes the tag of a meter
 */
public record ProblemKind(String name, Severity severity) {

  public static ProblemKind critical(String name) {
    return new ProblemKind(name, Severity.CRITICAL);
  }

  public static ProblemKind warning(String name) {
    return new ProblemKind(name, Severity.WARNING);
  }

  public static ProblemKind info(String name) {
    return new ProblemKind(name, Severity.INFO);
  }

  /** A problem of this kind, without a subject and without commands. */
  public Problem problem(String text) {
    return new Problem(null, this, text, List.of(), null);
  }
}
