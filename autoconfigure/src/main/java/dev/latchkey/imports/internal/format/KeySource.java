package dev.latchkey.imports.internal.format;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where a key for tokens comes from, and how to read it.
 *
 * @param name describes the source in messages
 * @param property prefix of the keyset's properties, such as {@code latchkey.keysets.tokens}
 * @param exact whether the content is exactly the value; a file may end with an editor's line break
 * @param doubts receives a warning for each guess that may have led to the wrong key
 */
public record KeySource(
    String name, String property, KeyOptions options, boolean exact, Consumer<Problem> doubts) {

  public static final ProblemKind UNCERTAIN = ProblemKind.warning("import-uncertain");

  private static final Logger logger = LoggerFactory.getLogger(KeySource.class);

  /**
   * A problem of the source. It has no cause, since a parser's message may quote the key.
   *
   * @param problem follows the name of the source
   * @param action in which {@code %1$s} is the prefix of the properties
   */
  LatchkeyException refuse(String problem, String action) {
    return new LatchkeyException(name + " " + problem, action.replace("%1$s", property));
  }

  /** Reports a guess, in the form of {@link #refuse}, unless a sample token will prove it. */
  void doubt(String problem, String action) {
    if (options.sampleToken() == null) {
      warn(problem, action);
    }
  }

  /** Reports a risk that no sample token rules out. */
  void warn(String problem, String action) {
    doubts.accept(UNCERTAIN.of("%s %s", name, problem).act("%s", action.replace("%1$s", property)));
  }

  /** Warns of an option that is set, although the format of the source has no use for it. */
  void ignores(String option, @Nullable Object value, String format) {
    if (value != null) {
      logger.warn("{}.{} has no effect: {} is {}. Remove it", property, option, name, format);
    }
  }

  /** Which of the source's keys signs today. */
  String choose(Collection<String> names) {
    @Nullable String alias = options.alias();
    if (alias == null && names.size() == 1) {
      return names.iterator().next();
    }
    if (alias != null && names.contains(alias)) {
      return alias;
    }
    throw names.isEmpty()
        ? refuse("contains no private or secret key", "Name the file that signs the tokens.")
        : refuse(
            alias == null ? "contains several keys" : "contains no key named by import-alias",
            "Set %1$s.import-alias to the key that signs today: " + String.join(", ", names) + ".");
  }
}
