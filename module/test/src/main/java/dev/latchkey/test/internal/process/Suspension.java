package dev.latchkey.test.internal.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Suspends and resumes processes. */
public final class Suspension {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The states of proc(5) for a thread that is stopped or has ended. */
  private static final Pattern STOPPED = Pattern.compile("(?m)^State:\\s+[TtZX]");

  private Suspension() {}

  /**
   * Suspends a process. On Linux, this waits until all its threads have stopped, because they keep
   * working until the one that receives the signal gets a processor.
   */
  public static void suspend(ProcessHandle process) {
    signal(process, "STOP");
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (hasWorkingThread(process)) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(
            "Timed out waiting until process %s is suspended".formatted(process.pid()));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  public static void resume(ProcessHandle process) {
    signal(process, "CONT");
  }

  private static boolean hasWorkingThread(ProcessHandle process) {
    File[] threads = new File("/proc/%s/task".formatted(process.pid())).listFiles();
    return threads != null && Stream.of(threads).anyMatch(Suspension::isWorking);
  }

  private static boolean isWorking(File thread) {
    try {
      String status = Files.readString(thread.toPath().resolve("status"), ISO_8859_1);
      return !STOPPED.matcher(status).find();
    } catch (IOException ex) {
      return false; // the thread has ended since it was listed
    }
  }

  private static void signal(ProcessHandle process, String name) {
    if (File.separatorChar == '\\') { // the 'kill' of Git for Windows does not know the process
      throw new MissingSoftwareException("signals: run them on Linux or macOS", "Windows");
    }
    try {
      Programs.run(new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
