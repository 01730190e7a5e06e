package dev.latchkey.command;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.command.internal.addto.AddTo;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files at and beyond the limits. The huge ones are sparse, and so take no room. */
@Tag("slow")
class LargeFilesTests {

  private static final String INIT =
      "init --profiles prod --used-before no --vault https://vault.example.org";

  private static final List<String> READERS =
      List.of(
          "check --profiles prod",
          "policy --profiles prod",
          "migrate --profiles prod --apply",
          "encrypt-column --profiles prod",
          "secret list --profiles prod",
          INIT + " --apply");

  private static final String RESOURCES = "src/main/resources/";

  private static final int MIB = 1 << 20;

  @TempDir private Path home;

  private TestProject shop;

  @BeforeEach
  void create() {
    Machine.requireUnix("sparse files and /dev/zero");
    shop = new TestProject(home.resolve("shop"));
    shop.resource(
        "application.properties",
        """
        spring.application.name=shop
        spring.config.import=optional:classpath:more.properties
        a=${vault@secret/main#a}
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "src/main/resources/application-prod.properties, 1",
    "src/main/resources/application-prod.yml, 1",
    "src/main/resources/more.properties, 1",
    "config/eu/application.yml, 1",
    "config/eu/application-prod.yml, 1",
    "pom.xml, 5",
    "build.gradle, 5",
    "settings.gradle.kts, 5"
  })
  void refusesAHugeFileThatAuditSkips(String name, int limit) throws IOException {
    enlarge(name);
    String reason = "%s is larger than %s MiB".formatted(Path.of(name).getFileName(), limit);

    assertRefused(reason);
    Run audit = run("audit --fail-on-skipped");
    assertThat(audit.out()).contains(reason, "1 skipped file");
    assertThat(audit.code()).isOne();
  }

  @Test
  void readsAConfigurationFileUpToItsLastByte() {
    String text = padded("# a comment\n", "\na=${vault@secret/last#a}", MIB);

    shop.resource("application-prod.properties", text);
    assertThat(run("policy --profiles prod").out()).contains("secret/data/last");
    assertThat(run("audit --fail-on-skipped").code()).isZero();

    shop.resource("application-prod.properties", text + "\n");
    assertThat(run("policy --profiles prod").err()).contains("larger than 1 MiB");
  }

  @Test
  void auditReadsAnotherFileUpToItsLastByte() {
    shop.file("data.json", padded(" ", "{\"password\": \"Xk29dm3kLq0z\"}", 5 * MIB));

    assertThat(run("audit").out()).contains("data.json:1", "No file was left out");
  }

  @Test
  void ignoresHugeFilesThatASubcommandDoesNotNeed() throws IOException {
    shop.file("pom.xml", pom("shop", ""));
    for (String name :
        List.of(
            RESOURCES + "application-test.yml",
            RESOURCES + "data.sql",
            "config/eu/application-test.yml",
            "src/main/java/Generated.java",
            "target/classes/Generated.class",
            "target/classes/META-INF/spring-configuration-metadata.json",
            "build.gradle",
            "report.txt",
            ".env")) {
      enlarge(name);
    }

    Path report = shop.directory().resolve("report.txt");
    for (String command : List.of("policy", "migrate", "audit --output " + report, INIT)) {
      Run run = run(command);
      assertThat(run.code()).as("%s: %s", command, run).isZero();
    }
    assertThat(report)
        .content()
        .contains(".env is larger than 1 MiB", "metadata.json is larger than 5 MiB");
  }

  @Test
  void onlyWarnsOfTheHugePomOfAnotherModule() throws IOException {
    new TestProject(home)
        .file(
            "pom.xml", pom("root", "<modules><module>shop</module><module>big</module></modules>"));
    shop.file("pom.xml", pom("shop", ""));
    enlarge("../big/pom.xml");

    Run run = run("policy");

    assertThat(run.err()).contains("Warning: ", "pom.xml is larger than 5 MiB");
    assertThat(run.out()).contains("secret/data/main");
  }

  @Test
  void refusesAHugeParentPom() throws IOException {
    shop.file("pom.xml", pom("shop", "<parent><artifactId>root</artifactId></parent>"));
    enlarge("../pom.xml");

    assertRefused("pom.xml is larger than 5 MiB");
  }

  @Test
  void readsAPomWithUpTo100Levels() {
    shop.file("pom.xml", pom("shop", "<a>".repeat(99) + "</a>".repeat(99)));
    assertThat(run("policy").err()).doesNotContain("pom.xml");

    shop.file("pom.xml", pom("shop", "<a>".repeat(100) + "</a>".repeat(100)));
    assertRefused("pom.xml is nested deeper than 100 levels");
    assertThat(addTo()).contains("pom.xml is nested deeper than 100 levels");
    assertThat(run("audit --fail-on-skipped").code()).isZero();
  }

  @Test
  void addToRefusesAHugePom() throws IOException {
    enlarge("pom.xml");

    assertThat(addTo()).contains("pom.xml is larger than 5 MiB");
  }

  @ParameterizedTest
  @ValueSource(strings = {RESOURCES + "application-prod.yml", "config/eu/application.yaml"})
  void refusesAliasesThatExpandBeyondTheLimit(String name) {
    shop.file(name, doubling(10));
    assertThat(run("policy --profiles prod").out()).contains("secret/data/aliased");

    for (String yaml : List.of(doubling(30), doubling(100), "a: &a\n  b: *a")) {
      shop.file(name, yaml);
      assertRefused(
          Path.of(name).getFileName() + " is larger than 1 MiB with its aliases expanded");
    }
  }

  @ParameterizedTest
  @CsvSource({"sites/*/site.yml, site.yml", "sites/*/, application-prod.yml"})
  void appliesTheLimitsToTheFilesOfAWildcardImport(String location, String name)
      throws IOException {
    shop.resource("more.properties", "spring.config.import=optional:file:" + location);
    enlarge("sites/eu/application-test.yml");
    shop.file("sites/us/" + name, "b: c");

    shop.file("sites/eu/" + name, doubling(10));
    assertThat(run("policy --profiles prod").out()).contains("secret/data/aliased");

    String file = Path.of("sites", "eu", name).toString();
    shop.file("sites/eu/" + name, "a: [");
    assertThat(run("policy --profiles prod").err()).contains(file + " is not valid YAML");

    shop.file("sites/eu/" + name, doubling(30));
    assertThat(run("policy --profiles prod").err()).contains(file + " is larger than 1 MiB with");

    enlarge("sites/eu/" + name);
    assertThat(run("policy --profiles prod").err()).contains(file + " is larger than 1 MiB,");
  }

  @Test
  void leavesTheAliasesOfAnotherProfileUnexpanded() {
    String yaml = doubling(30) + "spring.datasource.password: Xk29dm3kLq0z\n";
    shop.resource("application-test.yml", yaml);

    assertThat(run("audit").out()).contains("spring.datasource.password");
    assertThat(run("policy").out()).contains("secret/data/main");
    assertThat(run("migrate").toString())
        .contains("application-test.yml")
        .doesNotContain("ran out");
  }

  @Test
  void namesTheDepthOfYamlAndJson() {
    shop.resource("application-prod.yml", "a: " + "[".repeat(60) + "]".repeat(60));
    shop.file("deep.json", "[".repeat(501) + "]".repeat(501));

    assertRefused("application-prod.yml is nested deeper than 50 levels");
    assertThat(run("audit").out())
        .contains("prod.yml is nested deeper than 50 levels")
        .contains("deep.json is nested deeper than 500 levels");
  }

  @ParameterizedTest
  @CsvSource({"data.json, '1 '", "data.xml, <a>1</a>", "data.sh, 'a=b '", "Data.java, '\"a\",'"})
  void auditSkipsAFileWithTooManyValues(String name, String value) {
    shop.file(name, value.repeat(250_001));

    assertThat(run("audit").out())
        .contains(name + " is longer than 250,000 values", "1 skipped file");
  }

  @Test
  void namesTheFileThatHasTooManyValues() throws IOException {
    TextFile many =
        TextFile.read(Files.writeString(home.resolve("a"), "1 ".repeat(250_001)), "a.json");
    TextFile few = TextFile.read(Files.writeString(home.resolve("b"), "1"), "b.json");

    assertThatThrownBy(many::settings).hasMessageStartingWith("a.json is longer than 250,000");
    assertThat(few.settings()).hasSize(1);
  }

  @Test
  void refusesAHugeFileInAConfigTreeOnlyIfItNeedsTheProperty() throws IOException {
    Path tree = shop.file("tree/path", "small\n").directory().resolve("tree");
    shop.resource(
        "application-prod.properties",
        "spring.config.import=configtree:" + tree + "/\npath=other\nb=${vault@secret/${path}#b}");
    enlarge("tree/model.bin");

    assertThat(run("policy --profiles prod").out()).contains("secret/data/small\"");
    for (String command : READERS) {
      assertThat(run(command.replace(" --apply", "")).toString())
          .doesNotContain("model.bin", "ran out");
    }

    enlarge("tree/path");
    assertThat(run("policy --profiles prod").err()).contains("path is larger than 5 MiB");

    Files.move(tree.resolve("path"), tree.resolve("latchkey.store.type"));
    assertRefused("latchkey.store.type is larger than 5 MiB");
  }

  @Test
  void refusesAHugeCertificateAndAHugeBaseline() throws IOException {
    assertThat(run(INIT + " --vault-ca " + enlarge("ca.pem")).err())
        .contains("ca.pem is larger than 5 MiB");

    enlarge(".latchkey-baseline");
    assertThat(run("audit").err()).contains(".latchkey-baseline is larger than 5 MiB");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        INIT + " --vault-ca ",
        "migrate --profiles prod --env-file ",
        "migrate --jasypt-password-file ",
        "backup recover /dev/zero --private-key "
      })
  void refusesADeviceWithoutAnEnd(String line) {
    assertThat(run(line + "/dev/zero").err()).containsPattern("/dev/zero is larger than \\d+ MiB");
  }

  @Test
  void refusesAStandardInputWithoutAnEnd() throws IOException {
    InputStream original = System.in;
    try (InputStream endless = Files.newInputStream(Path.of("/dev/zero"))) {
      System.setIn(endless);

      assertThat(run("secret put secret/main a --store file").err())
          .contains("The standard input is larger than 1 MiB");
    } finally {
      System.setIn(original);
    }
  }

  private void assertRefused(String reason) {
    for (String command : READERS) {
      Run run = run(command);
      assertThat(run.err()).as(command).contains(reason);
      assertThat(run.code()).as(command).isOne();
    }
    assertThat(shop.directory().resolve(".latchkey")).doesNotExist();
  }

  private String addTo() {
    Path lines =
        new TestProject(home).file("lines", "    <properties/>").directory().resolve("lines");
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    String project = shop.directory().toString();
    assertThat(AddTo.run(out, out, lines.toString(), project, project)).isOne();
    return text.toString();
  }

  private static String pom(String artifact, String content) {
    return "<project><artifactId>%s</artifactId>%s</project>".formatted(artifact, content);
  }

  private static String doubling(int lines) {
    return IntStream.range(1, lines)
        .mapToObj(i -> "l%s: &l%<s [*l%s, *l%<s]\n".formatted(i, i - 1))
        .collect(joining("", "l0: &l0 ['${vault@secret/aliased#a}']\n", ""));
  }

  private static String padded(String filler, String end, int size) {
    return filler.repeat(size / filler.length()).substring(0, size - end.length()) + end;
  }

  private Path enlarge(String name) throws IOException {
    Path file = shop.file(name, "a: b\n".repeat(5_000)).directory().resolve(name);
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
      content.setLength(3L << 30);
    }
    return file;
  }

  private Run run(String line) {
    return new Terminal(Map.of("HOME", home.toString()))
        .latchkey((Object[]) (line + " --project " + shop.directory()).split(" ", -1));
  }
}
