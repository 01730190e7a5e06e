package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets that only some deployments of an application use. */
class MigrateProfilesIntegrationTests {

  private final BaoServer server = BaoServer.shared();

  private final String kv = server.mountKv(2);

  private final String name = server.newName("shop");

  private final String vault = "latchkey.vault.uri=" + server.uri() + "\n";

  private final Terminal operator = with(server.rootToken());

  @TempDir private Path directory;

  private TestProject project;

  @BeforeEach
  void createProject() {
    project = new TestProject(directory);
  }

  @Test
  void givesEachConditionAPathAndEachDeploymentAPolicy() throws Exception {
    configure(vault + "spring.profiles.group.live=db");
    project.resource("imported.yml", "imported.password: Zk48qLp2-7");
    project.resource(
        "application.yml",
        """
        spring.config.activate.on-profile: [dev, local]
        a.password: Zk48qLp2-1
        ---
        spring.config.activate.on_profile:
          - db
        a.password: Zk48qLp2-2
        ---
        spring.config.activate.on-profile: prod & eu
        a.password: Zk48qLp2-3
        ---
        spring.config.activate.on-profile: prod | eu
        b.password: Zk48qLp2-4
        ---
        spring.config.activate.on-cloud-platform: kubernetes
        a.password: Zk48qLp2-5
        ---
        spring.config.activate.on-profile: qa
        spring.config.import: imported.yml
        """);

    Run applied = run(operator, "migrate", "--apply");

    assertThat(applied.err()).isEmpty();
    assertThat(applied.out()).doesNotContain("by hand");
    List<String> advice = Terminal.advisedBy(applied);
    assertThat(advice)
        .map(each -> each.replaceAll(".* %s-| -$".formatted(name), ""))
        .containsExactlyInAnyOrder(
            "dev", "local", "db", "live", "prod-eu", "prod", "eu", "kubernetes", "qa");
    assertChecks(advice, "local", "/dev-or-local#a", "--profiles", "local");
    assertChecks(advice, "live", "/db#a", "--profiles", "live");
    assertChecks(advice, "prod-eu", "/prod-and-eu#a", "--profiles", "prod,eu");
    assertChecks(advice, "kubernetes", "/on-kubernetes#a", "--cloud-platform", "kubernetes");
    assertChecks(advice, "qa", "/imported#imported", "--profiles", "qa");
  }

  @Test
  void printsEqualPoliciesOnceAndEndsWithTheCommandsThatWriteThem() throws Exception {
    configure(vault + "spring.config.import=imported.yml");
    project.resource("imported.yml", "imported.password: Zk48qLp2-7");
    project.resource("application-dev.yml", "a.name: b");
    project.resource("application-qa.yml", "a.name: c");
    project.file(".env", "PASSWORD=Zk48qLp2-8");

    Run applied = run(operator, "migrate", "--apply");

    assertThat(applied.out())
        .contains(
            "Vault policy that the application needs by default, and with the profile dev, and with the profile qa:")
        .containsOnlyOnce("/imported\" {")
        .endsWith("vault policy write " + name + " -\n");
    assertThat(Terminal.advisedBy(applied)).hasSize(1);
    operator.type(Terminal.advisedBy(applied).get(0));
    assertThat(run(with(server.token(name)), "check", "--profiles", "qa").out())
        .contains("imported.password: exists", "No problems");
  }

  @Test
  void namesThePolicyAfterTheApplicationAndNotAfterItsLibrary() throws Exception {
    project
        .file("settings.gradle", "include 'core'")
        .file("build.gradle", "api project(':core')")
        .file("core/src/main/resources/application.properties", "spring.application.name=core")
        .resource("application.yml", "spring.application.name: " + name)
        .resource("application-prod.properties", vault + "a.password=Zk48qLp2-1");

    Run applied = run(operator, "migrate", "--apply", "--profiles", "prod");

    List<String> advice = Terminal.advisedBy(applied);
    assertThat(advice).singleElement().asString().endsWith(" " + name + "-prod -");
    assertChecks(advice, "prod", "/prod#a", "--profiles", "prod");
  }

  @Test
  void givesAGroupWithFurtherSecretsItsOwnPolicy() throws Exception {
    configure("spring.profiles.group.worker=prod\nspring.profiles.group.live=prod");
    project.resource(
        "application-prod.properties",
        vault + "a.password=Zk48qLp2-1\nlatchkey.owner=" + name + "-prod");
    project.resource("application-worker.properties", "b.password=Zk48qLp2-2");

    Run applied = run(operator, "migrate", "--apply", "--profiles", "prod");

    List<String> advice = Terminal.advisedBy(applied);
    assertThat(advice).hasSize(2);
    assertThat(applied.out()).contains(name + "-worker: attach this policy");
    assertChecks(advice, "worker", "/worker#b", "--profiles", "worker");
    assertChecks(advice, "prod", "/prod#a", "--profiles", "live");
  }

  @Test
  void namesAPathThatIsInNoPolicy() {
    configure(vault + "a.password=Zk48qLp2-1");
    project.file("config/application.properties", "a.password=Zk48qLp2-2");

    assertThat(run(operator, "migrate", "--apply").out())
        .contains("%s/%s: in none of the policies".formatted(kv, name));
  }

  @Test
  void leavesTheSecretsOfProfilesWithoutTheServerAndWarnsOfSharedOnes() throws Exception {
    configure("a.password=Zk48qLp2-overridden\nb.password=Zk48qLp2-shared");
    project.resource("application-prod.properties", vault + "a.password=Zk48qLp2-prod");
    project.resource("application-local.properties", "c.password=Zk48qLp2-local");
    project.resource("application-default.properties", "debug=true");
    project.resource(
        "application-qa.properties", "latchkey.vault.uri=${QA_VAULT}\nc.password=Zk48qLp2-qa");

    assertThat(Terminal.advisedBy(run(operator, "migrate")))
        .anyMatch(each -> each.contains("--profiles prod"));
    Run refused = run(operator, "migrate", "--apply");
    Run applied =
        operator.type(
            Terminal.advisedBy(refused).stream()
                .filter(each -> each.contains("--profiles prod"))
                .findFirst()
                .orElseThrow());

    assertThat(applied.out())
        .contains(
            "Warning: the default profile has no latchkey.vault.uri",
            "Warning: the profile local has no latchkey.vault.uri",
            "c.password: not moved, since the profile local has no latchkey.vault.uri",
            "c.password: not moved, since the profile qa has another store")
        .doesNotContain(name + "-local", "the profile default");
    assertThat(project.resource("application.properties"))
        .content()
        .contains("Zk48qLp2-overridden")
        .doesNotContain("Zk48qLp2-shared");
    assertThat(project.resource("application-local.properties")).content().contains("Zk48qLp2");
    assertThat(project.resource("application-qa.properties")).content().contains("Zk48qLp2");
    assertThat(run(operator, "check", "--profiles", "prod").out())
        .contains("/prod#a.password: exists", "#b.password: exists", "No problems");
  }

  @Test
  void advisesACopyOfOnlyTheSharedSecretsForProfilesWithoutTheServer(@TempDir Path keys)
      throws Exception {
    configure("b.password=Zk48qLp2-shared\nlatchkey.store.file.key=" + keys.resolve("store.key"));
    project.resource("application-prod.properties", vault + "a.password=Zk48qLp2-prod");

    List<String> copies =
        Terminal.advisedBy(run(operator, "migrate", "--apply", "--profiles", "prod")).stream()
            .filter(each -> each.contains("secret copy"))
            .toList();

    assertThat(copies).hasSize(1);
    assertThat(operator.type(copies.get(0)).out()).doesNotContain("a.password");
    assertThat(run(operator, "check").out())
        .contains("embedded store", "#b.password: exists", "No problems");
  }

  /** Writes a policy as advised, and checks a deployment that has only that one. */
  private void assertChecks(
      List<String> advice, String suffix, String reference, String option, String value)
      throws Exception {
    String policy = name + "-" + suffix;
    operator.type(
        advice.stream().filter(each -> each.endsWith(policy + " -")).findFirst().orElseThrow());
    assertThat(run(with(server.token(policy)), "check", option, value).out())
        .contains(reference + ".password: exists", "No problems");
  }

  private void configure(String more) {
    project.resource(
        "application.properties",
        "spring.application.name=%s\nlatchkey.store.vault.mount=%s\n%s".formatted(name, kv, more));
  }

  private static Terminal with(String token) {
    return new Terminal(Map.of("LATCHKEY_VAULT_TOKEN", token));
  }

  private Run run(Terminal terminal, String... arguments) {
    return terminal.latchkey(
        Stream.concat(Stream.of(arguments), Stream.of("--project", directory)).toArray());
  }
}
