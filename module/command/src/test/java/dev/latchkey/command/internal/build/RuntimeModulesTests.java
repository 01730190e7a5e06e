package dev.latchkey.command.internal.build;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In each build, the application is {@code web}, and {@code api} depends on {@code db}. */
class RuntimeModulesTests {

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          api db | implementation project(':api')
          api db | "implementation"(projects.api)
          db     | add("runtimeOnly", project(path = ":db"))
          db api | implementation project(':db'),^  project(':api')
          db api | implementation(^project(":db"),^project(":api")^)
          db     | compileOnly project(':api'); runtimeOnly project(':db')
          api    | implementation(project(':api')) {^exclude module: 'db'^}
          api    | implementation(project(":api")) { isTransitive = false }
          ~~     | compileOnly project(':api'), project(':db')
          ~~     | testImplementation(^project(":api")^)
          ~~     | developmentOnly projects.api^annotationProcessor projects.db
          ~~     | implementation(platform(project(":api")))
          ~~     | implementation 'a:b' }^jar { from project(':api').tasks.jar
          """)
  void followsTheRuntimeConfigurationsOfGradle(String modules, String lines) throws IOException {
    gradle("dependencies { " + lines.replace("^", "\r\n") + " }");

    assertThat(names(web().runtimeModules())).isEqualTo(modules);
    assertThat(web().runtime().warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "build.gradle, 'configure([project(\":api\"), project(\":apps:web\")]) { %s }'",
    "build.gradle, configure(subprojects) { %s }",
    "apps/build.gradle, subprojects { %s }",
    "buildSrc/src/main/groovy/shop.app.gradle, %s"
  })
  void followsDependenciesThatOtherScriptsAdd(String file, String text) throws IOException {
    gradle("plugins { id 'shop.app' }");
    write(file, text.formatted("dependencies { implementation project(':db') }"));

    assertThat(names(web().runtimeModules())).isEqualTo("db");
    assertThat(names(web().modules())).isEqualTo("db");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\":$name\"", "name", "':elsewhere'"})
  void warnsOfAProjectThatItCannotFind(String project) throws IOException {
    gradle("implementation project(" + project + ")");

    assertThat(web().runtimeModules()).isEmpty();
    assertThat(web().runtime().warnings()).singleElement().asString().contains("web", "not read");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "include 'api',\n  ':apps:web'\ninclude(\"db\")",
        "include 'api', 'web', 'db'\nproject(':web').projectDir = file(\"apps/$name\")",
        "names.each { include it }",
        "include 'api'\napply(from = \"apps/more.settings.gradle\")"
      })
  void listsAllProjectsOfGradle(String settings) throws IOException {
    gradle("");
    write("settings.gradle", settings);
    write("sample/settings.gradle", "");
    write("sample/build.gradle", "");

    assertThat(names(web().allModules())).isEqualTo(" api apps/web db");
    assertThat(web().root()).isEqualTo(root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"api", "apps:web"})
  void ignoresTheSettingsOfAnIncludedProject(String project) throws IOException {
    gradle("implementation project(':api')");
    write(
        "settings.gradle",
        "include ':api', ':apps:web', ':db'; apply from: 'gradle/latchkey/latchkey.gradle'");
    write(project.replace(':', '/') + "/settings.gradle", "rootProject.name = 'generated'");

    assertThat(names(web().runtimeModules())).isEqualTo("api db");
    assertThat(names(web().allModules())).isEqualTo(" api apps/web db");
    assertThat(web().runtime().warnings()).isEmpty();
    assertThat(web().file().orElseThrow().starter()).isEqualTo(BuildFile.LATCHKEY);
  }

  @ParameterizedTest
  @CsvSource({
    "false, '', ''",
    "true, '', 'bootJar {\n  enabled = false\n}'",
    "true, '', 'tasks.withType<BootJar> { isEnabled = false }'",
    "true, 'subprojects { tasks.named(\"bootJar\") { enabled false } }', ''",
    "false, 'subprojects { bootJar.enabled = false }', 'bootJar.enabled = true'",
    "false, '', 'bootJar { archiveFileName = \"a.jar\" }; jar { enabled = false }'"
  })
  void seesThatGradleBuildsNoExecutableJar(boolean isPlain, String parent, String own)
      throws IOException {
    gradle(own);
    write("build.gradle", parent);

    assertThat(web().isPlainJar()).isEqualTo(isPlain);
  }

  @ParameterizedTest
  @CsvSource({"true, , ", "false, '', ", "true, '', true", "false, true, false"})
  void seesThatMavenBuildsNoExecutableJar(
      boolean isPlain, @Nullable String parentSkips, @Nullable String skips) throws IOException {
    maven(bootPlugin(skips), bootPlugin(parentSkips), "");

    assertThat(web().isPlainJar()).isEqualTo(isPlain);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          api db, [api], '', [db <scope>runtime</scope>]
          api db, '', [api], [db]
          api db, [${lib}], <properties><lib>api</lib></properties>, [db]
          api, [api], '', [db <optional>true</optional>]
          api, [api], '', [db <scope>provided</scope>]
          api, [api <exclusions><exclusion><artifactId>db</artifactId></exclusion></exclusions>], '', [db]
          '', [api <scope>provided</scope>], [api], [db]
          '', [api <type>test-jar</type>], '', [db]
          '', [api], <dependencyManagement>[api <scope>test</scope>]</dependencyManagement>, [db]
          '', <profiles><profile>[api]</profile></profiles>, '', [db]
          db, <profiles><profile><activation><activeByDefault>true</activeByDefault></activation>[db]</profile></profiles>, '', ''
          """)
  void followsTheRuntimeScopesOfMaven(String modules, String web, String parent, String api)
      throws IOException {
    maven(web, parent, api);

    assertThat(names(web().runtimeModules())).isEqualTo(modules);
  }

  @ParameterizedTest
  @CsvSource({
    "'', [db], [api]",
    "db, [api][db], [db]",
    "db, [db], [driver]",
    "db, [db], [api <scope>test</scope>]",
    "db api, [db], <activation><activeByDefault>true</activeByDefault></activation>[api]"
  })
  void reliesOnADefaultProfileOfMavenUnlessAnotherProfileReplacesItsModules(
      String modules, String byDefault, String other) throws IOException {
    String profiles =
        "<profiles><profile><activation><activeByDefault>true</activeByDefault></activation>%s</profile><profile>%s</profile></profiles>"
            .formatted(byDefault, other);
    maven(profiles, "", "");
    assertThat(names(web().runtimeModules())).isEqualTo(modules);

    maven("", profiles, "");
    assertThat(names(web().runtimeModules())).isEqualTo(modules);
  }

  @ParameterizedTest
  @ValueSource(strings = {"<name>&copy; A &amp; B&nbsp;</name>", "<!-- Müller -->"})
  void readsThePomsThatMavenAccepts(String text) throws IOException {
    maven(text + "[api]", text, text + "[db]");

    assertThat(names(web().runtimeModules())).isEqualTo("api db");
    assertThat(web().runtime().warnings()).isEmpty();
  }

  @Test
  void warnsOfDependenciesForAComputedListOfProjects() throws IOException {
    gradle("");
    String script =
        "configure(subprojects.findAll { it.name != 'db' }) { dependencies { api %s } }";
    write("build.gradle", script.formatted("'a:b'") + "\ndependencies { api project(':db') }");
    assertThat(web().runtime().warnings()).isEmpty();

    write("build.gradle", script.formatted("project(':db')"));
    assertThat(web().runtime().warnings()).singleElement().asString().contains("configure");
  }

  @Test
  void warnsOfAScriptThatCannotBeRead() throws IOException {
    gradle("implementation project(':db')");
    Files.createDirectory(root.resolve("build.gradle"));

    assertThat(web().runtime().warnings()).singleElement().asString().contains("cannot be read");
  }

  @Test
  void findsAModuleWhoseNameHasAProperty() throws IOException {
    maven("[${project.parent.artifactId}-db]", "", "");
    write(
        "db/pom.xml",
        "<project><parent><artifactId>all</artifactId></parent><artifactId>${project.parent.artifactId}-db</artifactId></project>");

    assertThat(names(web().runtimeModules())).isEqualTo("db");
  }

  @Test
  void listsAllModulesOfMavenButNoBuildAroundIt() throws IOException {
    maven("", "", "");
    pom("sample", "");

    assertThat(names(web().allModules())).isEqualTo(" api apps/web db");
    assertThat(web().root()).isEqualTo(root);
    assertThat(Build.in(root.resolve("sample")).root()).isEqualTo(root.resolve("sample"));
  }

  private void gradle(String web) throws IOException {
    write("settings.gradle", "include 'api', 'apps:web', 'db'");
    write("apps/web/build.gradle", web);
    write("api/build.gradle", "dependencies { implementation project(':db') }");
    write("db/build.gradle", "");
  }

  private void maven(String web, String parent, String api) throws IOException {
    pom(
        "",
        parent
            + "<modules><module>api</module><module>apps/web</module><module>db</module></modules>");
    pom(
        "apps/web",
        web + "<parent><artifactId>all</artifactId><relativePath>../..</relativePath></parent>");
    pom("api", api);
    pom("db", "");
  }

  private static String bootPlugin(@Nullable String skips) {
    return skips == null
        ? ""
        : "<build><plugins><plugin><artifactId>spring-boot-maven-plugin</artifactId><configuration>%s</configuration></plugin></plugins></build>"
            .formatted(skips.isEmpty() ? "" : "<skip>" + skips + "</skip>");
  }

  /** Square brackets stand for a dependency. */
  private void pom(String module, String content) throws IOException {
    write(
        "./" + module + "/pom.xml",
        "<?xml version='1.0' encoding='UTF-8'?><project><artifactId>%s</artifactId>%s</project>"
            .formatted(
                module.isEmpty() ? "all" : module,
                content.replaceAll(
                    "\\[([^] ]+)(.*?)]",
                    "<dependencies><dependency><artifactId>$1</artifactId>$2</dependency></dependencies>")));
  }

  private Build web() {
    return Build.in(root.resolve("apps/web"));
  }

  private String names(List<Path> modules) {
    return modules.stream()
        .map(each -> root.relativize(each).toString().replace('\\', '/'))
        .collect(joining(" "));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).normalize().getParent());
    Files.writeString(root.resolve(name), text, ISO_8859_1);
  }
}
