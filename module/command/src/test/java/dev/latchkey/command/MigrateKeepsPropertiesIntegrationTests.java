package dev.latchkey.command;

import static dev.latchkey.command.GeneratedApplication.PROFILES;
import static dev.latchkey.command.GeneratedApplication.PROPERTIES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.UserPaths;
import dev.latchkey.test.BaoServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what an application's own loader reads before and after {@code migrate --apply}. */
class MigrateKeepsPropertiesIntegrationTests {

  private static final int SEEDS = Integer.getInteger("migrate.seeds", 24);

  private static final String IMPORTED = "since the application imports";

  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountKv(2);
  private final Terminal terminal = new Terminal(Map.of());

  @TempDir private Path home;

  @Test
  void keepsEachPropertyOfGeneratedApplications() {
    List<Run> runs = new ArrayList<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      GeneratedApplication application = new GeneratedApplication(seed, home, server, mount);
      application.write();
      Map<String, Optional<Map<String, String>>> before = new HashMap<>();
      PROFILES.forEach(it -> before.put(it, read(application.project, it)));
      assertThat(before.values()).as("seed %s starts", seed).allMatch(Optional::isPresent);

      Run run = migrate(application.project);

      runs.add(run);
      for (String profile : PROFILES) {
        if (application.usesVault(profile) || !run.out().contains("Warning: the profile dev ")) {
          assertThat(read(application.project, profile))
              .as("seed %s, profile %s, after %s", seed, profile, run)
              .isEqualTo(before.get(profile));
        }
      }
    }
    assertThat(runs).filteredOn(it -> it.out().contains("Wrote ")).hasSizeGreaterThan(SEEDS / 3);
    assertThat(runs).anyMatch(it -> it.out().contains(IMPORTED)).anyMatch(it -> it.code() == 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop        | payments        | latchkey:KV/shop
          shop        | payments.apiKey | latchkey:KV/shop
          application | payments.api-key | latchkey:KV/application,latchkey:KV/${spring.application.name}?if-exists
          unused      | other           | configtree:TREE/,latchkey:KV/shop?if-exists
          """)
  void keepsTheKeyOfProductionAndAdvisesAPathThatWorks(String path, String field, String imports)
      throws Exception {
    Object value = field.equals("payments") ? Map.of("api-key", "Zk48qLp2-prod") : "Zk48qLp2-prod";
    server.post(mount + "/data/" + path, Map.of("data", Map.of(field, value)));
    TestProject shop = shop("spring.config.import=" + imports);
    shop.file("../tree/payments.api-key", "Zk48qLp2-prod");
    Map<String, String> ofProduction = Map.of("payments.api-key", "Zk48qLp2-prod");

    Run run = migrate(shop);

    assertThat(run.out()).contains(IMPORTED).doesNotContain("Wrote");
    assertThat(read(shop, "prod")).contains(ofProduction);

    terminal.type(Terminal.advisedBy(run).get(0));

    assertThat(shop.resource("application.properties")).content().doesNotContain("laptop");
    assertThat(read(shop, "prod")).contains(ofProduction);
  }

  @ParameterizedTest
  @CsvSource({"api-key, has another value", "url, already refers to"})
  void changesNoFieldThatAProfileRefersTo(String nested, String refusal) {
    server.post(mount + "/data/shop", Map.of("data", Map.of("payments", Map.of(nested, "prod"))));
    TestProject shop = shop("");
    shop.resource(
        "application-prod.properties",
        "payments.api-key=${vault@%s/shop#payments.api-key:prod}".formatted(mount));

    assertThat(migrate(shop).err()).contains(refusal, "Nothing was changed");
    assertThat(read(shop, "prod")).contains(Map.of("payments.api-key", "prod"));
  }

  private TestProject shop(String line) {
    return new TestProject(home.resolve("shop"))
        .resource(
            "application.properties",
            """
            spring.application.name=shop
            latchkey.vault.uri=%s
            latchkey.vault.token=%s
            latchkey.store.vault.mount=%s
            payments.api-key=Zk48qLp2-laptop
            %s
            """
                .formatted(
                    server.uri(),
                    server.rootToken(),
                    mount,
                    line.replace("KV", mount)
                        .replace("TREE", UserPaths.asProperty(home.resolve("tree")))));
  }

  private Run migrate(TestProject project) {
    return terminal.latchkey(
        "migrate", "--apply", "--profiles", "prod", "--project", project.directory());
  }

  private static Optional<Map<String, String>> read(TestProject project, String profile) {
    return StartedApplication.read(project, profile, PROPERTIES);
  }
}
