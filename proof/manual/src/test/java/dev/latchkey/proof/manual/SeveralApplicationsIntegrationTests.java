package dev.latchkey.proof.manual;

import static dev.latchkey.proof.manual.TwoApplications.NAMES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.proof.manual.TwoApplications.Instance;
import dev.latchkey.proof.manual.TwoApplications.Tool;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows "Go to production" for two applications, with "Several applications, one database". */
@Timeout(600)
class SeveralApplicationsIntegrationTests {

  private static final String PROD = "--spring.profiles.active=prod";
  private static final String ALICE = "alice@example.org";

  private final Page guide = Page.of("start/production.md");
  private final Page page = Page.of("start/several-applications.md");
  private final Page joining = page.section("Add an application that has no keys");
  private final String reading =
      page.section("Add an application that has keys").first("properties");

  /** What init has printed for each application. */
  private final Map<String, String> printed = new HashMap<>();

  @TempDir private Path home;

  private TwoApplications build;
  private @Nullable BaoServer vault;

  @AfterEach
  void stop() throws Exception {
    try (BaoServer server = vault) {
      build.close();
    }
  }

  @Test
  void sharesAColumnWithGradleAndAMasterKey() throws Exception {
    sharesAColumn(Tool.GRADLE, false);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"MAVEN, false", "MAVEN, true", "GRADLE, true"})
  void sharesAColumn(Tool tool, boolean withVault) throws Exception {
    prepare(tool, withVault, /* joins= */ true);
    for (String each : NAMES) {
      assertThat(printed.get(each)).doesNotContain("Warning");
      assertThat(check(each)).contains("No problems");
    }

    deploy();
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"MAVEN, false", "GRADLE, true"})
  void letsAnApplicationWithKeysReadTheKeysets(Tool tool, boolean withVault) throws Exception {
    prepare(tool, withVault, /* joins= */ false);
    build.append(
        "backoffice", "application.properties", "latchkey.keysets.tokens.template=JWT_ES256\n");
    build.append(reading);
    build.remove("backoffice", ".reencrypt");
    grant("backoffice", "backoffice", "web");
    assertThat(check("web")).contains("No problems");

    deploy();
  }

  @Test
  @Tag("thorough")
  void replacesTheMasterKeyOfBoth() throws Exception {
    sharesAColumn(Tool.MAVEN, false);
    build.stop();
    build.machine.variables.put("LATCHKEY_MASTER_KEY_FILE", build.home + "/web-prod.key");
    for (String each : NAMES) {
      build.latchkey(each, "./latchkeyw secret rekey --profiles prod --key-file ~/new-prod.key", 0);
      grant(each, "new", "web");
    }
    for (String each : NAMES) {
      build
          .act("java -jar %s.jar %s --latchkey.action=rewrap".formatted(each, PROD))
          .exitingWith(0);
      grant(each, "new");
    }

    for (String each : NAMES) {
      assertThat(build.start(each, PROD).all()).containsExactly(ALICE, "of web", "of backoffice");
    }
  }

  @Test
  @Tag("thorough")
  void runsBothOnOneMachine() throws Exception {
    prepare(Tool.MAVEN, /* withVault= */ false, /* joins= */ true);
    build.credentials.clear();
    build.database.sql("drop table customer, flyway_schema_history").update();
    Page section = page.section("Run both on your machine");
    for (String each : NAMES) {
      Files.writeString(
          build.resource(each, "application-dev.properties"),
          section.first("properties") + "spring.datasource.password=" + ExistingProject.PASSWORD);
    }
    build.latchkey("web", section.first("sh"), 0);

    String dev = "--spring.profiles.active=dev";
    assertShare(build.start("web", dev), build.start("backoffice", dev));
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"GRADLE, false", "MAVEN, true"})
  void repairsAColumnThatBothHaveWritten(Tool tool, boolean withVault) throws Exception {
    prepare(tool, withVault, /* joins= */ false);
    assertThat(printed.get("backoffice")).startsWith("Warning").contains("latchkey.owner=web-prod");
    assertThat(check("backoffice")).contains("WARNING  ../web maps customer.email");
    writeWithBothKeysets();
    Page repair = page.section("If both have written the column");
    String entity =
        Page.of("start/workers.md").section("Hand a table over to another service").first("java");
    build.compile(entity);
    build.remove("web", ".reencrypt");
    build.append("web", "application.properties", repair.first("properties"));
    build.append(repair.blocks().get(1).text());
    grant("web", "web", "backoffice");
    build.start("web", PROD);
    build.stop();
    backUp("web");

    StringBuilder firstRound = new StringBuilder();
    for (String line : repair.first("sh").lines().toList()) {
      firstRound.append(build.act(line).exitingWith(4));
    }
    assertThat(firstRound).contains("4711");
    assertThat(build.database.sql("delete from customer where id = 4711").update()).isOne();
    for (String line : repair.first("sh").lines().toList()) {
      build.act(line).exitingWith(0);
    }

    build.compile(entity.replaceAll("formerly = .*", ""));
    Files.delete(build.resource("web", "application-repair.properties"));
    build.append("backoffice", "application.properties", repair.first("properties"));
    build.append(reading.replace("customers", "contacts"));
    for (String each : NAMES) {
      build.remove(each, ".create=");
    }
    grant("web", "web");
    grant("backoffice", "backoffice", "web");
    assertThat(check("backoffice")).contains("No problems");
    Instance web = build.start("web", PROD);
    assertThat(web.all()).containsExactly(ALICE, "bob", "eve");
    assertThat(web.find("eve")).containsExactly("eve");
    assertShare(web, build.start("backoffice", PROD));
  }

  private void writeWithBothKeysets() throws Exception {
    Instance web = build.start("web", PROD);
    Instance backoffice = build.start("backoffice", PROD);
    encryptRows();
    web.register(2, "bob");
    // backoffice would refuse to write once it has seen the rows of web
    build.database.sql("create table hidden as table customer; delete from customer").update();
    backoffice.register(3, "eve");
    backoffice.register(4711, "bob");
    build.database.sql("insert into customer table hidden; drop table hidden").update();
    assertThatThrownBy(web::all).hasStackTraceContaining("another application writes this column");
    build.stop();
    for (String each : NAMES) {
      backUp(each);
    }
  }

  /** Takes the guide's steps before "Check", each for both applications. */
  private void prepare(Tool tool, boolean withVault, boolean joins) throws Exception {
    build = new TwoApplications(home, tool);
    String answers = " --used-before no --no-server";
    if (withVault) {
      vault = BaoServer.start();
      vault.delete("sys/mounts/secret");
      build.machine.variables.put("VAULT_ADDR", vault.uri().toString());
      build.machine.variables.put("VAULT_TOKEN", vault.rootToken());
      answers = " --used-before no --vault " + vault.uri();
    }
    printed.put("web", build.latchkey("web", command("Set up") + answers, 0));
    if (joins) {
      build.append(joining.first("properties"));
    }
    printed.put("backoffice", build.latchkey("backoffice", command("Set up") + answers, 0));
    operate("web", "vault (secrets|auth) enable .*");
    for (String each : NAMES) {
      assertThat(build.latchkey(each, command("Move the secrets"), 0).lines())
          .filteredOn(line -> line.contains("policy write"))
          .hasSize(withVault ? 1 : 0)
          .allMatch(line -> line.contains("policy write " + each + "-prod"));
    }
    annotate();
    for (String each : NAMES) {
      grant(each, joins ? "web" : each);
    }
  }

  private void annotate() throws IOException {
    build.compile(PausedRollout.entity());
    build.machine.variables.put("SPRING_DATASOURCE_PASSWORD", ExistingProject.PASSWORD);
    String saving = PausedRollout.commands().lines().toList().getLast();
    String report = build.latchkey("web", saving.replace("src/", "../domain/src/"), 0);
    assertThat(report).contains("Saved to", "Warning: ../backoffice maps customer.email");
    for (String line : report.lines().map(String::strip).toList()) {
      if (line.startsWith("latchkey.")) {
        build.append("backoffice", "application.properties", line + "\n");
      }
    }
    build.machine.variables.remove("SPRING_DATASOURCE_PASSWORD");
  }

  /** Gives an application the master keys of some applications, or else its printed policies. */
  private void grant(String name, String... masterKeys) throws Exception {
    if (vault == null) {
      StringBuilder keys = new StringBuilder();
      for (String each : masterKeys) {
        keys.append(Files.readString(home.resolve(each + "-prod.key")));
      }
      build.credentials.put(
          name, "latchkey.master-key-file=" + Servers.write(home, name, keys.toString()));
      return;
    }
    String policy = build.latchkey(name, "./latchkeyw policy --profiles prod", 0);
    if (Files.exists(build.resource(name, "application-repair.properties"))) {
      policy += build.latchkey(name, "./latchkeyw policy --profiles prod,repair", 0);
    }
    Files.writeString(home.resolve("policy"), policy);
    String secretId = operate(name, "vault (policy )?write .*");
    build.credentials.put(
        name, "latchkey.vault.app-role.secret-id-file=" + Servers.write(home, name, secretId));
  }

  /** Runs some of the commands that init has printed, and returns the output of the last. */
  private String operate(String name, String pattern) throws Exception {
    String output = "";
    for (MatchResult each :
        Pattern.compile(pattern).matcher(printed.get(name)).results().toList()) {
      output = build.machine.type(each.group().replaceFirst(" -$", " ~/policy"), 0);
    }
    return output;
  }

  private String check(String name) {
    if (vault != null) {
      build.machine.variables.put(GuideReader.SECRET_ID, home.resolve(name).toString());
    }
    return build.latchkey(name, command("Check"), 0);
  }

  private void deploy() throws IOException {
    Instance web = build.start("web", PROD);
    Instance backoffice = build.start("backoffice", PROD);
    for (String each : NAMES) {
      assertThat(backUp(each)).contains("secret/%s/prod".formatted(each));
    }
    encryptRows();

    assertShare(web, backoffice);
    assertThat(build.database.sql("select email from customer").query(String.class).list())
        .hasSize(3)
        .allMatch(each -> each.startsWith("lk:"));
    build.act("java -jar web.jar %s --latchkey.action=status".formatted(PROD)).exitingWith(0);
  }

  private String backUp(String name) throws IOException {
    String backup = guide.section("Deploy").first("sh").strip();
    return build.act(backup.replace("shop.jar", name + ".jar")).exitingWith(0);
  }

  private void encryptRows() throws IOException {
    build.act(PausedRollout.reencrypt().replace("shop.jar", "web.jar")).exitingWith(0);
  }

  private static void assertShare(Instance web, Instance backoffice) {
    web.register(10, "of web");
    backoffice.register(11, "of backoffice");
    for (Instance each : List.of(web, backoffice)) {
      assertThat(each.find(ALICE)).containsExactly(ALICE);
      for (String email : List.of("of web", "of backoffice")) {
        assertThat(each.find(email)).containsExactly(email);
        assertThatThrownBy(() -> each.register(12, email)).hasStackTraceContaining("duplicate key");
      }
    }
  }

  /** Returns the last command of a section. */
  private String command(String section) {
    return GuideReader.withoutVariables(guide.section(section))
        .first("sh")
        .lines()
        .filter(each -> each.startsWith("./latchkeyw "))
        .reduce((first, last) -> last)
        .orElseThrow();
  }
}
