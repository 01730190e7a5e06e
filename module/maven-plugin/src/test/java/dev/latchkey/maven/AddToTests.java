package dev.latchkey.maven;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.latchkey.command.internal.addto.AddTo;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.building.DefaultModelBuilderFactory;
import org.apache.maven.model.building.DefaultModelBuildingRequest;
import org.apache.maven.model.io.xpp3.MavenXpp3Writer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges {@code add-to --apply} with Maven's model builder, which only this module has. */
class AddToTests {

  private static final String OLD = "0.1.0-M11-g0123abcd";

  private static final String NEW = "0.1.0-M13-g4567cdef";

  private static final String STARTER = "latchkey-spring-boot-starter";

  private static final String REPOSITORIES =
      "<repositories><repository><id>acme</id><url>https://maven.example.org</url></repository></repositories>";

  private static final String JPA =
      "<dependency><groupId>dev.latchkey</groupId><artifactId>latchkey-jpa</artifactId><version>%s</version></dependency>";

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private static final String FULL =
      """
      <?xml version="1.0" encoding="UTF-8"?>
      <project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:a='b>c'>
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId>
        <artifactId>shop</artifactId>
        <version>1</version>
        <name>Café</name>
        <description><![CDATA[<dependencies> & </project>]]></description>

        <!-- <dependencies><dependency><groupId>dev.latchkey</groupId></dependency></dependencies> -->
        <profiles>
          <profile>
            <id>other</id>
            <properties/>
            <dependencies/>
            <build><plugins/></build>
          </profile>
        </profiles>

        <properties> <!-- versions -->
          <web.version>1</web.version>
        </properties>

        <dependencies>
          <dependency>
            <groupId>org.example</groupId>
            <artifactId>web</artifactId>
            <version>${web.version}</version>
            <exclusions>
              <exclusion>
                <groupId>dev.latchkey</groupId>
                <artifactId>latchkey-mail</artifactId>
              </exclusion>
            </exclusions>
          </dependency> <!-- the web layer -->
        </dependencies>

        <repositories>
          <!-- ours -->
          <repository>
            <id>acme</id>
            <url>https://maven.example.org</url>
          </repository>
        </repositories>

        <build>
          <pluginManagement>
            <plugins>
              <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <version>3</version>
              </plugin>
            </plugins>
          </pluginManagement>
        </build>
      </project>
      """;

  @TempDir private Path directory;

  @TempDir private Path scratch;

  private String output = "";

  static Stream<Arguments> poms() {
    String empty =
        """
        <properties/>
        <dependencyManagement><dependencies /></dependencyManagement>
        <dependencies></dependencies>
        <repositories>
        </repositories>
        <build/>
        """;
    return Stream.of(
        saved("full", FULL, UTF_8),
        saved("CRLF and tabs", FULL.replace("\n", "\r\n").replace("  ", "\t"), UTF_8),
        saved("byte order mark", "\uFEFF" + FULL, UTF_8),
        saved("Latin-1", FULL.replace("UTF-8", "ISO-8859-1"), ISO_8859_1),
        saved("windows-1252", FULL.replace("UTF-8", "Cp1252").replace("é", "€"), WINDOWS),
        saved("Latin-1 that claims UTF-8", FULL, ISO_8859_1),
        saved("DOCTYPE", FULL.replace("?>", "?>\n<!-- license -->\n<!DOCTYPE project>"), UTF_8),
        saved("spaces in tags", FULL.replace("xmlns=", "xmlns = ").replace("d>\n", "d >\n"), UTF_8),
        saved("UTF-16", "\uFEFF" + FULL.replace("UTF-8", "UTF-16"), UTF_16LE),
        saved("entity of HTML", FULL.replace("é", "&eacute;"), UTF_8),
        saved("one line", FULL.replaceAll("\n *", ""), UTF_8),
        saved("property named groupId", FULL.replace("web.version", "groupId"), UTF_8),
        saved("no section", pom("shop", ""), UTF_8),
        saved("empty sections", pom("shop", empty), UTF_8));
  }

  private static Arguments saved(String name, String text, Charset charset) {
    return Arguments.of(named(name, text), charset);
  }

  @ParameterizedTest
  @MethodSource("poms")
  void addsOnlyOurEntriesAndLaterChangesOnlyTheirVersion(String text, Charset charset)
      throws Exception {
    Path pom = Files.writeString(directory.resolve("pom.xml"), text, charset);
    Model before = effective("");

    assertThat(apply("", OLD)).as(output).isZero();

    assertAdded(before, effective(""), true);
    String edited = Files.readString(pom, charset);
    assertThat(edited.toCharArray()).containsSubsequence(text.replace("/>", "").toCharArray());
    assertThat(apply("", OLD)).isZero();
    assertThat(output).contains("unchanged");
    assertThat(Files.readString(pom, charset)).isEqualTo(edited);
    assertThat(apply("", NEW)).isZero();
    assertThat(Files.readString(pom, charset)).isEqualTo(edited.replace(OLD, NEW));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n  ", "\r\n\t", "\n    "})
  void followsTheLayoutOfTheFile(String margin) throws Exception {
    String step = margin.replaceAll("[\r\n]", "");
    String lineEnd = margin.replace(step, "");
    write("", FULL.replace("  ", step).replace("\n", lineEnd));

    apply("", NEW);

    assertThat(read("").replace(lineEnd, "|").replace(step, "~"))
        .doesNotContain("\n", "\r")
        .contains(
            "|~<properties> <!-- versions -->|~~<latchkey.version>",
            "<!-- the web layer -->|~~<dependency>|~~~<groupId>dev.latchkey<",
            "|~<repositories>|~~<repository>|~~~<id>latchkey</id>|",
            "|~~</repository>|~~<!-- ours -->|",
            "||~<pluginRepositories>|~~<pluginRepository>|",
            "|~</pluginRepositories>||",
            "|~~</pluginManagement>|~~<plugins>|~~~<plugin>|");
  }

  @Test
  void indentsLikeItsNeighborInAFileWithStrayTabs() throws Exception {
    write("", FULL.replace("        <exclusion>", "\t<exclusion>").replace("  <name>", "\t<name>"));

    apply("", NEW);

    assertThat(read("")).contains("-->\n    <dependency>\n      <groupId>dev.latchkey<");
  }

  @Test
  void addsOnlyWholeLinesAndCopiesNoTrailingSpace() throws Exception {
    String text = FULL.replace("\n\n", "\n\n\n").replace("\n", " \n");
    write("", text);

    apply("", NEW);

    assertThat(read("").lines().filter(it -> it.endsWith(" ")))
        .containsExactlyElementsOf(text.lines().toList());
  }

  @Test
  void namesTheLineOfAForeignVersion() throws Exception {
    write("", FULL.replace("<web.version>1</web.version>", "<latchkey.version/>"));

    assertRefused("", "pom.xml:21");
  }

  @Test
  void givesTheStarterToTheNamedModuleOnly() throws Exception {
    write("", pom("shop", modules("apps", "library")));
    write("library", pom("library", parent("shop", "1")));
    write("apps", pom("apps", parent("shop", "1") + modules("web")));
    write("apps/web", pom("web", parent("apps", "1") + REPOSITORIES));
    Model web = effective("apps/web");
    Model library = effective("library");

    assertThat(apply("apps/web", NEW)).as(output).isZero();

    assertAdded(web, effective("apps/web"), true);
    assertAdded(library, effective("library"), false);
    assertThat(read("apps") + read("library")).doesNotContain("latchkey");
    assertThat(read("apps/web")).doesNotContain(NEW, "basedir", "pluginRepositories");
    assertThat(output).contains("In other modules", "<version>${latchkey.version}</version>");
  }

  @Test
  void givesASecondApplicationItsOwnBomAndLaterChangesOneVersion() throws Exception {
    write("", pom("shop", modules("web", "batch")));
    write("web", pom("web", parent("shop", "1")));
    write("batch", pom("batch", parent("shop", "1")));
    Model batch = effective("batch");
    apply("web", OLD);

    assertThat(apply("batch", OLD)).as(output).isZero();

    assertAdded(batch, effective("batch"), true);
    assertThat(read("")).doesNotContain("latchkey-bom");
    assertOnlyTheVersionChanges("", "web", "batch");
  }

  @Test
  void leavesTheBomInAParentThatImportsIt() throws Exception {
    String lines = pasted(OLD).replaceFirst("(?ms)^    <dependencies>.*?^    </dependencies>", "");
    write("", pom("shop", modules("web") + lines));
    write("web", pom("web", parent("shop", "1")));

    assertThat(apply("", OLD)).isZero();
    assertThat(output).contains("unchanged", STARTER).doesNotContain("latchkey-bom");
    assertThat(apply("web", OLD)).isZero();

    assertThat(read("web")).contains(STARTER).doesNotContain("latchkey-bom");
    assertOnlyTheVersionChanges("", "web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "web"})
  void addsTheBomToAStarterThatWasPastedWithoutIt(String named) throws Exception {
    write("", pom("shop", modules("web")));
    write("web", pom("web", parent("shop", "1")));
    Model before = effective("web");
    apply("", NEW);
    write("web", pom("web", parent("shop", "1") + printed("dependencies")));

    assertThat(apply(named, NEW)).as(output).isZero();

    assertAdded(before, effective("web"), true);
    assertThat(read("")).doesNotContain("latchkey-bom");
  }

  @ParameterizedTest
  @ValueSource(strings = {"../parent", "../parent/pom.xml", "..\\parent"})
  void editsAModuleWhoseParentIsNotListed(String path) throws Exception {
    write("", pom("shop", modules("web")));
    write("parent", pom("base", parent("shop", "1") + "<packaging>pom</packaging>" + REPOSITORIES));
    write("web", pom("web", parent("base", "1", path)));
    Model before = effective("web");

    assertThat(apply("web", OLD)).as(output).isZero();

    assertAdded(before, effective("web"), true);
    assertThat(read("web")).doesNotContain("repositories");
    assertOnlyTheVersionChanges("", "parent", "web");
  }

  @Test
  void followsAnUnlistedParentInTheDirectoryAbove() throws Exception {
    write("", pom("shop", modules("apps/web")));
    write("apps", pom("apps", parent("shop", "1") + "<packaging>pom</packaging>"));
    write("apps/web", pom("web", parent("apps", "1")));
    Model before = effective("apps/web");

    assertThat(apply("apps/web", NEW)).as(output).isZero();

    assertAdded(before, effective("apps/web"), true);
    assertThat(read("")).contains(NEW);
    assertThat(read("apps")).doesNotContain("latchkey");
  }

  @ParameterizedTest
  @CsvSource({"web, ..", "apps/web, ../.."})
  void givesAllLinesToAModuleThatDoesNotInheritFromTheTopPom(String module, String way)
      throws Exception {
    write("", pom("shop", modules("parent", module)));
    write("parent", pom("base", "<packaging>pom</packaging>" + REPOSITORIES));
    write(module, pom("web", parent("base", "1", way + "/parent")));
    Model before = effective(module);
    assertThat(apply(module, OLD, "--way-to-top")).isZero();
    assertThat(output.lines()).containsExactly(way);
    assertThat(read(module)).doesNotContain("latchkey");

    assertThat(apply(module, OLD)).as(output).isZero();

    assertThat(output).contains("run this script with its directory").doesNotContain("${latchkey");
    assertAdded(before, effective(module), true);
    assertThat(read(module))
        .contains("<url>file:///${project.basedir}/" + way + "/.mvn/latchkey<")
        .doesNotContain("multiModuleProjectDirectory");
    assertThat(read("") + read("parent")).doesNotContain("latchkey");
    assertOnlyTheVersionChanges("", module);
  }

  @Test
  void takesAParentWithAnotherVersionForAForeignOne() throws Exception {
    write("", pom("shop", modules("web")));
    write("web", pom("web", parent("shop", "0.9")));

    assertThat(apply("web", NEW)).as(output).isZero();

    assertThat(read("web")).contains(NEW, "${project.basedir}/../.mvn/latchkey");
    assertThat(read("")).doesNotContain("latchkey");
  }

  @Test
  void givesNoParentAnAddressThatItsChildrenWouldMiss() throws Exception {
    write("", pom("shop", modules("apps")));
    write("apps", pom("apps", parent("shop", "1") + modules("web")));
    write("apps/web", pom("web", parent("apps", "1")));
    Files.createDirectory(directory.resolve("apps/.mvn"));

    assertThat(apply("apps", NEW)).as(output).isZero();
    assertThat(apply("apps/web", NEW)).as(output).isZero();

    assertThat(read("") + read("apps")).doesNotContain("basedir");
    assertThat(read("apps/web")).contains("${project.basedir}/../../.mvn/latchkey");
  }

  /** The check nohttp reads every file of a project, and allows only the namespaces of XML. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "bom/pom.xml",
        "distribution/scripts/folder.sh",
        "distribution/project/maven.md",
        "distribution/project/maven.xml",
        "distribution/project/gradle.md",
        "distribution/project/latchkey.gradle",
        "distribution/project/latchkeyw",
        "distribution/project/latchkeyw.gradle"
      })
  void copiesNoInsecureAddressIntoAProject(String file) {
    assertThat(Path.of("../..", file))
        .content()
        .doesNotContainPattern(
            "http://(?!maven.apache.org/POM/4.0.0|www.w3.org/2001/XMLSchema-instance)");
  }

  @Test
  void printsTheStarterForAParentUntilAnApplicationHasIt() throws Exception {
    write("", pom("shop", modules("web")));
    write("web", pom("web", parent("shop", "1") + REPOSITORIES));
    Model web = effective("web");

    assertThat(apply("", NEW)).isZero();
    assertThat(output).contains("only a parent", "<artifactId>" + STARTER, "latchkey-bom");
    assertAdded(web, effective("web"), false);

    assertThat(apply("web", NEW)).isZero();
    assertAdded(web, effective("web"), true);
    assertThat(apply("", NEW)).isZero();
    assertThat(output).contains("unchanged").doesNotContain(STARTER);
  }

  static Stream<String> pastedLines() throws IOException {
    String lines = pasted(OLD);
    return Stream.of(
        lines,
        lines.replaceAll("(?s)<build>.*</build>", ""),
        lines.replace("latchkey.version", "version.latchkey"),
        lines.replace("<id>latchkey", "<id>jars"),
        lines.replaceAll("(?s)<properties>.*</properties>", "").replace("${latchkey.version}", OLD),
        lines.replaceFirst("(?m)^    <dependencies>", "$0" + JPA.formatted(OLD)));
  }

  @ParameterizedTest
  @MethodSource("pastedLines")
  void changesOnlyTheVersionInPastedLines(String lines) throws Exception {
    write("", pom("shop", modules("web")));
    write("web", pom("web", lines));

    assertThat(apply("web", NEW)).as(output).isZero();

    assertThat(read("web")).isEqualTo(pom("web", lines.replace(OLD, NEW)));
    assertThat(read("")).isEqualTo(pom("shop", modules("web")));
  }

  @Test
  void completesLinesThatWerePastedInPart() throws Exception {
    write("", pom("shop", ""));
    Model before = effective("");
    String lines = pasted(NEW);
    write("", pom("shop", lines.replaceAll("(?s)<(build|dependencyManagement)>.*</\\1>", "")));

    assertThat(apply("", NEW)).isZero();

    assertAdded(before, effective(""), true);
  }

  static Stream<Arguments> refusals() throws IOException {
    String child = parent("shop", "1");
    String snapshot = "<dependencies>" + JPA.formatted("0.1.0-SNAPSHOT") + "</dependencies>";
    String pasted = pasted(OLD);
    String profile = "<profiles><profile><dependencies>%s</dependencies></profile></profiles>";
    return Stream.of(
        Arguments.of("web", child + snapshot, "from elsewhere"),
        Arguments.of("", child + snapshot, "from elsewhere"),
        Arguments.of("web", child + REPOSITORIES.replace("acme", "latchkey"), "from elsewhere"),
        Arguments.of("web", child + profile.formatted(JPA.formatted("1")), "from elsewhere"),
        Arguments.of("web", pasted + profile.formatted(JPA.formatted(OLD)), "not in the folder"),
        Arguments.of("web", pasted.replace("${latchkey.version}", "2"), "not in the folder"),
        Arguments.of("web", modules("api"), "does not inherit"),
        Arguments.of("", parent("other", "1"), "No module inherits"),
        Arguments.of("web", child + "<dependencies>", "cannot be read as a POM"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void changesNoPomWhenItCannotAddLatchkey(String named, String module, String reason)
      throws Exception {
    write("", pom("shop", modules("web")));
    write("web", pom("web", module));

    assertRefused(named, reason);
  }

  @Test
  void refusesAStarterFromAParentOutsideOfTheBuild() throws Exception {
    write("company", pom("company", pasted(OLD)));
    String path = "<relativePath>company</relativePath></parent>";
    write("", pom("shop", parent("company", "1").replace("</parent>", path)));

    assertRefused("", "from a parent outside");
  }

  @Test
  void ignoresTheStarterOfAGradleBuildInTheSameDirectory() throws Exception {
    write("", pom("shop", ""));
    Files.writeString(
        directory.resolve("build.gradle"),
        "dependencies { implementation('dev.latchkey:%s') }".formatted(STARTER));

    assertThat(apply("", NEW)).as(output).isZero();
    assertThat(read("")).contains(STARTER);
  }

  @Test
  void refusesElementsThatComeFromAnEntity() throws Exception {
    write("", "<!DOCTYPE project [<!ENTITY web '&#60;dependencies/>'>]>" + pom("shop", "&web;"));

    assertRefused("", "cannot be edited safely");
  }

  @Test
  void refusesATopPomThatIsAModuleOfAnother() throws Exception {
    write("parent", pom("parent", modules("..")));
    write(
        "",
        pom(
            "shop",
            parent("parent", "1")
                .replace("</parent>", "<relativePath>parent</relativePath></parent>")));

    assertRefused("", "is a module of");
  }

  @Test
  void changesNoPomWhenOneIsReadOnly() throws Exception {
    write("", pom("shop", modules("web")));
    write("web", pom("web", parent("shop", "1")));
    assertThat(directory.resolve("web/pom.xml").toFile().setReadOnly()).isTrue();

    assertRefused("web", "is read-only");
  }

  /** Upgrades from {@link #OLD}, with each of these modules as the named one. */
  private void assertOnlyTheVersionChanges(String... modules) throws IOException {
    Map<Path, String> expected = files();
    expected.replaceAll((file, text) -> text.replace(OLD, NEW));
    for (String module : modules) {
      assertThat(apply(module, NEW)).as(output).isZero();
      assertThat(files()).isEqualTo(expected);
    }
  }

  private String printed(String section) {
    return output.replaceFirst("(?s).*\n    (<%1$s>.*</%1$s>).*".formatted(section), "$1");
  }

  private void assertRefused(String named, String reason) throws IOException {
    Map<Path, String> before = files();

    assertThat(apply(named, NEW)).as(output).isOne();

    assertThat(output).contains(reason, "pom.xml");
    assertThat(files()).isEqualTo(before);
  }

  /** Takes our entries out of the effective POM, which must then be the earlier one. */
  private static void assertAdded(Model before, Model after, boolean hasStarter)
      throws IOException {
    Object version = after.getProperties().remove("latchkey.version");
    assertThat(version).isIn(OLD, NEW);
    assertThat(after.getRepositories().remove(0).getUrl()).endsWith("/.mvn/latchkey");
    assertThat(after.getPluginRepositories().remove(0).getUrl()).endsWith("/.mvn/latchkey");
    assertThat(after.getBuild().getPlugins().remove(0))
        .extracting(Plugin::getArtifactId, Plugin::getVersion)
        .containsExactly("latchkey-maven-plugin", version);
    List<Dependency> dependencies = after.getDependencies();
    if (hasStarter) {
      assertThat(after.getDependencyManagement().getDependencies().remove(0))
          .extracting(Dependency::getArtifactId, Dependency::getVersion, Dependency::getScope)
          .containsExactly("latchkey-bom", version, "import");
      assertThat(dependencies.remove(dependencies.size() - 1).getArtifactId()).isEqualTo(STARTER);
    }
    if (hasStarter && before.getDependencyManagement() == null) {
      assertThat(after.getDependencyManagement().getDependencies()).isEmpty();
      after.setDependencyManagement(null);
    }
    assertThat(xml(after)).isEqualTo(xml(before));
  }

  /** Stops after inheritance and interpolation, before Maven would download the BOM. */
  private Model effective(String module) throws Exception {
    DefaultModelBuildingRequest request = new DefaultModelBuildingRequest();
    request.setPomFile(directory.resolve(module).resolve("pom.xml").toFile());
    request.setTwoPhaseBuilding(true);
    return new DefaultModelBuilderFactory().newInstance().build(request).getEffectiveModel();
  }

  private static String xml(Model model) throws IOException {
    StringWriter xml = new StringWriter();
    new MavenXpp3Writer().write(xml, model);
    return xml.toString();
  }

  private int apply(String named, String version, String... options) throws IOException {
    Path lines = Files.writeString(scratch.resolve("lines"), lines(version));
    StringWriter printed = new StringWriter();
    PrintWriter writer = new PrintWriter(printed);
    Stream<String> paths =
        Stream.of(lines, directory, directory.resolve(named)).map(Path::toString);
    int code =
        AddTo.run(writer, writer, Stream.concat(paths, Stream.of(options)).toArray(String[]::new));
    output = printed.toString();
    return code;
  }

  private static String lines(String version) throws IOException {
    return Files.readString(Path.of("../../distribution/project/maven.xml"))
        .replace("@latchkey@", version);
  }

  private static String pasted(String version) throws IOException {
    return lines(version).replaceAll("(?m)^(?!  ).*\\R", "").indent(2);
  }

  private static String pom(String name, String content) {
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <groupId>org.example</groupId>
      <artifactId>%s</artifactId>
      <version>1</version>
    %s</project>
    """
        .formatted(name, content);
  }

  private static String parent(String name, String version) {
    return "<parent><groupId>org.example</groupId><artifactId>%s</artifactId><version>%s</version></parent>"
        .formatted(name, version);
  }

  private static String parent(String name, String version, String path) {
    return parent(name, version)
        .replace("</parent>", "<relativePath>" + path + "</relativePath></parent>");
  }

  private static String modules(String... names) {
    return "<packaging>pom</packaging><modules><module>%s</module></modules>"
        .formatted(String.join("</module><module>", names));
  }

  private void write(String module, String pom) throws IOException {
    Files.writeString(Files.createDirectories(directory.resolve(module)).resolve("pom.xml"), pom);
  }

  private String read(String module) throws IOException {
    return Files.readString(directory.resolve(module).resolve("pom.xml"));
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path each : paths.filter(Files::isRegularFile).toList()) {
        files.put(each, Files.readString(each));
      }
    }
    return files;
  }
}
