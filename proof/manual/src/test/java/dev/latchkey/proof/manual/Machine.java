package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ClassArchive;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.springframework.web.client.RestClient;

/**
 * A POSIX shell with a home of its own, in which {@code java}, {@code latchkey}, {@code
 * ./latchkeyw} and {@code vault} work.
 */
final class Machine implements AutoCloseable {

  /** How the guides start the command. Here, it starts no build to find its libraries. */
  static final String LAUNCHER = "./latchkeyw";

  final Path directory;
  final Map<String, String> variables = new HashMap<>();

  private final Path home;
  private final List<Path> logs = new CopyOnWriteArrayList<>();
  private final List<Process> processes = new CopyOnWriteArrayList<>();

  private volatile int lastPort;

  Machine(Path home) throws IOException {
    this.home = home;
    this.directory = Files.createDirectories(home.resolve("shop"));
    Path bin = Files.createDirectory(home.resolve("bin"));
    Files.createSymbolicLink(bin.resolve("vault"), BaoServer.binary().toAbsolutePath());
    // the same text on each machine, so that a commit can contain it
    Path launcher =
        Files.writeString(directory.resolve("latchkeyw"), "#!/bin/sh\nexec latchkeyw \"$@\"\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    variables.put("HOME", home.toString());
    variables.put("PATH", bin + ":" + System.getenv("PATH"));
  }

  private void installCommand(String name, String advised) throws IOException {
    ProcessBuilder java =
        ClassArchive.java(
            "-Duser.home=" + home,
            "-Dlatchkey-command.launcher=" + advised,
            LatchkeyCommand.class.getName());
    install(name, "exec %s \"$@\"\n".formatted(words(java)));
  }

  private void installJava() throws IOException {
    String user = "-Duser.home=" + home;
    install(
        "java",
        """
        [ "$1" = -jar ] || exec %s "$@"
        shift
        exec %s:"$1" %s "$@"
        """
            .formatted(
                words(JavaProcess.of(user, "-cp", ".")),
                words(ClassArchive.java(user, "-cp", Shop.libraries())),
                JarLauncher.class.getName()));
  }

  static String words(ProcessBuilder java) {
    return "'" + String.join("' '", java.command()) + "'";
  }

  private void install(String name, String script) throws IOException {
    Path file = Files.writeString(Files.createTempFile(home, name, ".sh"), "#!/bin/sh\n" + script);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    Files.move(file, home.resolve("bin").resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Runs a line, checks its exit code, and returns its output. */
  String type(String line, int expectedCode) throws Exception {
    Path log = Files.createTempFile(home, "output", ".txt");
    int code = launch(line, log).waitFor();
    String output = Files.readString(log);
    System.out.println("$ " + line + "\n" + output);
    assertThat(code).as("%s%n%s", line, output).isEqualTo(expectedCode);
    return output;
  }

  /** Runs a line that starts the application, and returns a client for it. */
  RestClient serve(String line) throws IOException {
    Path log = Files.createTempFile(home, "log", ".txt");
    logs.add(log);
    int port = BaoServer.freePort();
    lastPort = port;
    Process process =
        launch("exec %s --server.address=127.0.0.1 --server.port=%s".formatted(line, port), log);
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> !process.isAlive() || Files.readString(log).contains("Started Shop"));
    System.out.println("$ " + line + "\n" + Files.readString(log));
    assertThat(log).content().contains("Started Shop").doesNotContain("ERROR");
    return RestClient.create("http://127.0.0.1:" + port);
  }

  /** The port of the application that was started last. */
  int port() {
    return lastPort;
  }

  /** The log of the application that was started last. */
  String log() throws IOException {
    return Files.readString(logs.get(logs.size() - 1));
  }

  private Process launch(String line, Path log) throws IOException {
    // The scripts are written for each line, since a class archive may have become ready.
    installJava();
    installCommand("latchkey", "latchkey");
    installCommand("latchkeyw", LAUNCHER);
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", line).directory(directory.toFile());
    shell.environment().clear();
    shell.environment().putAll(variables);
    Process process = shell.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    processes.add(process);
    return process;
  }

  /** Stops the applications that run. */
  void stop() {
    processes.forEach(each -> each.destroyForcibly().onExit().join());
  }

  @Override
  public void close() {
    stop();
  }
}
