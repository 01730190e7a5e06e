package dev.latchkey.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page "Ten minutes" in their order, and compares what they print. */
@Timeout(300)
class TenMinutesIntegrationTests {

  private static final Path PAGE = Path.of("../../docs/start/sample.md");

  /** A command, and the output that the page shows for it. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "```sh\n([^`]+)\n```(?:[^`]*(?:`[^`]+`[^`]*)*```(?:json|text)\n([^`]+)\n```)?");

  @TempDir private Path clone;

  @TempDir private Path home;

  @Test
  void everyCommandPrintsWhatThePageShows() throws Exception {
    Path sample = Files.createDirectories(clone.resolve("samples/quickstart"));
    VaultScript vault = null;
    QuickstartProcess service = null;
    int port = 0;
    try {
      for (MatchResult each : COMMAND.matcher(Files.readString(PAGE)).results().toList()) {
        String command = each.group(1);
        if (command.equals("samples/quickstart/vault/start.sh")) {
          vault = VaultScript.start(sample.resolve("target/vault"));
        } else if (command.startsWith("mvn ")) {
          service = start(command, sample, vault);
          port = service.client().port();
        } else {
          if (command.startsWith("grep ")) {
            service.close();
          }
          assertThat(run(command.replace("localhost:8080", "localhost:" + port)))
              .as(command)
              .matches(pattern(each.group(2)));
        }
      }
    } finally {
      for (AutoCloseable each : Stream.of(service, vault).filter(it -> it != null).toList()) {
        each.close();
      }
    }
  }

  /** Starts what the build packaged. CI runs the command itself, see {@code .ci/quickstart}. */
  private QuickstartProcess start(String command, Path sample, VaultScript vault) {
    String run = "mvn -T1 -pl samples/quickstart -am \"-Dmaven.test.skip=true\" spring-boot:run";
    if (vault == null) {
      assertThat(command).isEqualTo(run);
      return QuickstartProcess.ofJar(sample, home, Map.of());
    }
    assertThat(command).isEqualTo(run + " \"-Dspring-boot.run.profiles=vault\"");
    return QuickstartProcess.ofJar(
        sample, home, Map.of("LATCHKEY_VAULT_URI", vault.uri()), "-Dspring.profiles.active=vault");
  }

  /** The full path excludes the shell of Git for Windows, which would lose the quotes. */
  private String run(String command) throws IOException {
    Process process =
        new ProcessBuilder("/bin/sh", "-c", command)
            .directory(clone.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes()).strip();
  }

  private static Pattern pattern(String shown) {
    return Pattern.compile(
        Stream.of(shown.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".+")),
        Pattern.DOTALL);
  }
}
