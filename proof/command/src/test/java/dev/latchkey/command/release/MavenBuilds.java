package dev.latchkey.command.release;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds of Maven, and the goals that a team calls in their root. */
enum MavenBuilds {
  LIBRARY("migrate -Dapply -Dlatchkey.store.type=file"),
  LIBRARY_AFTER_INIT(
      "init -Dapply -Dargs=--profiles prod --no-server --used-before no --key-directory ../keys",
      "migrate -Dapply -Dargs=--profiles prod"),
  LIBRARY_WITH_VAULT("migrate -Dapply"),
  LIBRARY_ALONE("migrate -Dapply -Dlatchkey.store.type=file -pl core -am"),
  LIBRARY_WITH_MAIN_CLASS("migrate -Dapply -Dlatchkey.store.type=file"),
  GATEWAY("check"),
  GATEWAY_AND_POLICY("policy"),
  GATEWAY_WITH_VAULT("check"),
  GATEWAY_WITH_DEPENDENCY("policy"),
  CONFIGURED_ROOT("check -Dargs=--profiles prod"),
  CONFIGURED_ROOT_AND_REFERENCE("check -Dargs=--profiles prod"),
  USED_APPLICATION("check"),
  USED_APPLICATION_WITH_JIB("check"),
  USED_APPLICATION_WITH_PROFILE("check"),
  SPRING_CLOUD_VAULT("migrate -Dapply -pl apps/web");

  private static final String PROPERTIES = "/src/main/resources/application.properties";

  private static final String MAIN = "/src/main/java/Main.java";

  private static final String TOKEN = "token=${dir@#%s}\nlatchkey.directory.root=%s\n";

  private static final String REFERENCE = "db.password=${vault@secret/web#password}";

  private final String calls;

  MavenBuilds(String... calls) {
    this.calls = String.join("\n", calls);
  }

  /** Returns the words of each call. The arguments of the command come last. */
  List<List<String>> calls() {
    return calls.lines().map(it -> List.of(it.split("(?<!-Dargs=.{0,99}) ", -1))).toList();
  }

  /** Returns whether a variable names Vault. */
  boolean hasVault() {
    return name().endsWith("WITH_VAULT");
  }

  /**
   * Returns the texts of the files. The applications are below a second aggregator.
   *
   * @param secrets a directory that has only the secret {@code web}
   */
  Map<String, String> files(String secrets) {
    Map<String, String> files = new TreeMap<>();
    files.put("pom.xml", pom("shop", modules("core", "apps")));
    files.put("apps/pom.xml", pom("apps", modules("api", "web")));
    files.put("core/pom.xml", pom("core", ""));
    for (String each : List.of("api", "web")) {
      files.put("apps/" + each + "/pom.xml", pom(each, uses("com.example", "core")));
      files.put("apps/" + each + MAIN, "@SpringBootApplication class Main {}");
      files.put("apps/" + each + PROPERTIES, "spring.application.name=" + each + "\n");
    }
    String token = TOKEN.formatted("web", secrets);
    if (name().startsWith("LIBRARY")) {
      files.put("core/src/main/resources/config/application.properties", "db.password=Zk48qLp2-db");
      files.merge("apps/web" + PROPERTIES, "mail.password=Zk48qLp2-mail\n", String::concat);
    } else if (name().startsWith("CONFIGURED_ROOT")) {
      files.put("apps/pom.xml", pom("apps", modules("web")));
      files.put("config/application-prod.properties", token);
    } else if (calls.equals("policy")) {
      files.merge("apps/web" + PROPERTIES, REFERENCE, String::concat);
    } else if (this != SPRING_CLOUD_VAULT) {
      files.merge("apps/web" + PROPERTIES, token, String::concat);
    }
    if (name().startsWith("USED_APPLICATION")) {
      files.put("apps/web/pom.xml", pom("web", uses("com.example", "api")));
      files.merge("apps/api" + PROPERTIES, TOKEN.formatted("api", secrets), String::concat);
    }
    files.putAll(particulars());
    return files;
  }

  private Map<String, String> particulars() {
    return switch (this) {
      case LIBRARY_WITH_MAIN_CLASS ->
          Map.of("core/src/main/kotlin/Main.kt", "@SpringBootApplication\nclass Main");
      case GATEWAY_WITH_DEPENDENCY ->
          Map.of("apps/api/pom.xml", pom("api", uses("dev.latchkey", "latchkey-core")));
      case CONFIGURED_ROOT_AND_REFERENCE -> Map.of("apps/web" + PROPERTIES, REFERENCE);
      case USED_APPLICATION_WITH_JIB ->
          Map.of("apps/api/pom.xml", pom("api", plugin("com.google.cloud.tools", "jib")));
      case USED_APPLICATION_WITH_PROFILE ->
          Map.of(
              "apps/api/pom.xml",
              pom(
                  "api",
                  "<profiles><profile><id>jar</id>%s</profile></profiles>"
                      .formatted(plugin("org.springframework.boot", "spring-boot"))));
      case SPRING_CLOUD_VAULT ->
          Map.of(
              "apps/web" + PROPERTIES,
              "spring.config.import=vault://secret/web\nspring.cloud.vault.uri=https://vault.example.org");
      default -> Map.of();
    };
  }

  private static String pom(String artifact, String content) {
    return "<project><modelVersion>4.0.0</modelVersion><groupId>com.example</groupId><artifactId>%s</artifactId><version>1</version>%s</project>"
        .formatted(artifact, content);
  }

  private static String modules(String... names) {
    return Stream.of(names)
        .map("<module>%s</module>"::formatted)
        .collect(Collectors.joining("", "<packaging>pom</packaging><modules>", "</modules>"));
  }

  private static String uses(String group, String artifact) {
    return "<dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>1</version></dependency></dependencies>"
        .formatted(group, artifact);
  }

  private static String plugin(String group, String name) {
    return "<build><plugins><plugin><groupId>%s</groupId><artifactId>%s-maven-plugin</artifactId><version>1</version></plugin></plugins></build>"
        .formatted(group, name);
  }
}
