package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class AuditCommandTests {

  private static final String CANARY = "c4nary-in-the-coal-mine";

  private static final String CONFIGURATION = "src/main/resources/application.yml";

  @TempDir private Path project;

  @BeforeEach
  void writeConfiguration() throws IOException {
    write(
        CONFIGURATION,
        """
        spring:
          datasource:
            username: shop
            password: %s
        """
            .formatted(CANARY));
  }

  @Test
  void showsWhereAndWhyButNotTheSecret() {
    Run run = audit();

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .contains(CONFIGURATION + ":4  spring.datasource.password  named like a secret")
        .contains("1 plaintext secret in 1 file.");
  }

  @Test
  void listsSpringsConfigurationFirstAndManyFindingsOfOneKindInOneLine() throws IOException {
    write(".env", "A_PASSWORD=t1ger\nURL=redis://:t1ger@cache\n" + "B_PASSWORD=t1ger\n".repeat(3));
    write("realm.json", "{\"clients\": [\n" + "{\"secret\": \"t1ger\"},\n".repeat(40) + "]}");

    assertThat(audit().out().replaceAll(" +", " "))
        .startsWith(
            """
            src/main/resources/application.yml:4 spring.datasource.password named like a secret
            .env:1 A_PASSWORD and 3 more named like a secret; lines 1, 3, 4, 5
            .env:2 URL password in a URL
            realm.json:2 clients[0].secret and 39 more named like a secret; lines 2 to 41

            """)
        .contains("46 plaintext secrets in 3 files.");
    assertThat(json("--format=JSON").at("/findings")).hasSize(46);
    assertThat(json("--format=SARIF").at("/runs/0/results")).hasSize(46);
  }

  @Test
  void sumsUpTemplatesThatAreNotValidYaml() throws IOException {
    for (int i = 0; i < 5; i++) {
      write("templates/" + i + ".yaml", "{{- if .Values.x }}\na: b\n{{- end }}");
    }

    assertThat(audit().out())
        .contains("Note: templates/0.yaml and 4 more files are not valid YAML")
        .doesNotContain("1.yaml");
    assertThat(json("--format=JSON").at("/notes").propertyNames()).contains("templates/1.yaml");
  }

  @Test
  void findsSecretThatOnlyAnEarlierCommitHas() throws Exception {
    git("init", "-q");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "-qm", "a");
    git("rm", "-q", CONFIGURATION);
    git("-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "-qm", "b");
    write(".env", "PASSWORD=" + CANARY);

    assertThat(audit().out()).containsPattern(".env:1 .*; committed to Git\n");
  }

  @Test
  void metadataOnTheClassPathDescribesProperties() throws IOException {
    write("src/main/resources/application.yml", "shop.entry: open-sesame\nshop.token: 30s-ago");
    write(
        "target/classes/META-INF/spring-configuration-metadata.json",
        """
        {"properties": [
          {"name": "shop.entry", "type": "java.lang.String", "description": "Secret of the door."},
          {"name": "shop.token", "type": "com.example.Age", "description": "Age of the token."}]}
        """);

    assertThat(audit().out())
        .contains("shop.entry  Secret of the door.")
        .doesNotContain("shop.token");
  }

  @Test
  void findsSecretsWhereverProjectsWriteThem() throws IOException {
    Map<String, String> files =
        Map.ofEntries(
            Map.entry("src/main/resources/application-eu.properties", "eu.password=hunter2!"),
            Map.entry("src/main/resources/bootstrap.yml", "spring.cloud.config.password: hunter2!"),
            Map.entry("src/main/resources/db.yml", "a: b\n---\ndb: { password: hunter2! }"),
            Map.entry("config/application.yaml", "shop:\n  password: hunter2!"),
            Map.entry(".env", "export DB_PASSWORD='hunter2!'"),
            Map.entry("compose.yaml", "services.db.environment:\n  - POSTGRES_PASSWORD=hunter2!"),
            Map.entry("k8s/secret.yaml", "kind: Secret\ndata:\n  password: aHVudGVyMiE="),
            Map.entry("chart/values.yaml", "postgresql:\n  auth:\n    password: hunter2!"),
            Map.entry("Dockerfile", "FROM scratch\nENV PASSWORD=hunter2!"),
            Map.entry("src/main/java/A.java", "@Value(\"${shop.password:hunter2!}\") String a;"),
            Map.entry("src/main/java/B.java", "String PASSWORD = \"hunter2!\";"));
    for (Map.Entry<String, String> each : files.entrySet()) {
      write(each.getKey(), each.getValue());
    }

    String out = audit().out();

    assertThat(files.keySet()).allSatisfy(each -> assertThat(out).contains(each + ":"));
  }

  @Test
  void leavesAloneWhatIsNoPlaintextSecret() throws IOException {
    write(
        CONFIGURATION,
        """
        a.password: ${vault@secret/shop#password}
        b.password: ${DB_PASSWORD}
        c.password: ${DB_PASSWORD:}
        d.password: ENC(G6N718UuyPE5bHyWKyuLQSm02auQPUtm)
        e.password: '{cipher}682bc583f4641835fa2db009355293665d2647dade3375c0ee201de2a49f7bda'
        f.password: '{bcrypt}$2a$10$dXJ3SW6G7P50lGmMkkmwe.20cQQubK3.HZWzG3YB1tlRy.fqvM/BG'
        g.password: changeme
        h.password: <your password>
        i.password-file: /run/secrets/password
        """);
    write(".env.example", "DB_PASSWORD=hunter2!");
    write("src/test/resources/application.yml", "t.password: hunter2!");

    assertThat(audit().out()).contains("No plaintext secrets found.\n");
    assertThat(audit("--include-tests").out()).contains("src/test/resources/application.yml:1");
  }

  @Test
  void failsOnFindingsOnlyIfAsked() {
    assertThat(audit("--fail-on-findings").code()).isEqualTo(1);
    assertThat(audit("--fail-on-findings", "--write-baseline").code()).isZero();
  }

  @Test
  void baselineAcceptsNoFurtherSecretOfTheSameProperty() throws IOException {
    assertThat(audit("--write-baseline").out()).startsWith("Wrote .latchkey-baseline");
    assertThat(audit().out())
        .containsPattern(
            "Note: .latchkey-baseline is the baseline, which hides \\d+ of the findings")
        .contains("No new plaintext secrets found; the baseline accepts 1.\n");
    assertThat(json("--format=JSON", "--write-baseline").at("/acceptedCount").asInt()).isOne();

    write(CONFIGURATION, "spring.datasource.password: one1\n---\nspring.datasource.password: two2");

    assertThat(audit().out()).contains(CONFIGURATION + ":3").doesNotContain(CONFIGURATION + ":1");
  }

  @Test
  void hidesSecretsInNamesAndAcceptsBaselinesThatHaveThem() throws IOException {
    write(CONFIGURATION, "api-keys: {Key5ecret: mobile-2}");
    write("k.json", "{\"https://u:Key5ecret@h/\": {\"password\": \"Zz1secret\"}}");

    assertThat(audit("--format=SARIF").out())
        .contains("https://u:****@h/.password", "api-keys.****")
        .doesNotContain("Key5ecret");
    assertThat(audit("--write-baseline", "--fail-on-findings").code()).isZero();
    assertThat(project.resolve(".latchkey-baseline")).content().doesNotContain("Key5ecret");

    write(
        ".latchkey-baseline",
        "k.json https://u:Key5ecret@h/.password\n" + CONFIGURATION + " api-keys.Key5ecret");
    assertThat(audit("--fail-on-findings").code()).isZero();
  }

  @Test
  void endsWithExitCode2WhenAnArgumentIsInvalid() {
    assertThat(audit("--exclude", "[").code()).isEqualTo(2);
    assertThat(Run.in(project.resolve("none"), "audit").code()).isEqualTo(2);
    assertThat(audit("--cloud-platform", "moon").code()).isEqualTo(2);
  }

  @Test
  void jsonHasWhatTheTableShows() {
    JsonNode finding =
        JsonMapper.shared().readTree(audit("--format", "JSON").out()).at("/findings/0");

    assertThat(finding.toString())
        .isEqualTo(
            "{\"file\":\"%s\",\"line\":4,\"property\":\"spring.datasource.password\",\"why\":\"named like a secret\",\"committed\":null}"
                .formatted(CONFIGURATION));
  }

  @Test
  void sarifHasTheLocation() {
    JsonNode result =
        JsonMapper.shared().readTree(audit("--format", "SARIF").out()).at("/runs/0/results/0");

    assertThat(result.at("/locations/0/physicalLocation/artifactLocation/uri").asString())
        .isEqualTo(CONFIGURATION);
    assertThat(result.at("/locations/0/physicalLocation/region/startLine").asInt()).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TABLE", "JSON", "SARIF"})
  void noOutputContainsTheSecret(String format) throws IOException {
    write("broken.yaml", "a: [\npassword: " + CANARY + "\n  b: {");
    write("deploy.env", "URL=https://shop:" + CANARY + "@shop.example");
    Path report = project.resolve("report.txt");

    Run run = audit("--format", format, "--write-baseline");
    Files.delete(project.resolve(".latchkey-baseline"));
    Run toFile = audit("--format", format, "--output", report.toString());

    assertThat(Files.readString(report)).contains("broken.yaml", "deploy.env");
    assertThat(List.of(run.out(), run.err(), toFile.out(), toFile.err(), Files.readString(report)))
        .noneMatch(each -> each.contains(CANARY));
  }

  @Test
  void showsWhatWasCommittedToGit() throws Exception {
    git("init", "-q");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "-qm", "a");
    write("config/application.properties", "shop.api.token=n3ver-committed");

    assertThat(audit().out())
        .containsPattern("spring.datasource.password .*; committed to Git\n")
        .containsPattern("shop.api.token .*secret\n")
        .contains("1 in Git's history: rotate what was committed");
  }

  private void git(String... arguments) throws Exception {
    String[] command = new String[arguments.length + 3];
    System.arraycopy(new String[] {"git", "-C", project.toString()}, 0, command, 0, 3);
    System.arraycopy(arguments, 0, command, 3, arguments.length);
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }

  @Test
  void saysIfThereIsNoHistoryToSearch() {
    assertThat(audit().out()).contains("Note: Git's history is not available");
  }

  @Test
  void yamlThatDoesNotParseIsReadLineByLine() throws IOException {
    write("templates/secret.yaml", "{{- if .Values.x }}\npassword: t3mplate\n{{- end }}");

    assertThat(audit().out())
        .containsPattern("templates/secret.yaml:2 +password")
        .contains("Note: templates/secret.yaml is not valid YAML at line");
  }

  @Test
  void doesNotFollowLinksOutOfTheProject(@TempDir Path outside) throws IOException {
    Path other = Files.writeString(outside.resolve("other.properties"), "other.password=0ther");
    Files.createSymbolicLink(project.resolve("linked.properties"), other);

    assertThat(audit().out())
        .contains("Note: linked.properties is a symbolic link that leaves the project.")
        .doesNotContain("other.password");
  }

  @Test
  void doesNotReadFilesOfManyMegabytes() throws IOException {
    try (RandomAccessFile file =
        new RandomAccessFile(project.resolve("dump.yaml").toFile(), "rw")) {
      file.setLength(50 << 20);
    }

    assertThat(audit().out()).contains("Note: dump.yaml is larger than 1 MiB.", CONFIGURATION);
  }

  @Test
  void countsLikelyExamplesAndListsThemIfAsked() throws IOException {
    write(CONFIGURATION, "a.password: changeme");

    Run counted = audit("--fail-on-findings");

    assertThat(counted.code()).isZero();
    assertThat(counted.out())
        .contains("Left out: 1 likely example, which --show-examples lists.")
        .doesNotContain("a.password");
    assertThat(audit("--show-examples").out())
        .contains("Likely examples:\n" + CONFIGURATION + ":1  a.password")
        .doesNotContain("changeme");
    assertThat(json("--format=JSON", "--show-examples").at("/examples/0/line").asInt()).isOne();
  }

  @Test
  void endsWithWhatItReadAndWhatItDidNot() throws IOException {
    write("README.md", "A shop");
    write("logo.png", "\0\0\0\0");
    write("target/classes/application.yml", "password: hunter2!");
    write("src/test/A.java", "");

    assertThat(audit().out())
        .endsWith(
            """
            Read 2 files: 1 YAML, 1 other text (for private keys and tokens only).
            Not read: src/test, target, 1 binary file.
            """);
  }

  @Test
  void failsOnSkippedFileOnlyIfAskedAndUntilItIsExcluded() throws IOException {
    write("data/dump.sql", " ".repeat(6 << 20));

    assertThat(audit().code()).isZero();
    assertThat(audit("--fail-on-skipped").code()).isEqualTo(1);
    assertThat(audit("--fail-on-skipped", "--output", project.resolve("report").toString()).out())
        .contains("Note: data/dump.sql is larger than 5 MiB.", "Not read: 1 skipped file");
    assertThat(json("--format=JSON").at("/skipped").propertyNames()).containsOnly("data/dump.sql");
    assertThat(audit("--fail-on-skipped", "--exclude", "data/*.sql").code()).isZero();
    assertThat(audit("--exclude", "[").err()).startsWith("Invalid --exclude '['");
  }

  @Test
  void readsLinkedFileWhoseTargetIsLeftOut() throws IOException {
    write("target/shop.txt", "linked.password=hunter2!");
    Files.createSymbolicLink(project.resolve("a.properties"), project.resolve("target/shop.txt"));

    assertThat(audit().out()).containsPattern("a.properties:1 +linked.password");
  }

  @Test
  void escapesControlCharactersInTableAndBaseline() throws IOException {
    Machine.requireUnix("control characters in file names");
    write("a\nb.properties", "\\u001b[2J\\n.password=hunter2!");

    assertThat(audit().out())
        .containsPattern("\\Qa\\nb.properties:1\\E +\\Q\\u001B[2J\\n.password");
    assertThat(audit("--write-baseline", "--fail-on-findings").code()).isZero();
    assertThat(Files.readAllLines(project.resolve(".latchkey-baseline")))
        .contains("a\\nb.properties \\u001B[2J\\n.password");
  }

  @Test
  void baselineThatTheSecondReleaseWroteStaysValid() throws IOException {
    write("a.properties", "\uFEFFa.password=t1ger\nb\\tc.password=t1ger\n");
    write(
        "my app.yml", "db:\n  password: t1ger\n---\ndb.password: t2ger\nenv:\n  - API_TOKEN=t1ger");
    write(
        "Dockerfile",
        "ENV DBPASSWORD=t1ger\nRUN curl -u shop:t1ger https://a\n# DB_PASSWORD=t1ger");
    write(
        "A.java",
        """
        String PASSWORD = "t1ger";
        new PasswordAuthentication("shop", "Bearer a1b2c3d4e5f6g7");
        getConnection(url, user, "t1ger");
        return "redis://:t1ger@cache";
        """);
    try (InputStream released = getClass().getResourceAsStream("audit/32385480.baseline")) {
      Files.copy(Objects.requireNonNull(released), project.resolve(".latchkey-baseline"));
    }

    assertThat(audit().out())
        .contains(
            "the baseline, which hides 12 of the findings",
            CONFIGURATION,
            "1 plaintext secret in 1 file.");
  }

  @Test
  void acceptedCommentDoesNotAcceptTheSetting() throws IOException {
    write(CONFIGURATION, "#a.password: hunter2!");
    audit("--write-baseline");
    write(CONFIGURATION, "a.password: hunter2!");

    assertThat(audit("--fail-on-findings").code()).isEqualTo(1);
  }

  @Test
  void sarifHasEncodedPathsFromTheRootOfTheRepository() throws Exception {
    git("init", "-q");
    write("my shop/a+b #1%?.yml", "password: hunter2!");

    Run run = Run.in(project.resolve("my shop"), "audit", "--format=SARIF");

    assertThat(JsonMapper.shared().readTree(run.out()).findValuesAsString("uri"))
        .containsExactly("my%20shop/a%2Bb%20%231%25%3F.yml");
  }

  @Test
  void sarifFingerprintsAreDistinctAndIndependentOfLineAndSecret() throws IOException {
    write(CONFIGURATION, "password: one1\n---\npassword: two2");
    List<String> before = json("--format=SARIF").findValuesAsString("primaryLocationLineHash");
    write(CONFIGURATION, "a: b\npassword: three3\n---\npassword: four4");

    assertThat(before)
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(each -> each.matches("\\w+:\\d"));
    assertThat(json("--format=SARIF").findValuesAsString("primaryLocationLineHash"))
        .isEqualTo(before);
  }

  @Test
  void findsKeyStoresAndUtf16InTheHistory() throws Exception {
    write("old.p12", "\0");
    Files.writeString(project.resolve(".env"), "PASSWORD=pässword-1", StandardCharsets.UTF_16);
    git("init", "-q");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "-qm", "a");
    write("new.p12", "\0");

    assertThat(audit().out())
        .containsPattern(".env:1 .*; committed to Git\n")
        .containsPattern("old.p12:1 .*key store; committed to Git\n")
        .containsPattern("new.p12:1 .*key store\n");
  }

  private JsonNode json(String... options) {
    return JsonMapper.shared().readTree(audit(options).out());
  }

  private Run audit(String... options) {
    Object[] arguments = new Object[options.length + 3];
    System.arraycopy(new Object[] {"audit", "--project", project}, 0, arguments, 0, 3);
    System.arraycopy(options, 0, arguments, 3, options.length);
    return Run.of(arguments);
  }

  private void write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
