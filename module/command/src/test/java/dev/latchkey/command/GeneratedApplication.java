package dev.latchkey.command;

import dev.latchkey.internal.UserPaths;
import dev.latchkey.test.BaoServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * An application with plaintext secrets, imports and profiles, and the secrets that Vault already
 * has for it. Each place has a value of its own. The same seed gives the same application.
 */
final class GeneratedApplication {

  static final List<String> PROFILES = List.of("prod", "staging", "dev");

  static final List<String> PROPERTIES =
      List.of("payments.api-key", "mail.smtp-password", "tokens.signing-secret");

  final TestProject project;

  private final SplittableRandom random;
  private final BaoServer server;
  private final String mount;
  private final String name;

  /** The lines of each profile, and under the empty name those of all profiles. */
  private final Map<String, List<String>> lines = new LinkedHashMap<>();

  private final boolean hasVaultInMainFile;

  private int values;

  GeneratedApplication(int seed, Path home, BaoServer server, String mount) {
    this.random = new SplittableRandom(seed);
    this.server = server;
    this.mount = mount;
    this.name = "shop" + seed;
    this.project = new TestProject(home.resolve(name));
    this.hasVaultInMainFile = random.nextBoolean();
  }

  boolean usesVault(String profile) {
    return hasVaultInMainFile || !profile.equals("dev");
  }

  void write() {
    add("", "spring.application.name=" + name);
    add("", "latchkey.store.vault.mount=" + mount);
    for (String each : hasVaultInMainFile ? List.of("") : List.of("prod", "staging")) {
      add(each, "latchkey.vault.uri=" + server.uri());
      add(each, "latchkey.vault.token=" + server.rootToken());
    }
    if (!hasVaultInMainFile) {
      add("dev", "latchkey.store.type=file");
      add("dev", "latchkey.store.file.directory=" + path("../" + name + "-store"));
      add("dev", "latchkey.store.file.key=" + path("../" + name + ".key"));
    }
    addImports();
    for (String property : PROPERTIES) {
      for (String profile : List.of("", "prod", "staging", "dev")) {
        if (random.nextInt(10) < (profile.isEmpty() ? 8 : 3)) {
          add(profile, spelled(property) + "=" + value());
        } else if (profile.equals("prod") && random.nextInt(10) == 0) {
          add(profile, "%1$s=${vault@%2$s/%3$s#%1$s:none}".formatted(property, mount, name));
        }
      }
    }
    writeFiles();
  }

  private void addImports() {
    String importer = pick("", "", "prod");
    List<String> imports = new ArrayList<>();
    if (random.nextInt(3) == 0) {
      project.file("mounted/" + pick(PROPERTIES.toArray(String[]::new)), value());
      imports.add("configtree:" + path("mounted") + "/");
    }
    for (String path : List.of("common-" + name, name, name + "/prod")) {
      boolean isImported = random.nextInt(5) < 2;
      store(mount + "/" + path, isImported ? 6 : 1);
      if (isImported) {
        imports.add(
            pick("latchkey:%s?if-exists", "optional:latchkey:%s", "latchkey:vault@%s?if-exists")
                .formatted(
                    mount + "/" + path.replace(name, pick(name, "${spring.application.name}"))));
      }
    }
    if (!imports.isEmpty()) {
      add(importer, "spring.config.import=" + String.join(",", imports));
    }
  }

  /** Stores some of the properties, each flat or nested. */
  private void store(String path, int chanceInTen) {
    Map<String, Object> fields = new HashMap<>();
    for (String property : PROPERTIES) {
      String field = spelled(property);
      String[] parts = field.split("\\.", -1);
      if (random.nextInt(10) < chanceInTen) {
        fields.putAll(
            random.nextBoolean()
                ? Map.of(field, value())
                : Map.of(parts[0], Map.of(parts[1], value())));
      }
    }
    if (!fields.isEmpty()) {
      server.post(path.replaceFirst("/", "/data/"), Map.of("data", fields));
    }
  }

  private void writeFiles() {
    boolean isYaml = random.nextBoolean();
    boolean hasDocuments = random.nextBoolean();
    String extension = isYaml ? ".yml" : ".properties";
    List<String> main = new ArrayList<>(lines.remove(""));
    lines.forEach(
        (profile, own) -> {
          if (hasDocuments) {
            main.add(isYaml ? "---" : "#---");
            main.add("spring.config.activate.on-profile=" + profile);
            main.addAll(own);
          } else {
            project.resource("application-" + profile + extension, text(own, isYaml));
          }
        });
    project.resource("application" + extension, text(main, isYaml));
  }

  private static String text(List<String> lines, boolean isYaml) {
    return lines.stream()
        .map(it -> (isYaml ? it.replaceFirst("=", ": ") : it) + "\n")
        .collect(Collectors.joining());
  }

  private String spelled(String property) {
    int dash = property.indexOf('-');
    String camel =
        property.substring(0, dash)
            + Character.toUpperCase(property.charAt(dash + 1))
            + property.substring(dash + 2);
    return pick(property, property, camel, property.replace('-', '_'));
  }

  private String path(String relative) {
    return UserPaths.asProperty(project.directory().resolve(relative).normalize());
  }

  private String value() {
    return "Zk48qLp2-" + ++values;
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void add(String profile, String line) {
    lines.computeIfAbsent(profile, it -> new ArrayList<>()).add(line);
  }
}
