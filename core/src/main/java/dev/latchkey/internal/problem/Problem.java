package dev.latchkey.internal.problem;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that a person should know: what is wrong, and whether to wait or to act. Create it with
 * {@link ProblemKind#of}. Background and alternatives belong on the manual's page of problems.
 *
 * @param subject what it concerns, or null for the application as a whole
 * @param finding what is wrong, in one sentence without its period. Never contains a secret
 * @param outage the outage that causes it, or null
 * @param inLog what the log says instead of a long remedy, or null
 */
public record Problem(
    @Nullable Subject subject,
    ProblemKind kind,
    Text finding,
    Remedy remedy,
    @Nullable Outage outage,
    @Nullable Text inLog) {

  public Problem(
      @Nullable Subject subject,
      ProblemKind kind,
      Text finding,
      Remedy remedy,
      @Nullable Outage outage) {
    this(subject, kind, finding, remedy, outage, null);
  }

  /** This problem with a sentence for the log, which says where to find its statements. */
  public Problem loggedWith(Text inLog) {
    return new Problem(subject, kind, finding, remedy, outage, inLog);
  }

  /** This problem with a subject, which {@link #message()} puts before the finding. */
  public Problem about(Subject subject) {
    return new Problem(subject, kind, finding, remedy, outage, inLog);
  }

  /** This problem with shell commands or statements that follow its instruction. */
  public Problem run(List<String> commands) {
    return with(remedy.run(commands));
  }

  /** This problem with a request that follows its instruction. */
  public Problem send(Request request) {
    return with(remedy.send(request));
  }

  /** This problem with the risk of its commands, as a sentence. */
  public Problem risking(String risk) {
    return with(remedy.risking(risk));
  }

  public Problem with(Remedy remedy) {
    return new Problem(subject, kind, finding, remedy, outage, inLog);
  }

  public Problem withFinding(Text finding) {
    return new Problem(subject, kind, finding, remedy, outage, inLog);
  }

  /** Returns this failed renewal with its deadline, which the remedy of an outage names. */
  public Problem ending(Expiry expiry) {
    return outage == null
        ? this
        : new Problem(subject, kind, finding, remedy, new Outage(outage.text(), expiry), inLog);
  }

  /** Returns the remedy for credentials that are rejected because they have expired. */
  public static Remedy remedyAfterExpiry(@Nullable Problem failedRenewal) {
    Outage outage = failedRenewal == null ? null : failedRenewal.outage();
    return Remedy.act(
        outage == null
            ? Text.of("Remove the cause of its failed renewal. Latchkey keeps retrying.")
            : Text.of(
                "Resolve the outage that prevents its renewal: %s. Latchkey then replaces it without a restart.",
                outage.text()));
  }

  public Severity severity() {
    return kind.severity();
  }

  /** Whether a restart of this instance can lose keys, or fail. */
  public boolean forbidsRestart() {
    return kind.equals(ProblemKind.DO_NOT_RESTART)
        || remedy.text().toString().startsWith("DO NOT RESTART");
  }

  /** The name of the subject, or null if there is none. */
  public @Nullable String name() {
    return subject == null ? null : subject.name();
  }

  /** Returns the subject, and all keysets that share this problem with it. */
  public List<Subject> subjects() {
    return Subject.withShared(subject == null ? List.of() : List.of(subject), finding);
  }

  /** Returns whether one of its {@linkplain #subjects subjects} has this name. */
  public boolean concerns(String name) {
    return subjects().stream().anyMatch(it -> it.name().equals(name));
  }

  /** The subject and the finding. */
  public Text message() {
    return subject == null || subject.begins(finding)
        ? finding
        : Text.of("%s: %s", subject.text(), finding);
  }

  /** The finding and the remedy, without the subject. */
  public String text() {
    return withRemedy(finding);
  }

  /** The whole problem in one text, as {@code attention} has it. */
  public String asText() {
    return withRemedy(message());
  }

  String asLogLine() {
    return inLog == null ? asText() : with(Remedy.act(inLog)).asText();
  }

  private String withRemedy(Text start) {
    String end = remedy.toString();
    return end.isEmpty()
        ? start.toString()
        : start + (start.toString().endsWith(".") ? " " : ". ") + end;
  }
}
