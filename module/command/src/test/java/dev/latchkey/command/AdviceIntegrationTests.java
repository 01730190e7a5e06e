package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types every command that the command advises, and checks again. */
class AdviceIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final String kv = server.mountKv(2);
  private final String name = server.newName("shop");

  @TempDir private Path directory;

  private TestProject project;

  @BeforeEach
  void writeConfiguration() {
    project = new TestProject(directory.resolve("the owner's shop"));
    configure("");
  }

  @Test
  void migrationOfSecretsInProfilesEndsWithPoliciesThatWork() throws Exception {
    project.resource("application-prod.properties", "spring.datasource.password=Zk48qLp2-one");
    project.resource("application-test.properties", "spring.datasource.password=Zk48qLp2-two");
    project.file("compose.yaml", "services.db.environment.DB_PASSWORD: Zk48qLp2-one");
    Terminal operator = with(server.rootToken());

    Run shown = operator.latchkey("migrate", "--project", project.directory());
    Run applied = operator.type(Terminal.advisedBy(shown).get(0));

    assertThat(applied.out())
        .startsWith("Store: Vault at " + server.uri())
        .contains(
            "Vault policy that the application needs with the profile prod",
            kv + "/data/" + name + "/prod",
            "compose.yaml");
    assertThat(Terminal.advisedBy(applied)).hasSize(2);
    for (String each : Terminal.advisedBy(applied)) {
      operator.type(each);
    }
    Terminal application = with(server.token(name + "-prod"));
    assertThat(check(application, "prod").out()).contains("password: exists", "No problems");
    assertThat(check(application, "test").out()).contains("permission denied");
  }

  @Test
  void checkPassesAfterItsAdviceWasFollowed() throws Exception {
    configure(
        "latchkey.keysets.owners.template=AES256_GCM\nlatchkey.store.vault.transit-mount="
            + server.mountTransit());
    project.resource(
        "application-prod.properties",
        """
        latchkey.owner=%2$s
        latchkey.store.create-keys-at=vault:%1$s/latchkey/%2$s
        spring.datasource.password=${vault@%1$s/db#password}
        mail.password=${vault@%1$s/mail#password}
        mail.key=${vault@%1$s/db#key}
        """
            .formatted(kv, name));
    server.post(kv + "/data/db", Map.of("data", Map.of("password", "Zk48qLp2")));
    String policy = server.policy("path \"%s/data/*\" { capabilities = [\"read\"] }".formatted(kv));
    Terminal application = with(server.token(policy));

    List<String> advice = Terminal.advisedBy(check(application, "prod"));

    assertThat(advice).hasSize(4).first().asString().contains("policy --profiles prod --project");
    assertThat(advice).last().asString().contains("put --missing --profiles prod --project");
    application.type(advice.get(0).replace(" NAME ", " " + policy + " "));
    InputStream input = System.in;
    try {
      for (String each : advice.subList(1, 3)) {
        System.setIn(new ByteArrayInputStream("Zk48qLp2".getBytes(UTF_8)));
        with(server.rootToken()).type(each); // only an operator may write a secret
      }
    } finally {
      System.setIn(input);
    }
    assertThat(check(application, "prod").out()).contains("db#password: exists", "No problems");
  }

  @Test
  void checkOfTheEmbeddedStorePassesAfterItsAdviceWasFollowed() throws Exception {
    configure("latchkey.store.file.key=" + directory.resolve("key"));
    project.resource(
        "application-dev.properties",
        "latchkey.store.type=file\nlatchkey.store.file.directory=dev\ndb=${vault@secret/db#key}");
    Terminal developer = new Terminal(Map.of());
    InputStream input = System.in;
    try {
      System.setIn(new ByteArrayInputStream("other".getBytes(UTF_8)));
      project.run("secret", "put", "secret/other", "key", "--profiles", "dev");
      Run missing = project.run("secret", "get", "secret/db", "--profiles", "dev");
      assertThat(developer.type(Terminal.advisedBy(missing).get(0)).out()).contains("secret/other");

      System.setIn(new ByteArrayInputStream("Zk48qLp2".getBytes(UTF_8)));
      developer.type(Terminal.advisedBy(check(developer, "dev")).get(0));
    } finally {
      System.setIn(input);
    }

    assertThat(check(developer, "dev").out()).contains("No problems");
  }

  @Test
  void adviceForAnotherDatabaseKeepsTheOptions() throws Exception {
    project.resource("application-prod.properties", "spring.datasource.url=jdbc:mysql://db/orders");

    Run refused = project.run("database", "postgres", "--profiles", "prod", "--part", "properties");

    assertThat(new Terminal(Map.of()).type(Terminal.advisedBy(refused).get(0)).out())
        .startsWith("# Instead of")
        .contains("jdbc:mysql://db/orders");
  }

  private void configure(String more) {
    project.resource(
        "application.properties",
        "spring.application.name=%1$s\nlatchkey.owner=%1$s\nlatchkey.store.vault.mount=%2$s\n%3$s"
            .formatted(name, kv, more));
  }

  private Terminal with(String token) {
    return new Terminal(
        Map.of("LATCHKEY_VAULT_URI", server.uri().toString(), "LATCHKEY_VAULT_TOKEN", token));
  }

  private Run check(Terminal terminal, String profile) {
    return terminal.latchkey("check", "--profiles", profile, "--project", project.directory());
  }
}
