package dev.latchkey.command.internal.edit;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.internal.BusyFiles;
import dev.latchkey.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * What a subcommand has written so far, so that a failure can take all of it back. Changes are
 * undone in reverse order, and only as long as that succeeds: a later change may depend on an
 * earlier one, as a reference depends on its secret.
 */
public final class Changes {

  private final Deque<Step> undo = new ArrayDeque<>();

  /** Writes to a file or to a store. */
  @FunctionalInterface
  public interface Step {
    void run() throws IOException;
  }

  /** Makes the changes of one subcommand. */
  @FunctionalInterface
  public interface Work {
    void run(Changes changes) throws IOException;
  }

  /** Makes all changes of some work, or none. */
  public static void allOrNone(Work work) throws IOException {
    Changes changes = new Changes();
    try {
      work.run(changes);
    } catch (IOException | RuntimeException | Error ex) {
      boolean hasBegun = !changes.isEmpty();
      String result = changes.undo().orElse("The changes before that were undone.");
      if (hasBegun && ex instanceof LatchkeyException failure) {
        throw new LatchkeyException(
            String.valueOf(failure.getMessage()), failure.action() + "\n\n" + result, failure);
      }
      throw ex;
    }
  }

  /** Writes edited files, after it has checked all of them. */
  public void write(List<ChangedFile> files) throws IOException {
    for (ChangedFile each : files) {
      each.check();
    }
    files.forEach(this::write);
  }

  /** Writes an edited file. */
  public void write(ChangedFile changed) {
    Path file = changed.file().path();
    if (changed.isNew()) {
      create(file, () -> Files.createFile(file));
    }
    run(changed.file(), () -> changed.replace(changed.text()));
    if (!changed.isNew()) {
      undoWith(() -> run(changed.file(), () -> changed.replace(changed.file().text())));
    }
  }

  /**
   * Creates a file and its missing directories.
   *
   * @param writing refuses a file that exists
   */
  public void create(Path file, Step writing) {
    createDirectoryOf(file.toAbsolutePath());
    boolean isNew = Files.notExists(file, NOFOLLOW_LINKS);
    try {
      run(file, writing);
    } finally {
      if (isNew && Files.exists(file, NOFOLLOW_LINKS)) {
        undoWith(() -> run(file, () -> BusyFiles.deleteIfExists(file)));
      }
    }
  }

  /**
   * Writes a report in place, since its path may be a device, a link or a mounted file. A huge
   * earlier report is not restored.
   */
  public void overwrite(Path file, String text) throws IOException {
    if (Files.isRegularFile(file)
        && Files.isWritable(file)
        && FileLimit.OTHER.allows(Files.size(file))) {
      byte[] before = Files.readAllBytes(file);
      undoWith(() -> run(file, () -> Files.write(file, before)));
    }
    create(file, () -> Files.writeString(file, text));
  }

  /** Registers the step that takes back a change in a store. */
  public void undoWith(Step step) {
    undo.push(step);
  }

  /** Keeps the changes so far, even if a later one fails. */
  public void keep() {
    undo.clear();
  }

  public boolean isEmpty() {
    return undo.isEmpty();
  }

  /** Takes the changes back. Returns a sentence with the reason if some of them remain. */
  public Optional<String> undo() {
    try {
      while (!undo.isEmpty()) {
        undo.pop().run();
      }
      return Optional.empty();
    } catch (IOException | RuntimeException ex) {
      return Optional.of(
          "Not everything could be undone (%s)."
              .formatted(
                  ex instanceof LatchkeyException
                      ? ex.getMessage()
                      : ex.getClass().getSimpleName()));
    }
  }

  private void createDirectoryOf(Path file) {
    Path directory = file.getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      create(directory, () -> Files.createDirectories(directory));
    }
  }

  private static void run(Object file, Step step) {
    try {
      step.run();
    } catch (IOException ex) {
      throw FileErrors.notWritten(file, ex);
    }
  }
}
