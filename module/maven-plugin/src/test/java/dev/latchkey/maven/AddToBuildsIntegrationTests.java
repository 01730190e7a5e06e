package dev.latchkey.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.util.FileSystemUtils.deleteRecursively;

import dev.latchkey.command.internal.addto.AddTo;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds what {@code add-to --apply} has edited, with the real Maven. The folder has the real BOM
 * and plugin, and a starter with one class. No call finds Latchkey in its local repository.
 */
class AddToBuildsIntegrationTests {

  private static final String PARENT = "<packaging>pom</packaging>";

  private static final String NO_HTTP =
      """
      <build><plugins><plugin>
        <artifactId>maven-checkstyle-plugin</artifactId><version>3.6.0</version>
        <dependencies><dependency>
          <groupId>io.spring.nohttp</groupId><artifactId>nohttp-checkstyle</artifactId><version>0.0.11</version>
        </dependency></dependencies>
        <executions><execution>
          <phase>validate</phase><goals><goal>check</goal></goals>
          <configuration>
            <sourceDirectories>${basedir}</sourceDirectories>
            <includes>**/*</includes><excludes>target/**,**/*.jar</excludes>
            <checkstyleRules>
              <module name="Checker"><module name="io.spring.nohttp.checkstyle.check.NoHttpCheck"/></module>
            </checkstyleRules>
          </configuration>
        </execution></executions>
      </plugin></plugins></build>
      """;

  @TempDir private Path home;

  private Path root;
  private Maven maven;

  @BeforeEach
  void fillFolder() throws IOException {
    root = home.resolve("my shop");
    maven = new Maven(home.resolve("local"));
    Maven folder = Maven.withPlugin(root.resolve(".mvn/latchkey"));
    String version = Maven.version();
    Path bom = folder.install("dev.latchkey", "latchkey-bom", version, "");
    Files.writeString(
        bom.resolveSibling("latchkey-bom-" + version + ".pom"),
        Files.readString(Path.of("../../bom/pom.xml")));
    Path starter = folder.install("dev.latchkey", "latchkey-spring-boot-starter", version, "");
    jar(starter, Path.of("../../core/target/classes"), "dev/latchkey/LatchkeyException.class");
    // Maven's plugins come from the repository of this build. Central serves no snapshot of ours.
    Files.writeString(
        home.resolve("settings.xml"),
        "<settings><mirrors><mirror><id>cache</id><mirrorOf>central</mirrorOf><url>%s</url></mirror></mirrors></settings>"
            .formatted(cache().toUri()));
  }

  @Test
  void anotherTeamBuildsWithAPublishedNeighbor() throws Exception {
    write("", "shop", modules("api", "web") + plugins());
    write("api", "api", parent("shop", ".."));
    source("api", "package api; public class Main {}");
    application("web", parent("shop", "..") + dependency("org.example", "api", "1"));

    addTo("web");
    build(root, "compile").ofSuccess();

    Path consumer = root.resolveSibling("consumer");
    String repository =
        "<repositories><repository><id>acme</id><url>%s</url></repository></repositories>"
            .formatted(home.resolve("published").toUri());
    write(
        "../consumer", "consumer", dependency("org.example", "api", "1") + repository + plugins());
    source("../consumer", "class Main extends api.Main {}");
    jar(publish("api", "api"), root.resolve("api/target/classes"), "api/Main.class");
    publish("", "shop");
    deleteRecursively(maven.repository());
    build(consumer, "compile").ofSuccess();
    assertThat(consumer.resolve("target/classes/Main.class")).exists();

    // The same consumer fails if the parent imports the BOM
    Path top = root.resolve("pom.xml");
    String bom = read("web").replaceFirst("(?s).*(<(dependencyManagement)>.*</\\2>).*", "$1");
    Files.writeString(top, read("").replace("</project>", bom + "</project>"));
    publish("", "shop");
    assertThat(build(consumer, "compile").ofFailure()).contains("latchkey-bom");
  }

  @Test
  @Tag("thorough")
  void printedLinesServeAnApplicationAndALibrary() throws Exception {
    write("", "shop", modules("api", "web") + plugins());
    application("api", parent("shop", ".."));
    application("web", parent("shop", ".."));

    String printed = addTo("");
    application("web", parent("shop", "..") + printed.replaceAll("(?m)^(?!    ).*\\R", "").strip());
    String version = printed.replaceFirst("(?s).*give them <version>(.*?)</version>.*", "$1");
    application(
        "api",
        parent("shop", "..") + dependency("dev.latchkey", "latchkey-spring-boot-starter", version));

    assertBuildsInRootAndIn("web");
    assertThat(root.resolve("api/target/classes/Main.class")).exists();
  }

  @Test
  @Tag("thorough")
  void moduleWithAnUnlistedParentBuilds() throws Exception {
    write("", "shop", modules("web") + plugins());
    write("parent", "base", parent("shop", "..") + PARENT);
    application("web", parent("base", "../parent"));

    addTo("web");

    assertBuildsInRootAndIn("web");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  void moduleOfAMereListBuildsWithANeighborThatUsesIt(boolean hasOwnMvn) throws Exception {
    write("", "shop", modules("apps/web", "batch"));
    application("apps/web", plugins());
    application("batch", plugins() + dependency("org.example", "web", "1"));
    if (hasOwnMvn) {
      Files.createDirectory(root.resolve("apps/web/.mvn"));
    }

    addTo("apps/web");

    assertBuildsInRootAndIn("apps/web");
    assertThat(root.resolve("batch/target/classes/Main.class")).exists();
  }

  @Test
  @Tag("thorough")
  void heirWithAMvnOfItsOwnBuilds() throws Exception {
    write("", "shop", modules("web") + plugins());
    application("web", parent("shop", ".."));
    Files.createDirectory(root.resolve("web/.mvn"));

    addTo("web");

    assertBuildsInRootAndIn("web");
  }

  /** Downloads the checker from Maven Central. */
  @Test
  @Tag("thorough")
  void folderPassesTheCheckNohttp() throws Exception {
    write("", "shop", NO_HTTP);
    addTo("");
    String online = "-Daether.offline.protocols=file,https,http";

    maven.run(root, online, "validate").ofSuccess();

    Files.writeString(root.resolve(".mvn/latchkey/a.pom"), "http://maven.apache.org/xsd/a.xsd");
    assertThat(maven.run(root, online, "validate").ofFailure()).contains("a.pom", "NoHttp");
  }

  private void assertBuildsInRootAndIn(String module) throws Exception {
    Path compiled = root.resolve(module).resolve("target/classes/Main.class");
    build(root, "compile").ofSuccess();
    Files.delete(compiled);
    build(root.resolve(module), "compile", "latchkey:audit").ofSuccess();
    assertThat(compiled).exists();
  }

  private Maven.Result build(Path directory, String... goals) throws Exception {
    deleteRecursively(maven.repository().resolve("dev/latchkey"));
    deleteRecursively(maven.repository().resolve("org/example"));
    String settings = home.resolve("settings.xml").toString();
    Stream<String> options =
        Stream.of("-Daether.offline.protocols=file", "-c", "-s", settings, "-gs", settings);
    return maven.run(directory, Stream.concat(options, Stream.of(goals)).toArray(String[]::new));
  }

  private String addTo(String module) throws IOException {
    String text = Files.readString(Path.of("../../distribution/project/maven.xml"));
    Path lines =
        Files.writeString(home.resolve("lines"), text.replace("@latchkey@", Maven.version()));
    StringWriter printed = new StringWriter();
    PrintWriter writer = new PrintWriter(printed);
    int code =
        AddTo.run(
            writer, writer, lines.toString(), root.toString(), root.resolve(module).toString());
    assertThat(code).as("%s", printed).isZero();
    return printed.toString();
  }

  /** Publishes a POM as it is, as Maven 3 does, and returns the place of its jar. */
  private Path publish(String module, String name) throws IOException {
    Path jar = new Maven(home.resolve("published")).install("org.example", name, "1", "");
    Files.writeString(jar.resolveSibling(name + "-1.pom"), read(module));
    return jar;
  }

  private static void jar(Path file, Path classes, String name) throws IOException {
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
      jar.putNextEntry(new JarEntry(name));
      Files.copy(classes.resolve(name), jar);
    }
  }

  /** Returns the local repository, in which JUnit's jar is six levels deep. */
  private static Path cache() {
    String jar = Test.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return Path.of(URI.create(jar)).resolve("../../../../../..").normalize();
  }

  /** Selects the plugins that have compiled this build, and are therefore in its repository. */
  private static String plugins() throws IOException {
    String pom = Files.readString(Path.of("../../pom.xml"));
    StringBuilder plugins = new StringBuilder();
    for (String name : new String[] {"resources", "compiler"}) {
      plugins.append(
          pom.replaceFirst(
              "(?s).*?(%s).*"
                  .formatted(
                      "<artifactId>maven-%s-plugin</artifactId>\\s*<version>[^<]*</version>"
                          .formatted(name)),
              "<plugin>$1</plugin>"));
    }
    return "<build><pluginManagement><plugins>%s</plugins></pluginManagement></build>"
        .formatted(plugins);
  }

  private void application(String module, String content) throws IOException {
    write(module, Path.of(module).getFileName().toString(), content);
    source(module, "class Main { dev.latchkey.LatchkeyException failure; }");
  }

  private void source(String module, String text) throws IOException {
    Path sources = Files.createDirectories(root.resolve(module).resolve("src/main/java"));
    Files.writeString(sources.resolve("Main.java"), text);
  }

  private void write(String module, String name, String content) throws IOException {
    String release = "<properties><maven.compiler.release>17</maven.compiler.release></properties>";
    Files.writeString(
        Files.createDirectories(root.resolve(module).normalize()).resolve("pom.xml"),
        Maven.pom("org.example", name, "1", release + content));
  }

  private String read(String module) throws IOException {
    return Files.readString(root.resolve(module).resolve("pom.xml"));
  }

  private static String modules(String... names) {
    return PARENT
        + "<modules><module>%s</module></modules>"
            .formatted(String.join("</module><module>", names));
  }

  private static String parent(String name, String path) {
    return "<parent><groupId>org.example</groupId><artifactId>%s</artifactId><version>1</version><relativePath>%s</relativePath></parent>"
        .formatted(name, path);
  }

  private static String dependency(String group, String name, String version) {
    return "<dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency></dependencies>"
        .formatted(group, name, version);
  }
}
