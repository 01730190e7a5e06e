package dev.latchkey.command.release;

import dev.latchkey.test.internal.process.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An ordinary project before its first {@code init}. The same seed gives the same files.
 *
 * @param login the lines of a login to Vault, below {@code latchkey.vault}
 */
record SeededProject(
    int seed,
    Tool tool,
    Format format,
    Store store,
    List<String> login,
    boolean isLoginShared,
    boolean isSecretShared,
    Extra extra,
    Ignored ignored) {

  static final List<String> PROFILES = List.of("default", "dev", "prod", "staging", "worker");

  private static final List<List<String>> LOGINS =
      List.of(
          List.of(),
          List.of("authentication=approle"),
          List.of("authentication=kubernetes", "kubernetes.role=shop"),
          List.of("token=${SHOP_TOKEN}"));

  enum Tool {
    MAVEN,
    GROOVY,
    KOTLIN
  }

  enum Format {
    PROPERTIES,
    YAML,
    PROPERTIES_DOCUMENTS,
    YAML_DOCUMENTS
  }

  enum Store {
    SEALED,
    NEW_VAULT,
    VAULT_IN_MAIN_FILE
  }

  enum Extra {
    NONE,
    GROUP,
    MEMBER,
    IMPORT,
    DEPENDENCY,
    COMMENTED_DEPENDENCY,
    SELECTED_RESOURCES,
    OTHER_RESOURCES
  }

  /** A file that Git ignores, and that an import of the main file brings. */
  enum Ignored {
    NONE("", ""),
    NAMED_LIKE_A_PROFILE("optional:application-local", "application-local"),
    OPTIONAL("optional:private", "private"),
    REQUIRED("application-private", "application-private"),
    VARIANT("optional:private", "private-prod");

    private final String location;
    private final String file;

    Ignored(String location, String file) {
      this.location = location;
      this.file = file;
    }
  }

  /**
   * Any 24 seeds in a row combine each store with each extra, and with each login in both places.
   */
  static SeededProject of(int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Store store = Store.values()[seed % 3];
    int login = seed / 3 + seed / 24;
    return new SeededProject(
        seed,
        SeededModules.of(seed).tool(Tool.values()[random.nextInt(3)]),
        Format.values()[random.nextInt(4)],
        store,
        LOGINS.get(store == Store.SEALED ? 0 : login % 4),
        login % 8 < 4,
        random.nextBoolean(),
        Extra.values()[seed % 8],
        Ignored.values()[seed % 5]);
  }

  /** Writes the project. The mounts are lines for its main file. */
  void writeTo(Path directory, URI vault, List<String> mounts) throws IOException {
    List<String> main =
        new ArrayList<>(List.of("spring.application.name=shop", "server.port=8080"));
    List<String> prod =
        new ArrayList<>(List.of("app.db.password=Zk48qLp2-prod", "app.api-key=${API_KEY}"));
    Map<String, List<String>> profiles =
        new TreeMap<>(
            Map.of(
                "prod",
                prod,
                "staging",
                List.of("app.db.password=Zk48qLp2-staging"),
                "dev",
                List.of("app.db.password=Zk48qLp2-dev")));
    (isSecretShared ? main : prod).add("app.mail.password=Zk48qLp2-mail");
    login.forEach(each -> (isLoginShared ? main : prod).add("latchkey.vault." + each));
    if (store != Store.SEALED) {
      main.addAll(mounts);
      prod.add("latchkey.keysets.orders.template=AES256_GCM");
    }
    if (store == Store.VAULT_IN_MAIN_FILE) {
      main.add("latchkey.vault.uri=" + vault);
    }
    Path resources = Files.createDirectories(directory.resolve("src/main/resources"));
    List<String> imports = new ArrayList<>();
    if (extra == Extra.GROUP || extra == Extra.MEMBER) {
      main.add("spring.profiles.group." + (extra == Extra.GROUP ? "worker=prod" : "prod=worker"));
      profiles.put("worker", List.of("app.queue.password=Zk48qLp2-worker"));
    } else if (extra == Extra.IMPORT) {
      imports.add("classpath:" + name("-common"));
      Files.writeString(resources.resolve(name("-common")), text(List.of("app.size=5")));
      Files.writeString(
          resources.resolve(name("-common-prod")),
          text(List.of("app.common.password=Zk48qLp2-common")));
    }
    if (ignored != Ignored.NONE) {
      imports.add(ignored.location + extension());
      String file = ignored.file + extension();
      Files.writeString(
          resources.resolve(file), text(List.of("app.ignored.password=Zk48qLp2-ignored")));
      Files.writeString(directory.resolve(".gitignore"), file);
      Programs.run(new ProcessBuilder("git", "init", directory.toString()));
    }
    if (!imports.isEmpty()) {
      main.add("spring.config.import=" + String.join(",", imports));
    }
    for (Map.Entry<String, List<String>> each : profiles.entrySet()) {
      if (format == Format.PROPERTIES || format == Format.YAML) {
        Files.writeString(resources.resolve(name("-" + each.getKey())), text(each.getValue()));
      } else {
        main.addAll(
            List.of(
                isYaml() ? "---" : "#---", "spring.config.activate.on-profile=" + each.getKey()));
        main.addAll(each.getValue());
      }
    }
    Files.writeString(resources.resolve(name("")), text(main));
    Files.writeString(directory.resolve(buildFile()), tool == Tool.MAVEN ? pom() : script());
  }

  String buildFile() {
    return switch (tool) {
      case MAVEN -> "pom.xml";
      case GROOVY -> "build.gradle";
      case KOTLIN -> "build.gradle.kts";
    };
  }

  private String pom() {
    String dependency =
        "<dependencies><dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-vault-config</artifactId></dependency></dependencies>";
    return "<project>\n<parent><groupId>org.springframework.boot</groupId><version>4.1.2</version></parent>\n%s\n</project>\n"
        .formatted(
            switch (extra) {
              case DEPENDENCY -> dependency;
              case COMMENTED_DEPENDENCY -> "<!-- " + dependency + " -->";
              case SELECTED_RESOURCES, OTHER_RESOURCES ->
                  "<build><resources><resource><directory>src/main/resources</directory><includes><include>%s</include></includes></resource></resources></build>"
                      .formatted(extra == Extra.SELECTED_RESOURCES ? "application*" : "**/*");
              default -> "";
            });
  }

  private String script() {
    String dependency =
        "dependencies { implementation(\"org.springframework.cloud:spring-cloud-starter-vault-config\") }";
    String script =
        "plugins { id(\"org.springframework.boot\") version \"4.1.2\" }\n"
            + switch (extra) {
              case DEPENDENCY -> dependency;
              case COMMENTED_DEPENDENCY -> "// " + dependency;
              case SELECTED_RESOURCES, OTHER_RESOURCES ->
                  "tasks.processResources { filesMatching(\"%s\") { expand(project.properties) } }"
                      .formatted(extra == Extra.SELECTED_RESOURCES ? "application*" : "banner.txt");
              default -> "";
            };
    return tool == Tool.GROOVY ? script.replace('"', '\'') : script;
  }

  private boolean isYaml() {
    return format == Format.YAML || format == Format.YAML_DOCUMENTS;
  }

  private String name(String suffix) {
    return "application" + suffix + extension();
  }

  private String extension() {
    return isYaml() ? ".yml" : ".properties";
  }

  private String text(List<String> lines) {
    return lines.stream()
        .map(it -> (isYaml() ? it.replaceFirst("=", ": ") : it) + "\n")
        .collect(Collectors.joining());
  }
}
