package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * An application goes from plaintext to Vault and gets two encrypted columns. The commands and the
 * properties are those of the pages, in their order, and the installed launcher runs them.
 */
@Tag("thorough") // starts the application, its tests and the command in 15 processes
class ClinicIntegrationTests {

  private static final String PASSWORD = "Zk48qLp2-postgres";
  private static final String PROPERTIES = "src/main/resources/application.properties";
  private static final String OWNER = "src/main/java/clinic/Owner.java";

  private static final List<String> OWNERS =
      List.of("Okafor, 7 Alder Row, 5550100", "Lindqvist, 12 Quay Street, null");

  private final Map<String, String> ofOperator = new HashMap<>();
  private final Map<String, String> ofApplication = new HashMap<>();

  @TempDir private Path home;

  private Clinic clinic;

  @Test
  void followsTheDocumentationWithoutAFailedAttempt() throws Exception {
    try (BaoServer vault = BaoServer.start();
        PostgresServer postgres = PostgresServer.start()) {
      postgres.execute("create user clinic password '%s'".formatted(PASSWORD));
      postgres.execute("grant all on schema public to clinic");
      clinic = Clinic.in(home.resolve("checkout"));
      clinic.compile();
      Path bin = Archive.unpack(home.resolve("tool"));
      Files.createSymbolicLink(bin.resolve("vault"), BaoServer.binary().toAbsolutePath());
      ofApplication.put("PATH", bin + ":" + System.getenv("PATH"));
      ofApplication.put("JAVA_HOME", System.getProperty("java.home"));
      ofApplication.put("POSTGRES_URL", postgres.url());
      ofOperator.putAll(ofApplication);
      ofOperator.put("VAULT_ADDR", vault.uri().toString());
      ofOperator.put("VAULT_TOKEN", vault.rootToken());

      moveSecrets(vault);
      try (Connection connection = postgres.connect("clinic", PASSWORD)) {
        encryptColumns(JdbcClient.create(new SingleConnectionDataSource(connection, true)));
      }
    }
  }

  private void moveSecrets(BaoServer vault) throws Exception {
    Page page = Page.of("secrets/migrate.md");
    append(page.properties().replace("https://vault.example.org:8200", vault.uri().toString()));

    assertThat(type(page.next(), ofOperator).out()).contains("plaintext secret");
    assertThat(type(page.next(), ofOperator).out()).contains("Nothing was changed");
    List<String> policies = Terminal.advisedBy(type(page.next(), ofOperator));
    assertThat(policies).filteredOn(each -> each.contains("policy write")).hasSize(1);
    Path variables = Files.writeString(home.resolve("postgres.env"), "POSTGRES_PASS=" + PASSWORD);
    String move =
        "latchkey migrate --profiles postgres --env-file '%s' --apply".formatted(variables);
    for (String each : Terminal.advisedBy(type(move, ofOperator))) {
      type(each, ofOperator);
    }
    ofApplication.put("LATCHKEY_VAULT_TOKEN", vault.token("clinic-postgres"));
    assertThat(type(page.next(), ofApplication).out()).contains("POSTGRES_PASS: exists");

    assertThat(page.commands()).isEmpty();
    type("latchkey audit --fail-on-findings", ofOperator);
    assertThat(clinic.run(ofApplication)).contains(OWNERS);
    assertThat(clinic.test()).contains("Passed: 3");
  }

  private void encryptColumns(JdbcClient database) throws Exception {
    append(Page.of("fields/encrypt.md").properties().lines().findFirst().orElseThrow());
    clinic.edit(OWNER, "import jakarta", "import dev.latchkey.fields.annotation.*;\n$0");
    clinic.edit(OWNER, "String (homeAddress|phone);", "@Encrypted(value = \"customers\") $0");
    clinic.compile();
    Page page = Page.of("fields/existing-rows.md");

    Run counted = execute(page.next(), ofOperator);
    assertThat(counted.code()).as("as the page says, until the columns are ready").isEqualTo(1);
    assertThat(counted.out()).contains("home_address: 2 plain", "telephone: 1 plain");
    for (String statement : counted.out().lines().filter(it -> it.startsWith("  alter")).toList()) {
      database.sql(statement).update();
    }
    List<MatchResult> widened =
        Pattern.compile("column (\\w+) set data type ([^,;]+)")
            .matcher(counted.out())
            .results()
            .toList();
    assertThat(widened).extracting(column -> column.group(1)).contains("home_address", "telephone");
    for (MatchResult column : widened) {
      for (String each : List.of("h2", "postgres")) {
        clinic.edit(
            "src/main/resources/db/%s/schema.sql".formatted(each),
            column.group(1) + " varchar\\(\\d+\\)",
            column.group(1) + " " + column.group(2));
      }
    }

    List<String> firstKeys =
        counted.out().lines().filter(it -> it.matches(" +latchkey\\.(owner|store\\.).*")).toList();
    assertThat(firstKeys).hasSize(2);
    for (String line : firstKeys) {
      clinic.edit(
          "src/main/resources/application-postgres.properties", "\\z", "\n" + line.strip() + "\n");
    }
    type(page.next(), ofOperator);
    type(page.next(), ofOperator);
    clinic.edit(OWNER, "\"customers\"", "$0, plaintext = Plaintext.ACCEPT");
    clinic.compile();
    assertThat(clinic.run(ofApplication)).contains(OWNERS);

    type(page.next(), ofOperator);
    clinic.edit(OWNER, ", plaintext = Plaintext.ACCEPT", "");
    clinic
        .project()
        .file(
            "src/test/resources/config/application.properties",
            page.properties() + Page.of("reference/testing.md").properties());
    clinic.compile();

    assertThat(page.commands()).isEmpty();
    assertThat(
            database
                .sql(
                    "select home_address from pet_owners union all select telephone from pet_owners")
                .query(String.class)
                .list())
        .filteredOn(each -> each != null)
        .hasSize(3)
        .allMatch(each -> each.startsWith("lk:"));
    assertThat(clinic.run(ofApplication)).contains(OWNERS);
    assertThat(clinic.test()).contains("Passed: 3");
  }

  private void append(String properties) throws IOException {
    clinic.edit(PROPERTIES, "\\z", Matcher.quoteReplacement(properties + "\n"));
  }

  private Run type(String line, Map<String, String> variables) throws Exception {
    Run run = execute(line, variables);
    assertThat(run.code()).as("%s: %s", line, run.out()).isZero();
    return run;
  }

  private Run execute(String line, Map<String, String> variables) throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", line).directory(clinic.project().directory().toFile());
    shell.environment().putAll(variables);
    Run run = Terminal.execute(shell, "");
    System.out.println("$ " + line + "\n" + run.out());
    assertThat(run.out()).doesNotContain("Zk48qLp2");
    return run;
  }

  /** The commands of a page and its first properties, with the names of this application. */
  private record Page(Deque<String> commands, String properties) {

    static Page of(String name) throws IOException {
      String text =
          Files.readString(Path.of("../../docs", name))
              .replaceFirst("(?s)\n## From another library\n.*", "")
              .replace("./latchkeyw ", "latchkey ")
              .replaceAll("\\bshop\\b", "clinic")
              .replaceAll("\\bprod\\b", "postgres");
      return new Page(
          new ArrayDeque<>(
              text.replaceAll("(?ms)^```text$.*?^```$", "")
                  .lines()
                  .filter(line -> line.matches(" {4}(latchkey|vault) .*"))
                  .map(String::strip)
                  .toList()),
          text.replaceFirst("(?s).*?```properties\n(.*?)```.*", "$1"));
    }

    String next() {
      return commands.remove();
    }
  }
}
