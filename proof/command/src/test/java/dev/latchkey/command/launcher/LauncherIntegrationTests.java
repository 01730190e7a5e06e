package dev.latchkey.command.launcher;

import static dev.latchkey.command.launcher.Colleague.CHECKOUT;
import static dev.latchkey.command.launcher.Colleague.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.OlderJava;
import dev.latchkey.command.launcher.Colleague.Result;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code latchkeyw} with the real Maven and Gradle. The command's archive is the oracle. */
class LauncherIntegrationTests {

  private static final String RESOLVING = "Resolving the libraries";

  /** Looks like advice, which the launcher's name must not change. */
  private static final String PASSWORD = "Tq7vKp2m `latchkey check`";

  private static final String CONFIGURATION =
      """
      spring.application.name=shop
      shop.password=${vault@secret/shop#password}
      """;

  /** Nothing of this build may run, and only the folder has the BOM. */
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId><artifactId>shop</artifactId><version>1</version>
        <packaging>pom</packaging>
        <modules><module>web</module></modules>
        <dependencyManagement><dependencies><dependency>
          <groupId>dev.latchkey</groupId><artifactId>latchkey-bom</artifactId><version>%s</version>
          <type>pom</type><scope>import</scope>
        </dependency></dependencies></dependencyManagement>
        <build><plugins><plugin>
          <groupId>org.example</groupId><artifactId>absent</artifactId><version>1</version>
          <executions><execution><goals><goal>check</goal></goals></execution></executions>
        </plugin></plugins></build>
      </project>
      """
          .formatted(VERSION);

  private static final String MODULE =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId><artifactId>%s</artifactId><version>1</version>
        %s
      </project>
      """;

  @TempDir private Path home;

  @Test
  void isTheCommandInAMavenBuildWhoseMirrorHidesTheFolder() throws IOException {
    Colleague colleague = withMaven();
    for (String artifact : List.of("latchkey-bom", "latchkey-command", "latchkey-maven-plugin")) {
      String file =
          "../.m2/repository/dev/latchkey/%1$s/%2$s/%1$s-%2$s".formatted(artifact, VERSION);
      colleague.write(file + ".pom", "forged");
      colleague.write(file + ".jar", "forged");
    }

    assertIsTheCommand(colleague, ".mvn/latchkey", "target");
  }

  @Test
  void startsInAFreshCloneWhoseTopPomImportsOneOfItsModules() throws IOException {
    Colleague colleague = withMaven();
    String names = "<groupId>org.example</groupId><artifactId>%s</artifactId><version>1</version>";
    String bom = names.formatted("bom") + "<type>pom</type><scope>import</scope>";
    colleague.write(
        "pom.xml",
        POM.replace("</modules>", "<module>bom</module></modules>")
            .replace("</dependencies>", "<dependency>" + bom + "</dependency></dependencies>"));
    colleague.write("bom/pom.xml", MODULE.formatted("bom", "<packaging>pom</packaging>"));
    // This selects a module too, which must not run the plugin that it inherits.
    colleague.write(".mvn/maven.config", "--also-make-dependents");
    colleague.write(
        "web/pom.xml", MODULE.formatted("web", "<parent>" + names.formatted("shop") + "</parent>"));

    Result result = colleague.run("./latchkeyw -V").ofSuccess();

    assertThat(result.output()).startsWith("latchkey " + VERSION);
    assertThat(result.errors()).doesNotContain("ERROR");
  }

  @Test
  void startsThoughOneModuleIsNotCheckedOutAndAnotherLacksItsParent() throws IOException {
    Colleague colleague = withMaven();
    String parent =
        "<parent><groupId>org.example</groupId><artifactId>private</artifactId><version>1</version></parent>";
    colleague.write("pom.xml", POM.replace("</modules>", "<module>submodule</module></modules>"));
    colleague.write("web/pom.xml", MODULE.formatted("web", parent));

    Result result = colleague.run("./latchkeyw -V").ofSuccess();

    assertThat(result.output()).startsWith("latchkey " + VERSION);
    assertThat(result.errors()).doesNotContain("ERROR");
  }

  @Test
  void isTheCommandInAGradleBuildWhoseRootHasNoRepository() throws IOException {
    Path gradle = Software.fromCondaForge("gradle", "gradle=9").program("gradle");
    Colleague colleague = new Colleague(home, List.of(gradle.getParent()));
    String apply = "apply from: \"$rootDir/gradle/latchkey/latchkey.gradle\"\n";
    String web = "plugins { id 'java' }\nrepositories { mavenCentral() }\n";
    colleague.addTo("gradle/latchkey");
    colleague.write("settings.gradle", "include 'web'\n");
    colleague.write("web/build.gradle", web);
    colleague.write("web/src/main/resources/application.properties", CONFIGURATION);
    colleague.write(
        "gradle.properties",
        """
        org.gradle.daemon=false
        org.gradle.configuration-cache=true
        org.gradle.configureondemand=true
        org.gradle.jvmargs=-XX:TieredStopAtLevel=1
        """);

    Path pom =
        colleague
            .project()
            .resolve(
                "gradle/latchkey/dev/latchkey/latchkey-command/%1$s/latchkey-command-%1$s.pom"
                    .formatted(VERSION));
    String further =
        "<dependency><groupId>dev.latchkey</groupId><artifactId>latchkey-hikari</artifactId><optional>true</optional></dependency>";
    Files.writeString(pom, Files.readString(pom).replaceFirst("<dependencies>", "$0" + further));

    assertIsTheCommand(colleague, "gradle/latchkey", "build");
    assertThat(colleague.project().resolve("build/latchkeyw/class-path"))
        .as("a module that only the command's POM names")
        .content()
        .contains("latchkey-hikari")
        .as("a library that the command's POM excludes")
        .doesNotContain("bouncycastle");

    colleague.write("settings.gradle", "include 'web'\n" + apply);
    colleague.write("web/build.gradle", web + apply);
    Result task =
        colleague.run("echo other | gradle -q latchkey '--args=secret put secret/shop password'");
    assertThat(task.withExitCode(1).errors())
        .containsPattern("Waiting for standard input, which Gradle cannot hide.* ./latchkeyw ");
  }

  @Test
  void resolvesAgainOnlyWhenTheListIsOutdated() throws IOException {
    Colleague colleague = withMaven();
    String version = "./latchkeyw --version";
    String plugin = ".mvn/latchkey/dev/latchkey/latchkey-maven-plugin/" + VERSION;
    colleague.run(version).ofSuccess();

    for (String change :
        List.of(
            "rm -r target",
            "rm -r ../.m2/repository/info/picocli",
            "cp -R . ../copy && cd ../copy",
            "mv %s/*.jar %<s/upgraded.jar".formatted(plugin))) {
      Result result = colleague.run(change + " && " + version + " && " + version).ofSuccess();

      assertThat(result.errors()).as(change).containsOnlyOnce(RESOLVING);
      assertThat(result.output()).startsWith("latchkey " + VERSION);
    }
  }

  @Test
  void takesNoJarThatTheFolderLacksFromElsewhere() throws IOException {
    Colleague colleague = withMaven();
    String core = "dev/latchkey/latchkey-core/%1$s/latchkey-core-%1$s.jar".formatted(VERSION);
    colleague.write("../.m2/repository/" + core, "");
    colleague.run("mv .mvn/latchkey/%s ../.m2/repository/%<s".formatted(core)).ofSuccess();

    Result result = colleague.run("./latchkeyw --version").withExitCode(1);

    assertThat(result.output()).isEmpty();
    assertThat(result.errors()).contains(".mvn/latchkey/" + core, "the command did not run");
  }

  @Test
  void usesTheWrapperAndKeepsItAwayFromInputAndOutput() throws IOException {
    Colleague colleague = withMaven();
    colleague.write("mvnw", "echo Downloading Maven; cat; exec mvn \"$@\"\n");

    Result result =
        colleague
            .run(
                """
                cd web && echo typed | ../latchkeyw secret put secret/shop password >/dev/null &&
                rm -r ../target && ../latchkeyw secret get secret/shop --reveal
                """)
            .ofSuccess();

    assertThat(result.output()).isEqualTo("password: typed\n");
    assertThat(result.errors()).contains("Downloading Maven");
  }

  @Test
  void saysWhatIsMissing() throws IOException {
    Colleague colleague = withMaven();

    assertThat(colleague.run("JAVA_HOME=/absent ./latchkeyw").withExitCode(1).errors())
        .contains("Cannot find /absent/bin/java");
    assertThat(colleague.run("echo >pom.xml; ./latchkeyw").withExitCode(1).errors())
        .containsSubsequence("pom.xml", "Maven could not resolve");
    assertThat(colleague.run("rm -r .mvn; ./latchkeyw").withExitCode(1).errors())
        .contains("Commit that folder");
  }

  @Test
  void tellsAnOlderJavaOrMavenWhichOneItNeeds() throws IOException {
    Colleague colleague = withMaven();
    String withOlderJava =
        "JAVA_TOOL_OPTIONS='%s' ./latchkeyw -V".formatted(OlderJava.option(home));

    assertThat(colleague.run(withOlderJava).withExitCode(1).errors())
        .containsOnlyOnce(OlderJava.REFUSAL)
        .doesNotContain(RESOLVING);

    colleague.write("mvnw", "echo 'Apache Maven 3.9.9 (8e85)'; echo 'Java version: 25, vendor: A'");
    assertThat(colleague.run("./latchkeyw -V").withExitCode(1).errors())
        .hasLineCount(1)
        .contains("needs Maven 3.10 or later", "found Maven 3.9.9 on Java 25");

    colleague.run("rm mvnw; ./latchkeyw -V").ofSuccess();
    assertThat(colleague.run(withOlderJava).withExitCode(1).errors())
        .containsOnlyOnce("Picked up JAVA_TOOL_OPTIONS") // each JVM prints it
        .contains(OlderJava.REFUSAL);
  }

  /** Scripts stand in for the programs that only Windows has. */
  @Test
  void givesJavaAConsoleAndSemicolonsInGitBash() throws IOException {
    Colleague colleague = withMaven();
    colleague.write("../bin/cygpath", "#!/bin/sh\n");
    colleague.write("../bin/winpty", "#!/bin/sh\necho winpty \"$@\"\n");

    Result result = colleague.type("chmod +x ~/bin/*; PATH=~/bin:$PATH ./latchkeyw check");

    assertThat(result.output()).containsPattern("winpty .* -cp [^:]+\\.jar;[^:]+ check");
  }

  private void assertIsTheCommand(Colleague colleague, String folder, String output)
      throws IOException {
    Result put =
        colleague.type(
            "cd web && ../latchkeyw secret put secret/shop password", "password: ", PASSWORD);
    assertThat(put.ofSuccess().output()).contains(RESOLVING).doesNotContain(PASSWORD);

    Result get = colleague.run("./latchkeyw secret get secret/shop --reveal --project web");
    assertThat(get.ofSuccess().output()).isEqualTo("password: " + PASSWORD + "\n");
    assertThat(get.errors()).doesNotContain(RESOLVING);

    colleague.run("./latchkeyw --no-such-option").withExitCode(2);
    assertThat(colleague.run("sh latchkeyw check").withExitCode(1).errors())
        .contains("    ./latchkeyw check --project web");

    String script = "../latchkeyw secret %s";
    String asksForAKey = "LATCHKEY_SEALED_FILE=classpath:absent.sealed " + script.formatted("list");
    assertThat(colleague.run("cd web && " + asksForAKey).withExitCode(1).errors())
        .contains(script.formatted("keygen"))
        .doesNotContain("latchkey secret");

    Result init =
        colleague.type(
            "cd web && ../latchkeyw init --profiles prod --no-server", "(yes, no, unknown) ", "no");
    assertThat(put.output() + init.ofSuccess().output()).doesNotContain("sun.misc.Unsafe");

    List<String> jars =
        Files.readAllLines(colleague.project().resolve(output + "/latchkeyw/class-path"));
    assertThat(jars.stream().map(LauncherIntegrationTests::artifact))
        .containsAll(ofTheArchive().stream().map(LauncherIntegrationTests::artifact).toList());
    assertThat(jars.stream().map(it -> it.replaceFirst(".*/", "BOOT-INF/lib/")))
        .as("an older Protobuf makes Java warn of sun.misc.Unsafe")
        .filteredOn(it -> artifact(it).equals("protobuf-java"))
        .isSubsetOf(ofTheArchive());
    assertThat(jars)
        .filteredOn(it -> artifact(it).startsWith("latchkey-"))
        .allMatch(it -> it.contains("my shop/" + folder + "/dev/latchkey/"));
  }

  private Colleague withMaven() throws IOException {
    Colleague colleague = new Colleague(home, List.of());
    colleague.addTo(".mvn/latchkey");
    colleague.write("pom.xml", POM);
    colleague.write("web/pom.xml", MODULE.formatted("web", ""));
    colleague.write("web/src/main/resources/application.properties", CONFIGURATION);
    colleague.write(
        "../.m2/settings.xml",
        "<settings><mirrors><mirror><id>acme</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors></settings>"
            .formatted(cache().toUri()));
    return colleague;
  }

  private static List<String> ofTheArchive() throws IOException {
    Path jar = CHECKOUT.resolve("module/command/target/latchkey-command-" + VERSION + "-exec.jar");
    try (ZipFile archive = new ZipFile(jar.toFile())) {
      return archive.stream().map(ZipEntry::getName).filter(it -> it.endsWith(".jar")).toList();
    }
  }

  private static String artifact(String jar) {
    return jar.replaceFirst(".*/", "").replaceFirst("-\\d.*", "");
  }

  /** Returns the local repository of this build, in which JUnit's jar is six levels deep. */
  private static Path cache() {
    String jar = Test.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return Path.of(URI.create(jar)).resolve("../../../../../..").normalize();
  }
}
