package dev.latchkey.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls the goals in the root of a build, with the real Maven. */
class SeveralModulesIntegrationTests {

  private static final String PROPERTIES = "/src/main/resources/application.properties";

  private static final String EMBEDDED = "-Dlatchkey.store.type=file";

  @TempDir private Path root;
  @TempDir private Path home;

  private Maven maven;

  @BeforeEach
  void createBuild() throws IOException {
    maven = Maven.withPlugin(home.resolve("repository"));
    module("core", "");
    write("core/src/main/resources/application.properties", "core.token=${dir@#only-in-core}");
    application("web", "");
    root("", "core", "web");
  }

  @Test
  void checkFailsWhileASecretOfTheOnlyApplicationIsMissing() throws Exception {
    assertThat(maven.run(root, "latchkey:check").ofSuccess()).contains("web-token", "No problems");

    Files.delete(home.resolve("secrets/web-token"));

    assertThat(maven.run(root, "latchkey:check", "-pl", "web", "-am").ofFailure())
        .contains("web-token", "Problems: 1");
  }

  @Test
  void checkCoversEachApplicationWithItsOwnLibrariesButNoLibrary() throws Exception {
    maven.install("com.google.crypto.tink", "tink", "1.7.0", "");
    maven.install(
        "dev.latchkey", "latchkey-core", "1.0", dependencies("com.google.crypto.tink:tink:1.7.0"));
    application("api", "dev.latchkey:latchkey-core:1.0");
    write(
        "api/config/application.properties",
        "latchkey.keysets.orders.template=AES256_GCM\nlatchkey.store.type=memory");
    root("", "core", "api", "web");

    assertThat(maven.run(root, "latchkey:check").ofFailure())
        .containsSubsequence("Module api", "1.7.0", "Problems: 1", "Module web", "No problems")
        .contains("latchkey check failed for api ")
        .doesNotContain("Module core", "only-in-core");
  }

  @Test
  void policyRunsOnceForTheOnlyApplication() throws Exception {
    write("web/config/application.properties", "db.password=${vault@secret/web-db#password}");
    write("src/main/resources/application.properties", "spring.application.name=generated");
    write("src/main/java/Main.java", "@SpringBootApplication class Main {}");

    assertThat(maven.run(root, "latchkey:policy").ofSuccess())
        .containsOnlyOnce("path \"secret/data/web-db\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"policy", "status", "secret", "backup", "database", "encrypt-column"})
  void goalNamesTheModulesWhenThereAreSeveralApplications(String goal) throws Exception {
    application("api", "");
    root("", "core", "web", "api");

    assertThat(maven.run(root, "latchkey:" + goal).ofFailure())
        .contains("these applications: api, web.", "\"-pl api\"", "\"--project api\"");
  }

  @Test
  void adviceSelectsAnApplication() throws Exception {
    application("api", "");
    root("", "core", "web", "api");
    write("api/config/application.properties", "db.password=${vault@secret/api-db#password}");

    assertThat(maven.run(root, "latchkey:policy", "-pl", "api").ofSuccess())
        .containsOnlyOnce("secret/data/api-db");
    assertThat(maven.run(root, "latchkey:policy", "-Dargs=--project api").ofSuccess())
        .containsOnlyOnce("secret/data/api-db");
  }

  @Test
  void rootWithAConfigurationOfItsOwnCountsAsAnApplication() throws Exception {
    write("config/application.properties", "db.password=${vault@secret/shared-db#password}");

    assertThat(maven.run(root, "latchkey:policy").ofSuccess())
        .containsOnlyOnce("secret/data/shared-db");
    assertThat(maven.run(root, "latchkey:check").ofFailure())
        .containsSubsequence("Module .", "Module web", "No problems", "check failed for . ");
  }

  @Test
  void checkFailsWhenOnlyLibrariesAreSelected() throws Exception {
    assertThat(maven.run(root, "latchkey:check", "-pl", "core", "-am").ofFailure())
        .contains("None of the selected modules is an application", "applications: web.");
  }

  @Test
  void goalOfAPhaseRunsInEachModuleWithAConfiguration() throws Exception {
    write("core/config/application.properties", "a=${vault@secret/core-db#password}");
    write("web/config/application.properties", "a=${vault@secret/web-db#password}");
    root(
        "<executions><execution><phase>validate</phase><goals><goal>policy</goal></goals></execution></executions>",
        "core",
        "web");

    assertThat(maven.run(root, "validate").ofSuccess())
        .containsOnlyOnce("secret/data/core-db")
        .containsOnlyOnce("secret/data/web-db");
  }

  @Test
  void goalRunsWithoutAPom() throws Exception {
    Files.delete(root.resolve("web/pom.xml"));
    String goal = "dev.latchkey:latchkey-maven-plugin:%s:check".formatted(Maven.version());

    assertThat(maven.run(root.resolve("web"), goal).ofSuccess()).contains("web-token");
  }

  @Test
  @Tag("thorough")
  void migrateLeavesALibraryAloneAndTheRecipeOfEachApplicationWorks() throws Exception {
    String library = libraryWithPassword();
    application("api", "");
    Files.delete(root.resolve("api" + PROPERTIES));
    root("", "core", "web", "api");

    String output = maven.run(root, "latchkey:migrate", "-Dapply", EMBEDDED).ofSuccess();

    assertThat(output).contains("Skipped core");
    assertThat(root.resolve(library)).hasContent("db.password=Zk48qLp2-db");
    assertThat(root.resolve("core/.latchkey")).doesNotExist();
    List<MatchResult> steps =
        Pattern.compile(
                "`mvn -q -f (\\w+) (\\S+) .(-Dargs=[^`]+).`, and replace the plaintext with (\\S+)")
            .matcher(output)
            .results()
            .toList();
    assertThat(steps).map(it -> it.group(1)).containsExactly("web", "api");
    for (MatchResult each : steps) {
      maven
          .pipe("Zk48qLp2-db", root, "-f", each.group(1), each.group(2), each.group(3))
          .ofSuccess();
      write(library, "db.password=" + each.group(4));
    }
    assertThat(maven.run(root, "latchkey:check").ofSuccess())
        .containsSubsequence(
            "Module api", "#db.password: exists", "Module web", "#db.password: exists");
  }

  @Test
  void migrateLeavesALibraryAloneThatHasKeptItsMainClass() throws Exception {
    String library = libraryWithPassword();
    write("core/src/main/java/Core.java", "@SpringBootApplication class Core {}");

    assertThat(maven.run(root, "latchkey:migrate", "-Dapply", EMBEDDED).ofSuccess())
        .contains(
            "Skipped core: it is a library", "\"-pl core\"", "db.password: in another module");
    assertThat(root.resolve(library)).hasContent("db.password=Zk48qLp2-db");
    assertThat(root.resolve("core/.latchkey")).doesNotExist();
  }

  @Test
  @Tag("thorough")
  void migrateSucceedsAfterInit() throws Exception {
    libraryWithPassword();
    write("web/src/main/resources/application-prod.properties", "mail.password=Zk48qLp2-mail");
    maven
        .run(
            root,
            "latchkey:init",
            "-Dapply",
            "-Dargs=--profiles prod --no-server --used-before no --key-directory '%s'"
                .formatted(home))
        .ofSuccess();

    assertThat(maven.run(root, "latchkey:migrate", "-Dapply", "-Dargs=--profiles prod").ofSuccess())
        .contains("Skipped core", "Wrote secret/web/prod", "db.password: in another module");
    assertThat(root.resolve("core/src/main/resources/prod.sealed")).doesNotExist();
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(
      strings = {
        "latchkey:migrate -Dlatchkey.vault.uri=https://vault.example.org",
        "latchkey:migrate -pl core",
        "latchkey:migrate -pl core -am",
        "validate"
      })
  void migrateServesALibraryWithVaultOrAloneOrInAPhase(String call) throws Exception {
    libraryWithPassword();
    root(
        "<executions><execution><phase>validate</phase><goals><goal>migrate</goal></goals></execution></executions>",
        "core",
        "web");

    assertThat(maven.run(root, call.split(" ", -1)).ofSuccess())
        .contains("${vault@secret/core#db.password}")
        .doesNotContain("Skipped");
  }

  @Test
  @Tag("thorough")
  void migrateTellsAParentFromALibraryWhereverTheyAre() throws Exception {
    libraryWithPassword();
    module("core/fixtures", "");
    root("", "../core", "../core/fixtures", "../web");
    write("parent/config/application.properties", "mail.password=Zk48qLp2-mail");
    Files.move(root.resolve("pom.xml"), root.resolve("parent/pom.xml"));
    for (String each : List.of("core", "core/fixtures", "web")) {
      Path pom = root.resolve(each + "/pom.xml");
      Files.writeString(
          pom,
          Files.readString(pom)
              .replace("core/fixtures", "fixtures")
              .replace(
                  "</parent>",
                  "<relativePath>%s</relativePath></parent>"
                      .formatted(pom.getParent().relativize(root.resolve("parent")))));
    }

    assertThat(maven.run(root.resolve("parent"), "latchkey:migrate", EMBEDDED).ofSuccess())
        .contains("#mail.password}", "core: it is a library")
        .doesNotContain("Skipped .:");
  }

  @Test
  void checkSkipsAGatewayButFailsIfNothingIsLeft() throws Exception {
    gateway("");

    assertThat(maven.run(root, "latchkey:check").ofSuccess())
        .containsSubsequence("Module web", "No problems", "Checked: web", "Skipped gateway");
    assertThat(maven.run(root, "latchkey:check", "-pl", "gateway", "-am").ofFailure())
        .contains("Skipped gateway", "has checked nothing");
  }

  @Test
  @Tag("thorough")
  void otherGoalsPassOverAGatewayUntilItDependsOnLatchkey() throws Exception {
    write("web/config/application.properties", "db.password=${vault@secret/web-db#password}");
    gateway("");
    assertThat(maven.run(root, "latchkey:policy").ofSuccess())
        .contains("Skipped gateway", "secret/data/web-db");

    maven.install("dev.latchkey", "latchkey-core", "1.0", "");
    maven.install("com.example", "platform", "1", dependencies("dev.latchkey:latchkey-core:1.0"));
    for (String each : List.of("dev.latchkey:latchkey-core:1.0", "com.example:platform:1")) {
      gateway(each);
      assertThat(
              maven.pipe("Zk48qLp2", root, "latchkey:secret", "-Dargs=put secret/a b").ofFailure())
          .contains("these applications: gateway, web.");
    }
    assertThat(root.resolve("web/.latchkey")).doesNotExist();
  }

  @Test
  @Tag("thorough")
  void checkTakesTheSettingsOfTheOnlyApplicationFromTheRoot() throws Exception {
    Files.move(
        root.resolve("web" + PROPERTIES),
        Files.createDirectory(root.resolve("config")).resolve("application-prod.properties"));
    write("web" + PROPERTIES, "spring.application.name=web");
    String prod = "-Dargs=--profiles prod";

    assertThat(maven.run(root, "latchkey:check", prod).ofSuccess())
        .containsSubsequence("web-token: exists", "Checked: .", "Skipped web");

    write("web" + PROPERTIES, "db.password=${vault@secret/web#password}");
    assertThat(maven.run(root, "latchkey:check", prod).ofFailure())
        .containsSubsequence("Module web", "add -N", "check failed for web ");
    assertThat(maven.run(root, "latchkey:check", prod, "-N").ofSuccess()).contains("web-token");
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(
      strings = {
        "<profiles><profile><id>jar</id><build><plugins><plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId><version>1</version></plugin></plugins></build></profile></profiles>",
        "<build><plugins><plugin><groupId>com.google.cloud.tools</groupId><artifactId>jib-maven-plugin</artifactId><version>1</version></plugin></plugins></build>"
      })
  void checkCoversOrNamesAnApplicationThatAnotherOneUses(String packaging) throws Exception {
    application("api", "");
    application("web", "com.example:api:1");
    root("", "core", "api", "web");
    Files.delete(home.resolve("secrets/api-token"));
    String goal = "dev.latchkey:latchkey-maven-plugin:%s:check".formatted(Maven.version());

    assertThat(maven.run(root, goal).ofSuccess())
        .contains("Checked: web", "Skipped api: it has a main class", "\"--project api\"");
    assertThat(maven.run(root, goal, "-Dargs=--project api").ofFailure()).contains("api-token");

    module("api", packaging);
    assertThat(maven.run(root, goal).ofFailure())
        .contains("Checked: api, web", "check failed for api ")
        .doesNotContain("Skipped");
  }

  /** Installs the library, as {@code mvn install} does, and returns its file with the password. */
  private String libraryWithPassword() throws IOException {
    Path jar = maven.install("com.example", "core", "1", "");
    new JarOutputStream(Files.newOutputStream(jar), new Manifest()).close();
    Files.delete(root.resolve("core" + PROPERTIES));
    String file = "core/src/main/resources/config/application.properties";
    write(file, "db.password=Zk48qLp2-db");
    return file;
  }

  private void gateway(String library) throws IOException {
    module("gateway", dependencies("com.example:core:1", library));
    write("gateway/src/main/kotlin/Main.kt", "@SpringBootApplication\nclass Main");
    write("gateway" + PROPERTIES, "server.port=8081");
    root("", "core", "gateway", "web");
  }

  private void root(String executions, String... modules) throws IOException {
    write(
        "pom.xml",
        Maven.pom(
            "com.example",
            "shop",
            "1",
            """
            <packaging>pom</packaging>
            <modules>%s</modules>
            <build><plugins><plugin>
              <groupId>dev.latchkey</groupId><artifactId>latchkey-maven-plugin</artifactId>
              <version>%s</version>%s
            </plugin></plugins></build>
            """
                .formatted(
                    Stream.of(modules)
                        .map("<module>%s</module>"::formatted)
                        .collect(Collectors.joining()),
                    Maven.version(),
                    executions)));
  }

  private void application(String name, String library) throws IOException {
    module(name, dependencies("com.example:core:1", library));
    write(name + "/src/main/java/Main.java", "@SpringBootApplication class Main {}");
    Path secrets = Files.createDirectories(home.resolve("secrets"));
    Files.writeString(secrets.resolve(name + "-token"), "Zk48qLp2");
    write(
        name + "/src/main/resources/application.properties",
        "spring.application.name=%1$s\ntoken=${dir@#%1$s-token}\nlatchkey.directory.root=%2$s"
            .formatted(name, UserPaths.asProperty(secrets)));
  }

  private void module(String name, String content) throws IOException {
    String parent =
        "<parent><groupId>com.example</groupId><artifactId>shop</artifactId><version>1</version></parent>";
    write(name + "/pom.xml", Maven.pom("com.example", name, "1", parent + content));
  }

  private static String dependencies(String... coordinates) {
    return Stream.of(coordinates)
        .filter(each -> !each.isEmpty())
        .map(
            each ->
                "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                    .formatted((Object[]) each.split(":", -1)))
        .collect(Collectors.joining("", "<dependencies>", "</dependencies>"));
  }

  private void write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
