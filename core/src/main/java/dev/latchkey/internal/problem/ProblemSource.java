package dev.latchkey.internal.problem;

import java.util.List;

/**
 * Contributes to the list of problems. The problems of each bean of this type appear in the
 * endpoint, on the page, in health, in the log and in the meters.
 */
@FunctionalInterface
public interface ProblemSource {

  /**
   * The current problems. Each scrape calls this method, on any thread, so it answers from memory:
   * it sends no query or request, and does not wait for a lock that is held during one.
   */
  List<Problem> problems();
}
