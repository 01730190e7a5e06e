package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One or more problems or suggestions that say the same, as a terminal and the page draw them.
 *
 * @param kind the name of the problems' kind, or null for a suggestion
 * @param subjects what it concerns; empty for the application as a whole
 * @param finding what is wrong, or the title of a suggestion, without a period
 * @param remedy what to do. Each of its requests names its keyset
 * @param block the lines of an {@link OperatorBlock}, or none
 * @param sharesNext whether the next entry has the commands and risks of this one
 */
public record DigestEntry(
    Level level,
    @Nullable String kind,
    List<Subject> subjects,
    Text finding,
    Remedy remedy,
    List<String> block,
    boolean sharesNext) {

  /** The keyset of a request whose problem has no subject. */
  static final String ANY_KEYSET = "KEYSET";

  /** The severity of a problem, or whether a suggestion is the next step of a procedure. */
  public enum Level {
    CRITICAL,
    WARNING,
    INFO,
    NEXT,
    OPTIONAL;

    /** Returns the name on the page. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Creates the entry of one problem. */
  public static DigestEntry of(Problem problem) {
    Remedy remedy = problem.remedy();
    String name = Objects.requireNonNullElse(problem.name(), ANY_KEYSET);
    List<Request> requests = remedy.requests().stream().map(it -> it.orTo(name)).toList();
    return new DigestEntry(
        Level.valueOf(problem.severity().name()),
        problem.kind().name(),
        Stream.ofNullable(problem.subject()).toList(),
        problem.finding(),
        new Remedy(
            remedy.waits(),
            remedy.text(),
            remedy.commands(),
            requests,
            remedy.risks(),
            remedy.performed()),
        List.of(),
        /* sharesNext= */ false);
  }

  public boolean isSuggestion() {
    return kind == null;
  }

  /** Returns the names of the subjects. */
  public List<String> names() {
    return subjects.stream().map(Subject::name).toList();
  }

  /** Returns this entry with another remedy. */
  public DigestEntry with(Remedy remedy, List<String> block, boolean sharesNext) {
    return new DigestEntry(level, kind, subjects, finding, remedy, block, sharesNext);
  }
}
