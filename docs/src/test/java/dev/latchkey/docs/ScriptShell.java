package dev.latchkey.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;

/** A shell without the user's settings for Git, in which {@code $0} is Latchkey's directory. */
final class ScriptShell {

  private ScriptShell() {}

  /** Returns the output of a script. Programs in the directory's {@code bin} come first. */
  static String run(Path directory, String script) throws IOException {
    ProcessBuilder shell = Machine.sh("-c", script, Path.of("..").toAbsolutePath().toString());
    shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    shell.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    shell.environment().put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
    Process process = shell.directory(directory.toFile()).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }
}
