package dev.latchkey.command.release;

import dev.latchkey.command.Run;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Calls the goals in the root of a build, and describes each result as one line. */
record GoalResults(Path home, BaoServer server) {

  private static final Pattern PRINTED =
      Pattern.compile(
          "(?m)^(?:ok|PROBLEM) +\\S+|^Skipped \\S+(?=:)|^Checked: .*|^Wrote .*|^path \"[^\"]*\"|add -N|-Dargs=put [^'\"]+");

  /** Leaves no file behind, and gives each run a mount of its own. */
  Set<String> of(MavenBuilds build, InstalledPlugin plugin) throws Exception {
    Path root = home.resolve("shop");
    write(home.resolve("secrets/web"), "Zk48qLp2-web");
    Files.createDirectories(home.resolve("keys"));
    Map<String, String> files = build.files(home.resolve("secrets").toString());
    for (Map.Entry<String, String> each : files.entrySet()) {
      write(root.resolve(each.getKey()), each.getValue());
    }
    String mount = build.hasVault() ? server.mountKv(2) : "secret";
    Set<String> results = new TreeSet<>();
    for (List<String> call : build.calls()) {
      Run run = plugin.run(root, build.hasVault() ? vault(mount) : Map.of(), call);
      results.add(call.get(0) + " exits with " + run.code());
      PRINTED
          .matcher(run.out().replace("\u001b[0m", ""))
          .results()
          .forEach(it -> results.add(call.get(0) + " prints: " + it.group()));
    }
    try (Stream<Path> found = Files.walk(root)) {
      for (Path each : found.filter(Files::isRegularFile).toList()) {
        String name = root.relativize(each).toString().replaceFirst("(?<=\\.latchkey)/.*", "");
        if (name.endsWith(".properties")) {
          Files.readAllLines(each).forEach(it -> results.add("file " + name + ": " + it));
        } else if (!files.containsKey(name)) {
          results.add("creates " + name);
        }
      }
    }
    FileSystemUtils.deleteRecursively(home);
    return new TreeSet<>(
        results.stream()
            .map(it -> it.replace(mount + "/", "secret/").replaceAll("\\s+", " "))
            .toList());
  }

  private Map<String, String> vault(String mount) {
    return Map.of(
        "LATCHKEY_VAULT_URI", server.uri().toString(),
        "LATCHKEY_VAULT_TOKEN", server.rootToken(),
        "LATCHKEY_STORE_VAULT_MOUNT", mount);
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
