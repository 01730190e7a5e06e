package dev.latchkey.file.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.test.internal.ClassArchive;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A running {@link StoreProgram} with an empty umask. */
final class StoreProcess implements AutoCloseable {

  private final Process process;
  private final BufferedReader output;

  private StoreProcess(Process process) {
    this.process = process;
    this.output = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
  }

  static StoreProcess start(String task, Path root) throws IOException {
    return start("umask 000", JavaProcess.of(), task, List.of(root));
  }

  /**
   * Starts a process whose writes fail at a size, as on a full disk.
   *
   * @param blocks the size of the largest file, in units of 512 bytes
   */
  static StoreProcess startLimited(int blocks, String task, Path root) throws IOException {
    return start("umask 000; ulimit -f " + blocks, JavaProcess.of(), task, List.of(root));
  }

  static StoreProcess startOneOfMany(String task, List<Path> roots) throws IOException {
    return start("umask 000", ClassArchive.java(), task, roots);
  }

  private static StoreProcess start(
      String first, ProcessBuilder java, String task, List<Path> roots) throws IOException {
    java.command().addAll(List.of(StoreProgram.class.getName(), task));
    java.command().addAll(0, List.of("sh", "-c", first + "; exec \"$@\"", "sh"));
    roots.forEach(root -> java.command().add(root.toString()));
    return new StoreProcess(java.redirectError(ProcessBuilder.Redirect.DISCARD).start());
  }

  long pid() {
    return process.pid();
  }

  @Nullable String readLine() throws IOException {
    return output.readLine();
  }

  /** Waits for a while, or until it ends. */
  void letRun(long micros) throws InterruptedException {
    process.waitFor(micros, TimeUnit.MICROSECONDS);
  }

  /** Ends it as {@code kill -9} does; what it has said can still be read. */
  void kill() throws InterruptedException {
    process.toHandle().destroyForcibly();
    process.waitFor();
  }

  @Override
  public void close() throws InterruptedException, IOException {
    kill();
    output.close();
  }
}
