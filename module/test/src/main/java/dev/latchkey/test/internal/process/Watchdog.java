package dev.latchkey.test.internal.process;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Stops a process when the JVM ends. With a POSIX shell, it does so even if the JVM is killed. */
public final class Watchdog implements AutoCloseable {

  /** Waits until standard input ends, which a killed JVM cannot prevent. */
  private static final String WATCH = "read -r line; kill -$0 $1";

  private final Runnable dismissal;

  private Watchdog(Runnable dismissal) {
    this.dismissal = dismissal;
  }

  /**
   * Starts watching a process.
   *
   * @param signal name of the signal that stops the process, such as {@code KILL}
   */
  public static Watchdog of(ProcessHandle process, String signal) {
    return Programs.onPath("sh").isPresent() && process.supportsNormalTermination()
        ? shell(process, signal)
        : hook(process);
  }

  private static Watchdog shell(ProcessHandle process, String signal) {
    try {
      Process shell =
          new ProcessBuilder("sh", "-c", WATCH, signal, String.valueOf(process.pid())).start();
      return new Watchdog(shell::destroyForcibly);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** The hook can stay: a handle does not reach a later process with the same ID. */
  private static Watchdog hook(ProcessHandle process) {
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    return new Watchdog(() -> {});
  }

  /** Stops watching, since another process may get the ID. */
  @Override
  public void close() {
    dismissal.run();
  }
}
