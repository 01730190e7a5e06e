package dev.latchkey.action.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.internal.text.InvalidRequestException;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.key.rotation.RotationRefusedException;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The result of an action.
 *
 * @param text the result for a person
 * @param body the result for a program, as the endpoint responds with it
 */
record Report(ExitCode code, String text, Object body) {

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Refusal(String error, String fix, @Nullable Instant allowedFrom) {}

  static Report error(ExitCode code, String error, String fix) {
    return of(code, new Refusal(error, fix, null));
  }

  /** The report of a failure, with its fix in the words of {@code advice}. */
  static Report of(LatchkeyException failure, UnaryOperator<Remedy> advice) {
    return of(
        ExitCode.of(failure),
        new Refusal(
            String.valueOf(failure.getMessage()),
            advice.apply(Remedy.of(failure)).toString(),
            failure instanceof RotationRefusedException refused ? refused.allowedFrom() : null));
  }

  private static Report of(ExitCode code, Refusal refusal) {
    Instant from = refusal.allowedFrom();
    return new Report(
        code,
        refusal.error()
            + "\n\n"
            + refusal.fix()
            + (from == null
                ? ""
                : "\n\nThe action is allowed from %s.".formatted(TimeText.of(from, Instant.now()))),
        refusal);
  }

  static Report invalid(InvalidRequestException request) {
    return error(
        ExitCode.INVALID,
        request
            .reason()
            .replace("\"key\"", Option.KEY.flag())
            .replace("\"data\"", Option.DATA.flag())
            .replace("\"rate\"", Option.RATE.flag()),
        Option.usage());
  }

  static Report interrupted() {
    return error(
        ExitCode.FAILED,
        "The action was interrupted",
        "A running instance resumes a re-encryption, and so does the same command. Before you repeat any other action, check with --latchkey.action=status whether it was performed.");
  }

  /** This report below a first line. For a program, that line precedes the fix. */
  Report withHeading(String line) {
    return new Report(
        code,
        line + "\n" + text,
        body instanceof Refusal refusal
            ? new Refusal(refusal.error(), line + " " + refusal.fix(), refusal.allowedFrom())
            : body);
  }

  /** This report with a further paragraph for a person. */
  Report withNote(String note) {
    return new Report(code, text + "\n\n" + note, body);
  }

  /** Uses a mapper of its own, since the application's settings must not change the format. */
  String json() {
    return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(body);
  }
}
