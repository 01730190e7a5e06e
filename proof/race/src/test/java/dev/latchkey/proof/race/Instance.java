package dev.latchkey.proof.race;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.race.shop.Request;
import dev.latchkey.proof.race.shop.Response;
import dev.latchkey.proof.race.shop.ShopApplication;
import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.process.Suspension;
import dev.latchkey.test.internal.process.Watchdog;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/** One process of the {@link ShopApplication}. It stops with this JVM at the latest. */
final class Instance {

  private static final Response LOST =
      Response.of(Response.Outcome.LOST, "the process has stopped");

  private final Process process;
  private final Path log;
  private final Map<String, CompletableFuture<Response>> open = new ConcurrentHashMap<>();

  private int requests;
  private volatile boolean stopped;

  private Instance(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /** Starts a process. Requests wait until it is ready. */
  static Instance start(List<String> arguments, Path log) throws IOException {
    ProcessBuilder command =
        JavaProcess.of(
            "-Xms256m", "-Xmx256m", "-XX:MetaspaceSize=256m", ShopApplication.class.getName());
    command.command().addAll(arguments);
    Instance instance = new Instance(command.redirectErrorStream(true).start(), log);
    Thread reader = new Thread(instance::read, "application output");
    reader.setDaemon(true);
    reader.start();
    return instance;
  }

  private void read() {
    Watchdog watchdog = Watchdog.of(process.toHandle(), "KILL");
    try (watchdog;
        BufferedReader output = process.inputReader(UTF_8);
        PrintWriter file = new PrintWriter(Files.newBufferedWriter(log), true)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(ShopApplication.RESPONSE)) {
          String[] parts = line.split(" ", 3);
          Response response = JsonMapper.shared().readValue(parts[2], Response.class);
          requireNonNull(open.remove(parts[1])).complete(response);
        } else {
          file.println(line);
        }
      }
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    } finally {
      stopped = true;
      open.values().forEach(response -> response.complete(LOST));
    }
  }

  synchronized CompletableFuture<Response> send(Request request) {
    CompletableFuture<Response> response = new CompletableFuture<>();
    String number = String.valueOf(++requests);
    open.put(number, response);
    try {
      Writer input = process.outputWriter(UTF_8);
      input.write(number + " " + JsonMapper.shared().writeValueAsString(request) + "\n");
      input.flush();
    } catch (IOException ex) {
      response.complete(LOST);
    }
    if (stopped) {
      response.complete(LOST);
    }
    return response.orTimeout(5, TimeUnit.MINUTES);
  }

  /** Sends a request that must succeed, unless the process is killed. */
  <T> Optional<T> ask(Request request, Class<T> type) {
    Response response = send(request).join();
    return response.outcome() == Response.Outcome.LOST
        ? Optional.empty()
        : Optional.ofNullable(response.as(type));
  }

  void perform(Request request) {
    assertThat(send(request).join().outcome())
        .as("%s, see %s", request, log)
        .isIn(Response.Outcome.DONE, Response.Outcome.LOST);
  }

  /** Fails if the process has stopped for any other reason than the requested crash. */
  boolean isRunning() {
    if (!stopped) {
      return true;
    }
    assertThat(process.onExit().join().exitValue())
        .as("the exit code, see %s", log)
        .isEqualTo(ShopApplication.KILLED);
    return false;
  }

  void suspend() {
    Suspension.suspend(process.toHandle());
  }

  void resume() {
    Suspension.resume(process.toHandle());
  }

  void kill() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
