package dev.latchkey.internal.problem;

import com.google.errorprone.annotations.CompileTimeConstant;
import dev.latchkey.LatchkeyException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A kind of problem. Declare it as a constant of the class that finds the problem: a test of the
 * manual finds it there, and requires its description.
 *
 * @param name a fixed name such as {@code rows-failed}, which becomes the tag of a meter
 */
public record ProblemKind(String name, Severity severity) {

  /** The kind of a failure that warns against a restart. */
  public static final ProblemKind DO_NOT_RESTART = critical("do-not-restart");

  /** The kind of data whose key does not decrypt on every instance. */
  public static final ProblemKind KEY_UNUSABLE = critical("key-unusable");

  /** The kind of a key that data may need, and that no backup has. */
  public static final ProblemKind NOT_BACKED_UP = critical("key-not-backed-up");

  /** The kind of data that a compromised key may still protect. */
  public static final ProblemKind COMPROMISED_DATA = critical("compromised-data");

  /** The kind of a backup that should be written again. */
  public static final ProblemKind BACKUP_OUTDATED = warning("backup-outdated");

  public static ProblemKind critical(String name) {
    return new ProblemKind(name, Severity.CRITICAL);
  }

  public static ProblemKind warning(String name) {
    return new ProblemKind(name, Severity.WARNING);
  }

  public static ProblemKind info(String name) {
    return new ProblemKind(name, Severity.INFO);
  }

  /**
   * Says what is wrong, in one sentence without its period.
   *
   * @see Text#of
   */
  public Finding of(@CompileTimeConstant String template, @Nullable Object... values) {
    return new Finding(this, Text.of(template, values));
  }

  /** The problem for a failure, with its message and its fix. */
  public Problem failure(LatchkeyException failure) {
    return of("").because(failure);
  }

  /** The problem for a text that a public interface reports, which includes its fix. */
  public Problem reported(String text) {
    return of("%s", text).act("");
  }

  /** The problem for a text of a source or KMS, whose lines after the first are the fix. */
  public Problem described(String text) {
    String[] parts = text.split("\\.?\n", 2);
    return of("%s", parts[0]).act("%s", parts.length > 1 ? parts[1] : "");
  }

  /**
   * The problem for a failure of a store or KMS. It has this kind, unless it warns against a
   * restart. Not for a failure that quotes a row or a tenant.
   */
  public Problem failureOfStore(LatchkeyException failure) {
    return unlessWarnedBy(failure.getMessage() + failure.action()).failure(failure);
  }

  /** The problem for a failure that a store or KMS reports as text. */
  public Problem failureOfStore(String text) {
    return unlessWarnedBy(text).described(text);
  }

  /**
   * This kind, or {@link #DO_NOT_RESTART}. A store or KMS, which may be the application's own, can
   * give that warning only in the text of a failure.
   */
  public ProblemKind unlessWarnedBy(String textOfStore) {
    return textOfStore.contains("DO NOT RESTART") ? DO_NOT_RESTART : this;
  }

  /** Whether the remedy is a new backup. */
  public boolean asksForBackup() {
    return equals(NOT_BACKED_UP) || equals(BACKUP_OUTDATED);
  }

  /** What is wrong. It becomes a problem only with a remedy. */
  public record Finding(ProblemKind kind, Text text) {

    /** Says what Latchkey does, and when. */
    public Problem waitFor(@CompileTimeConstant String template, @Nullable Object... values) {
      return with(Remedy.waitFor(Text.of(template, values)));
    }

    /** Says what the person does now. Commands and requests can follow. */
    public Problem act(@CompileTimeConstant String template, @Nullable Object... values) {
      return with(Remedy.act(Text.of(template, values)));
    }

    public Problem send(Request request) {
      return act("").send(request);
    }

    public Problem run(List<String> commands) {
      return act("").run(commands);
    }

    /** Adds the message of a failure, and takes its fix. */
    public Problem because(LatchkeyException failure) {
      return new Problem(
          null,
          kind,
          text.plus(text.isEmpty() ? "" : ": ").plus(Text.messageOf(failure)),
          Remedy.of(failure),
          Outage.of(failure).orElse(null));
    }

    public Problem with(Remedy remedy) {
      return new Problem(null, kind, text, remedy, null);
    }
  }
}
