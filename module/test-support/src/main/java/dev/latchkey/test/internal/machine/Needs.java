package dev.latchkey.test.internal.machine;

import dev.latchkey.test.internal.process.MissingSoftwareException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Determines whether a test has failed because of something that the machine lacks. */
final class Needs {

  private static final Pattern PROGRAM =
      Pattern.compile("^Cannot run program \"(sh|/bin/sh|kill|mkfifo|git|curl|[^\"]+\\.sh)\"");

  private static final int MAX_CAUSES = 30;

  private static final String NOT_INITIALIZED = "Could not initialize class ";

  private final Predicate<String> isTestCode;
  private final Map<String, String> ofInitializers;

  /**
   * @param isTestCode whether a class of this name belongs to the tests. If production code fails
   *     for lack of something, that is a defect
   * @param ofInitializers the need of each class whose initializer has failed. The JVM gives the
   *     cause only to the first test that uses such a class
   */
  Needs(Predicate<String> isTestCode, Map<String, String> ofInitializers) {
    this.isTestCode = isTestCode;
    this.ofInitializers = ofInitializers;
  }

  /** Names the missing requirement behind a failure, and how to get it. */
  Optional<String> unmetIn(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    Optional<String> need = causes.stream().flatMap(cause -> needOf(cause).stream()).findFirst();
    need.ifPresent(found -> causes.forEach(cause -> remember(cause, found)));
    return need;
  }

  private Optional<String> needOf(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    if (message.startsWith(NOT_INITIALIZED)) {
      return Optional.ofNullable(ofInitializers.get(message.substring(NOT_INITIALIZED.length())));
    }
    return MissingSoftwareException.needIn(message)
        .or(() -> isCausedByATest(cause) ? ofTheSystem(cause) : Optional.empty());
  }

  private void remember(Throwable cause, String need) {
    Stream.of(cause.getStackTrace())
        .filter(frame -> frame.getMethodName().equals("<clinit>"))
        .forEach(frame -> ofInitializers.put(frame.getClassName(), need));
  }

  private boolean isCausedByATest(Throwable cause) {
    return Stream.of(cause.getStackTrace())
        .filter(frame -> frame.getModuleName() == null)
        .findFirst()
        .filter(frame -> isTestCode.test(frame.getClassName()))
        .isPresent();
  }

  private static Optional<String> ofTheSystem(Throwable cause) {
    Matcher program = PROGRAM.matcher(String.valueOf(cause.getMessage()));
    if (program.find()) {
      String name = program.group(1);
      return Optional.of(
          name.endsWith(".sh") || name.equals("/bin/sh")
              ? "shell scripts: run them on Linux or macOS"
              : name + ": put it on the PATH");
    }
    if (cause instanceof UnsupportedOperationException && isIn(cause, ".*Posix.*|.etAttribute")) {
      return Optional.of("POSIX permissions of files: run them on Linux or macOS");
    }
    if (cause.getClass() == FileSystemException.class && isIn(cause, "createSymbolicLink")) {
      return Optional.of("symbolic links: on Windows, turn on Developer Mode");
    }
    return Optional.empty();
  }

  private static boolean isIn(Throwable cause, String methodOfFiles) {
    return Stream.of(cause.getStackTrace())
        .anyMatch(
            frame ->
                frame.getClassName().equals(Files.class.getName())
                    && frame.getMethodName().matches(methodOfFiles));
  }
}
