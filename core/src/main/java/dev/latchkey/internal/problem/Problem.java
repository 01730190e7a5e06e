package dev.latchkey.internal.problem;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that requires a person. Create it with {@link ProblemKind#problem(String)}.
 *
 * @param subject what it concerns, or null for the application as a whole
 * @param text what is wrong, and the fix; may have code between backticks. Never contains a secret
 * @param commands the shell commands or statements that help, in order
 * @param request the body of a request to the endpoint that helps, or null
 */
public record Problem(
    @Nullable Subject subject,
    ProblemKind kind,
    String text,
    List<String> commands,
    @Nullable String request) {

  public Problem {
    commands = List.copyOf(commands);
  }

  /** This problem with a subject, which {@link #message()} puts before the text. */
  public Problem about(Subject subject) {
    return new Problem(subject, kind, text, commands, request);
  }

  /** This problem with commands. Its text leads up to them, as in "To remove it, run". */
  public Problem withCommands(List<String> commands) {
    return new Problem(subject, kind, text, commands, request);
  }

  /** This problem with a request. Its text leads up to it, as in "To replace it now, send". */
  public Problem withRequest(String request) {
    return new Problem(subject, kind, text, commands, request);
  }

  /** This problem in other words. */
  public Problem withText(String text) {
    return new Problem(subject, kind, text, commands, request);
  }

  public Severity severity() {
    return kind.severity();
  }

  /** The name of the subject, or null if there is none. */
  public @Nullable String name() {
    return subject == null ? null : subject.name();
  }

  /** The subject and the text. */
  public String message() {
    return subject == null || text.startsWith(subject.text()) ? text : subject.text() + ": " + text;
  }

  /** The message, the commands and the request in one text, as {@code attention} has it. */
  public String asText() {
    String run = commands.isEmpty() ? "" : " `%s`".formatted(String.join("`, `", commands));
    return message() + run + (request == null ? "" : " %s.".formatted(request));
  }
}
