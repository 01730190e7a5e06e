package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.FileErrors;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.EffectiveProperty;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Says why a subcommand failed. Messages of Spring and of drivers can quote a property, and so a
 * secret: none of them is printed.
 */
public final class Failures {

  private Failures() {}

  static void print(Throwable ex, Launcher launcher, PrintWriter err) {
    explained(ex)
        .or(() -> exhausted(ex))
        .ifPresentOrElse(
            failure ->
                err.printf(
                    "%s%n%n%s%n",
                    Printable.text(String.valueOf(failure.getMessage())),
                    Printable.text(launcher.namedIn(failure.action()))),
            () -> printWithoutMessages(ex, err));
    err.flush();
  }

  /** Returns the explanation of a failure, or empty for a defect of the command. */
  public static Optional<LatchkeyException> explained(Throwable ex) {
    return cause(ex, LatchkeyException.class)
        .or(
            () ->
                cause(ex, PlaceholderResolutionException.class)
                    .map(each -> unresolved(each.getPlaceholder())))
        .or(() -> cause(ex, BindException.class).map(Failures::invalid))
        .or(() -> cause(ex, ConversionFailedException.class).map(Failures::invalid))
        .or(() -> cause(ex, InvalidPathException.class).map(each -> invalidPath()))
        .or(() -> cause(ex, IOException.class).map(Failures::inaccessible));
  }

  static <T extends Throwable> Optional<T> cause(Throwable ex, Class<T> type) {
    return Stream.iterate(ex, Objects::nonNull, Throwable::getCause)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  /** The last resort for an input that is within all limits. */
  private static Optional<LatchkeyException> exhausted(Throwable ex) {
    return cause(ex, OutOfMemoryError.class)
        .map(each -> exhausted("memory", "large", "-Xmx2g"))
        .or(
            () ->
                cause(ex, StackOverflowError.class)
                    .map(each -> exhausted("stack space", "deeply nested", "-Xss64m")));
  }

  private static LatchkeyException exhausted(String resource, String cause, String option) {
    return new LatchkeyException(
        "The command ran out of " + resource,
        "Check whether a file or a value is unusually %s. To give Java more, set JDK_JAVA_OPTIONS to %s."
            .formatted(cause, option));
  }

  private static LatchkeyException unresolved(String placeholder) {
    return new LatchkeyException(
        "The configuration refers to ${%s}, which cannot be resolved".formatted(placeholder),
        "Set it, for example as an environment variable, or give it a default.");
  }

  private static LatchkeyException invalid(BindException ex) {
    return new LatchkeyException(
        EffectiveProperty.withOrigin("Invalid " + ex.getName(), ex.getOrigin()),
        "Correct its value. The application would not start with this value either.");
  }

  private static LatchkeyException invalid(ConversionFailedException ex) {
    return new LatchkeyException(
        "A property is not a valid " + ex.getTargetType().getType().getSimpleName(),
        "Correct the numbers and durations below latchkey and jasypt in the configuration.");
  }

  private static LatchkeyException invalidPath() {
    return new LatchkeyException(
        "A path contains a character that this system does not allow",
        "Correct the path in the options or the configuration, or use a locale with UTF-8.");
  }

  private static LatchkeyException inaccessible(IOException ex) {
    if (ex instanceof NoSuchFileException missing) {
      return new LatchkeyException("There is no file " + missing.getFile(), "Correct the path.");
    }
    return new LatchkeyException(
        ex instanceof FileSystemException file
            ? "Cannot access %s (%s)".formatted(file.getFile(), FileErrors.reason(ex))
            : "Cannot read or write a file (%s)".formatted(ex),
        "Check the path, the permissions and the encoding of the file.");
  }

  private static void printWithoutMessages(Throwable ex, PrintWriter err) {
    err.println(ex.getClass().getName());
    for (StackTraceElement each : ex.getStackTrace()) {
      err.println("\tat " + each);
    }
    if (ex.getCause() != null) {
      err.print("Caused by: ");
      printWithoutMessages(ex.getCause(), err);
    }
  }
}
