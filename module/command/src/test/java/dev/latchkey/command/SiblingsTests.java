package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.encryptcolumn.internal.SiblingColumns;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.Project;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The applications web and admin use the entity of the module domain, and mailer only tests with
 * it.
 */
@Tag("slow")
class SiblingsTests {

  private static final String PROD = "application-prod.properties";
  private static final String KEYSETS =
      "latchkey.keysets.customers.template=AES256_GCM;latchkey.keysets.index.template=HMAC_SHA256_PRF;";
  private static final String VAULT = "latchkey.vault.uri=https://127.0.0.1:8200";

  @TempDir private Path home;

  private TestProject web;
  private TestProject admin;
  private TestProject mailer;

  @BeforeEach
  void createBuild() throws IOException {
    TestProject root =
        new TestProject(home.resolve("club"))
            .file("settings.gradle", "include 'domain', 'web', 'admin', 'mailer'")
            .file("domain/build.gradle", "")
            .file("domain/src/main/resources/application-db.properties", "");
    try (InputStream entity = Club.class.getResourceAsStream("Club$Member.class")) {
      root.file(
          "domain/build/classes/java/main/Member.class",
          new String(entity.readAllBytes(), StandardCharsets.ISO_8859_1));
    }
    web = application("web", "implementation");
    admin = application("admin", "implementation");
    mailer = application("mailer", "testImplementation");
  }

  @ParameterizedTest
  @CsvSource({
    "latchkey.owner=admin-prod, another owner",
    "latchkey.keysets.index.owner=other, another owner",
    "latchkey.vault.uri=https://u:c4nary@127.0.0.1, another latchkey.vault.uri",
    "latchkey.vault.namespace=admin, another latchkey.vault.namespace",
    "latchkey.store.vault.path=admin, another latchkey.store.vault.path",
    "latchkey.store.type=jdbc, another latchkey.store.type",
    "latchkey.kms.type=aws, another latchkey.kms.type",
    "latchkey.keysets.index.template=, only one declares latchkey.keysets.index",
    "spring.profiles.active=invalid-here, not compared"
  })
  void namesTheDifference(String lines, String reason) {
    assertThat(warningsWith(lines))
        .singleElement()
        .asString()
        .contains("../admin", reason)
        .doesNotContain("c4nary");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        VAULT
            + "/;latchkey.store.type=VAULT;latchkey.kms.type=transit;latchkey.store.vault.mount=secret",
        "latchkey.owner=;spring.application.name=web-prod",
        "latchkey.owner=admin;latchkey.keysets.customers.owner=web-prod;latchkey.keysets.index.owner=web-prod"
      })
  void saysNothingOfTheSameKeys(String lines) {
    assertThat(warningsWith(lines)).isEmpty();
  }

  @Test
  void checkNamesEveryApplicationWithTheEntityAndStillSucceeds() {
    application("mailer", "runtimeOnly");
    init(web, "--no-server");

    assertThat(ok(web, "check"))
        .contains(
            "WARNING  ../admin maps club_member.email", "WARNING  ../mailer maps", "Warnings: 2");
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void takesALibraryWithAMainClassForAnApplicationOnlyIfItCanStart(boolean starts, int warnings) {
    new TestProject(home.resolve("club/domain"))
        .file("build.gradle", "bootJar.enabled = " + starts)
        .file("src/main/java/Domain.java", "@SpringBootApplication\nclass Domain {}");

    assertThat(warningsWith("")).hasSize(warnings).allMatch(it -> it.startsWith("../domain maps"));
  }

  @Test
  void initNamesASiblingFirstAndSharesNothingUnasked() throws IOException {
    assertThat(init(web, "--no-server")).doesNotContain("Warning");

    assertThat(init(admin, "--no-server"))
        .startsWith("Warning: this build has already set up ../web (latchkey.owner=web-prod).");

    assertThat(home.resolve("admin-prod.key")).exists();
    assertThat(init(admin, "--no-server")).doesNotContain("Warning");
    admin.resource(PROD, Files.readString(admin.resource(PROD)).replace("admin-prod", "web-prod"));
    assertThat(ok(admin, "check")).contains("another master key");
  }

  @Test
  void initJoinsWithoutAPrivateKeyAndCopiesNoSecret() throws IOException {
    web.resource(PROD, "latchkey.store.jdbc.table=club_keys\nmail.password=Tq7vKp2mXw9zLr4d\n");
    init(web, "--no-server");
    ok(web, "migrate --apply");
    Files.delete(home.resolve("web-prod.key"));
    Files.delete(home.resolve("web-prod-offline.json"));

    init(admin.resource(PROD, "latchkey.owner=web-prod\n"), "--no-server");

    assertThat(home.toFile().list()).containsExactly("club");
    assertThat(Files.readAllLines(web.resource("prod.sealed")))
        .hasSizeGreaterThan(1)
        .startsWith(Files.readString(admin.resource("prod.sealed")).strip());
    assertThat(admin.resource("prod-backup-key.json"))
        .hasSameBinaryContentAs(web.resource("prod-backup-key.json"));
    assertThat(ok(admin, "check")).contains("No problems");
  }

  @ParameterizedTest
  @ValueSource(strings = {"approle"})
  void initNeverReplacesThePolicyOrTheRoleOfTheOwner(String login) {
    String options = "--vault https://127.0.0.1:8200 --login " + login;
    init(web.resource(PROD, "latchkey.store.vault.mount=keys\n"), options);
    admin.resource(PROD, "latchkey.owner=web-prod\n");

    for (int run = 0; run < 2; run++) {
      assertThat(init(admin, options))
          .contains("policy write admin-prod", "role/admin-prod", "-path=keys")
          .doesNotContainPattern("(?<!vault:keys/latchkey/)web-prod");
    }
    assertThat(init(web, options)).contains("Nothing to change", "policy write web-prod");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"kubernetes"})
  void initNeverReplacesThePolicyOrTheRoleOfTheOwnerInFurtherCases(String login) {
    initNeverReplacesThePolicyOrTheRoleOfTheOwner(login);
  }

  @ParameterizedTest
  @CsvSource({"'', admin-prod", "latchkey.owner=web-prod, web-prod"})
  void initSharesNoOwnerAndNoPolicyBecauseOfAnEqualName(String line, String owner) {
    String options = "--vault https://127.0.0.1:8200";
    init(web, options);
    admin
        .resource("application.properties", "spring.application.name=web\n")
        .resource(PROD, line + "\n");

    for (int run = 0; run < 2; run++) {
      assertThat(init(admin, options)).contains("policy write admin-prod", "role/admin-prod");
    }
    assertThat(admin.resource(PROD)).content().contains("latchkey.owner=" + owner);
  }

  @Test
  void initKeepsThePoliciesOfJoinedApplicationsApartIfALibrarySetsTheirName() {
    new TestProject(home.resolve("club/domain"))
        .resource("config/application.properties", "spring.application.name=core");
    String options = "--vault https://127.0.0.1:8200";
    String login = "latchkey.vault.authentication=token\n";
    init(web.resource(PROD, login), options);
    admin.resource(PROD, login + "latchkey.owner=web-prod\n");

    for (int run = 0; run < 2; run++) {
      assertThat(init(admin, options)).contains("policy write admin-prod");
    }
    assertThat(init(web, options)).contains("policy write web-prod");
  }

  @Test
  void initKeepsThePolicyOfApplicationsThatShareALogin() {
    String lines = VAULT + "\nlatchkey.owner=shop-prod\nlatchkey.vault.authentication=token\n";
    admin.resource(PROD, lines);

    assertThat(init(web.resource(PROD, lines), "--secrets-only"))
        .contains("policy write shop-prod");
  }

  @Test
  void initCopiesThePlaceholdersThatADeploymentFills() {
    String mount = "latchkey.store.vault.mount=${KEYS_MOUNT:secret}\n";
    String backup = "latchkey.backup.public-key=file:/keys/backup.json\n";
    web.resource(PROD, mount + backup + "latchkey.store.vault.path=${spring.application.name}\n");
    init(web, "--vault https://127.0.0.1:8200");

    init(admin.resource(PROD, "latchkey.owner=web-prod\n"), "--vault https://127.0.0.1:8200");

    assertThat(admin.resource(PROD)).content().contains(mount, backup, "vault.path=web");
  }

  @Test
  void namesAnApplicationWhoseEntitiesAreNotCompiled() {
    mailer.file("src/main/java/Mailer.java", "class Mailer {}");
    assertThat(warningsWith("")).isEmpty();

    mailer.file("src/main/java/Member.java", "import dev.latchkey.fields.annotation.*;");
    assertThat(warningsWith("")).singleElement().asString().contains("../mailer", "Compile");
  }

  @Test
  void keygenTakesAnExistingKeyOnlyFromASiblingWithTheSameOwner() throws IOException {
    init(web, "--no-server");
    String[] keygen = {
      "secret", "keygen", "--profiles=prod", "--key-file=" + home.resolve("web-prod.key")
    };
    String sealed = "latchkey.sealed-file=classpath:prod.sealed\n";

    assertThat(mailer.resource(PROD, sealed).run(keygen).code()).isOne();
    assertThat(admin.resource(PROD, sealed + "latchkey.owner=web-prod").run(keygen).code())
        .isZero();

    assertThat(mailer.resource("prod.sealed")).doesNotExist();
    assertThat(admin.resource("prod.sealed")).hasSameBinaryContentAs(web.resource("prod.sealed"));
  }

  private List<String> warningsWith(String lines) {
    String shared = KEYSETS + VAULT + ";latchkey.owner=web-prod;";
    web.resource(PROD, shared.replace(';', '\n'));
    admin.resource(PROD, (shared + lines).replace(';', '\n'));
    StringWriter out = new StringWriter();
    int code =
        new Invocation(Launcher.of("latchkey"), Map.of())
            .run(
                Warnings.class,
                new PrintWriter(out),
                new PrintWriter(out),
                new String[] {"--profiles=prod", "--project=" + web.directory()});
    assertThat(code).as("%s", out).isZero();
    return out.toString().lines().toList();
  }

  private TestProject application(String name, String scope) {
    return new TestProject(home.resolve("club/" + name))
        .file("build.gradle", "dependencies {\n  %s project(':domain')\n}".formatted(scope))
        .resource("application.properties", "spring.application.name=" + name + "\n");
  }

  private String init(TestProject project, String options) {
    return ok(project, "init --used-before no --apply " + options, "--key-directory=" + home);
  }

  private static String ok(TestProject project, String line, String... more) {
    Run run =
        project.run(
            Stream.concat(Stream.of((line + " --profiles prod").split(" ", -1)), Stream.of(more))
                .toArray(String[]::new));
    assertThat(run.code()).as("%s", run).isZero();
    return run.out();
  }

  /** The part of {@code check} that needs no server. */
  @CommandLine.Command(name = "warnings")
  public static class Warnings implements Runnable {

    @CommandLine.Mixin private final Console console = new Console();
    @CommandLine.Mixin private final Project project = new Project();

    @Override
    public void run() {
      SiblingColumns.warnings(project).forEach(each -> console.line("%s", each));
    }
  }
}
