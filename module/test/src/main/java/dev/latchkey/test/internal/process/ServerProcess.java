package dev.latchkey.test.internal.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The process of a server. It stops with {@link #close()}, and at the latest with the JVM. */
public final class ServerProcess implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final int KEPT_LINES = 30;

  private final Process process;
  private final Deque<String> lastLines = new ArrayDeque<>();
  private final CompletableFuture<MatchResult> announcement = new CompletableFuture<>();

  private ServerProcess(Process process) {
    this.process = process;
  }

  /** Starts a server that announces nothing: use {@link #await}. */
  public static ServerProcess start(ProcessBuilder command) {
    return launch(command, Pattern.compile("(?!)"));
  }

  /**
   * Starts a server, and waits until a line of its output contains a pattern.
   *
   * @throws IllegalStateException with the end of its output, if it stops or takes too long
   */
  public static ServerProcess start(ProcessBuilder command, Pattern announcement) {
    ServerProcess server = launch(command, announcement);
    try {
      server.announcement.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
      return server;
    } catch (CompletionException ex) {
      throw server.abandon(command.command().get(0) + " did not start");
    }
  }

  private static ServerProcess launch(ProcessBuilder command, Pattern announcement) {
    try {
      ServerProcess server = new ServerProcess(command.redirectErrorStream(true).start());
      Watchdog watchdog = Watchdog.of(server.process.toHandle(), "KILL");
      Thread reader =
          new Thread(
              () -> {
                server.read(announcement);
                server.process.onExit().join();
                watchdog.close();
              },
              "server output");
      reader.setDaemon(true);
      reader.start();
      return server;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Reads to the end, so that the server does not block on a full pipe. */
  private void read(Pattern pattern) {
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        keep(line);
        Matcher matcher = pattern.matcher(line);
        if (!announcement.isDone() && matcher.find()) {
          announcement.complete(matcher.toMatchResult());
        }
      }
      announcement.completeExceptionally(new IOException("End of output"));
    } catch (IOException ex) {
      announcement.completeExceptionally(ex);
    }
  }

  private synchronized void keep(String line) {
    if (lastLines.size() == KEPT_LINES) {
      lastLines.removeFirst();
    }
    lastLines.addLast(line);
  }

  private synchronized String output() {
    return String.join("\n", lastLines);
  }

  private IllegalStateException abandon(String reason) {
    close();
    return new IllegalStateException("%s. The server printed:%n%s".formatted(reason, output()));
  }

  /** The first group of the announcement. */
  public String announced() {
    return announcement.join().group(1);
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Waits for a condition, which does not hold while it throws an {@link UncheckedIOException}. */
  public void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (!holds(condition)) {
      if (System.nanoTime() > deadline || !process.isAlive()) {
        throw abandon("Timed out waiting until " + what);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
  }

  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (UncheckedIOException ex) {
      return false;
    }
  }

  /** Kills the process and those that it has started, and waits until it is gone. */
  @Override
  public void close() {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
  }
}
