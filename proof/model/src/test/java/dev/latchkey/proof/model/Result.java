package dev.latchkey.proof.model;

import java.util.Optional;

/**
 * What has become of a step.
 *
 * @param happened false if it was refused, or there was nothing to apply it to
 */
record Result(boolean happened, String text) {

  static final Result DONE = new Result(true, "done");
  static final Result NOT_APPLICABLE = new Result(false, "not applicable");

  static Result of(Optional<String> refusal) {
    return refusal.map(reason -> new Result(false, "refused: " + reason)).orElse(DONE);
  }

  static Result done(Object details) {
    return new Result(true, details.toString());
  }
}
