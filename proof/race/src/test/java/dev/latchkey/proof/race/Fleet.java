package dev.latchkey.proof.race;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.race.shop.Keys;
import dev.latchkey.proof.race.shop.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The processes, and the faults that happen to them. */
final class Fleet implements AutoCloseable {

  private final Databases databases;
  private final Path directory;
  private final Path key;
  private final List<Instance> started = new ArrayList<>();

  private @Nullable Instance frozen;
  private Duration missed = Duration.ZERO;

  /** Creates a fleet with a directory for its logs, and the file of its key-encryption key. */
  Fleet(Databases databases, Path directory, Path key) {
    this.key = key;
    this.databases = databases;
    this.directory = directory;
  }

  /**
   * Starts processes until two are running, one at a time, since the first creates the key file.
   */
  void fill() throws IOException {
    while (serving().size() < 2) {
      List<String> arguments = new ArrayList<>(databases.arguments());
      arguments.add("--latchkey.store.file.key=" + key);
      arguments.add("--shop.crash=" + directory.resolve("crash"));
      started.add(Instance.start(arguments, directory.resolve(started.size() + ".log")));
      assertThat(status()).hasSameSizeAs(serving());
    }
  }

  /** The instances that are neither frozen nor killed. */
  List<Instance> serving() {
    return started.stream().filter(each -> each.isRunning() && !each.equals(frozen)).toList();
  }

  List<Keys> status() {
    return serving().stream()
        .flatMap(each -> each.ask(new Request.Status(), Keys.class).stream())
        .toList();
  }

  /** Moves all clocks forward. */
  void advance(Duration by) {
    serving().forEach(each -> each.perform(new Request.Advance(by)));
    databases.advance(by);
    missed = missed.plus(by);
  }

  /** Suspends the second process. */
  void freeze() {
    Instance instance = serving().get(1);
    instance.perform(new Request.ReachStore(false));
    instance.suspend();
    frozen = instance;
    missed = Duration.ZERO;
  }

  /** Resumes the frozen process, which keeps its old keys until {@link #reconnect}. */
  void thaw() {
    Instance instance = requireNonNull(frozen);
    instance.resume();
    instance.perform(new Request.Advance(missed));
    frozen = null;
  }

  void reconnect() {
    serving().forEach(each -> each.perform(new Request.ReachStore(true)));
  }

  /** Kills the process that works on the next run, in the middle of that run. */
  void killDuringNextRun() throws IOException {
    Files.createFile(directory.resolve("crash"));
  }

  @Override
  public void close() {
    started.forEach(Instance::kill);
  }
}
