package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Follows both ways to replace the secret ID of an AppRole whose tokens lease database users. */
class ReplacedLoginIntegrationTests {

  private static final String ROLE = "shop-prod";
  private static final String AS_PRINTED = "role=shop-prod mount=auth/approle label=incident-1";
  private static final String KEYSET = "secret/data/latchkey/shop-prod/orders";

  private final BaoServer vault = BaoServer.start();
  private Machine shell;
  private String users;
  private String policy;

  /** A token, and the database user that it has leased. */
  private record Session(String token, String user) {}

  @BeforeEach
  void setUp(@TempDir Path home) throws IOException {
    shell = new Machine(home);
    shell.variables.put("VAULT_ADDR", vault.uri().toString());
    shell.variables.put("VAULT_TOKEN", vault.rootToken());
    users =
        DatabaseSecrets.mount(vault, PostgresServer.shared())
            .role(Duration.ofHours(1), Duration.ofHours(1));
    policy =
        vault.policy(
            """
        path "%s" { capabilities = ["read"] }
        path "%s" { capabilities = ["read"] }
        """
                .formatted(KEYSET, users));
    vault.post(KEYSET, Map.of("data", Map.of("document", "keys")));
    Stream.of("approle", "approle-eu")
        .forEach(it -> vault.post("sys/auth/" + it, Map.of("type", "approle")));
  }

  @AfterEach
  void stop() {
    vault.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {AS_PRINTED, "role=Shop-Prod mount=auth/approle/ label='INC-2041, \"Night\"'"})
  void revokesOnlyTheOldTokensOfThisMountAndRole(String variables) throws Exception {
    Software jq = Software.onPathOrFromApt("jq", "jq");
    shell.variables.merge("PATH", ":" + jq.program("jq").getParent(), String::concat);
    shell.variables.put("LD_LIBRARY_PATH", jq.libraries());
    List<String> blocks = blocks("operate/compromise.md", "1. Replace the application's login");
    assertThat(blocks.get(0)).startsWith(AS_PRINTED);
    List<String> oldIds = List.of(issue("approle", ROLE, ""), issue("approle", ROLE, "label=1"));
    List<Session> old = oldIds.stream().map(it -> logIn("approle", ROLE, it)).toList();
    Session ofOtherRole = logIn("approle", "shop", issue("approle", "shop", ""));
    Session ofOtherMount = logIn("approle-eu", ROLE, issue("approle-eu", ROLE, ""));

    String newId = shell.type(blocks.get(0).replace(AS_PRINTED, variables), 0).strip();
    Session restarted = logIn("approle", ROLE, newId);
    shell.type("(%s) || true".formatted(blocks.get(1)), 0);
    for (String mistake : List.of("label=other", "role=shop", "role=shpo", "mount=auth/none")) {
      assertThat(shell.type(String.join("\n", variables, mistake, blocks.get(1)), 1))
          .contains("Nothing was changed");
    }
    assertThat(old).as("after the block has run with wrong names").allSatisfy(this::assertWorks);
    assertThat(shell.type(variables + "\n" + blocks.get(1), 0)).contains("Revoked token");

    assertThat(shell.type(variables + "\n" + blocks.get(1), 0)).isEmpty();
    assertThat(List.of(restarted, ofOtherRole, ofOtherMount, logIn("approle", ROLE, newId)))
        .allSatisfy(this::assertWorks);
    assertThat(old).map(this::readKeyset).containsOnly(403);
    await()
        .until(() -> old.stream().map(Session::user).noneMatch(PostgresServer.shared()::hasUser));
    oldIds.forEach(it -> assertRejected(ROLE, it));
  }

  @Test
  @Tag("thorough")
  void keepsTokensAndLeasesInARoutineReplacement() throws Exception {
    List<String> blocks = blocks("stores/vault.md", "Replace a secret ID");
    String oldId = issue("approle", "shop", "");
    Session running = logIn("approle", "shop", oldId);

    List<String> printed =
        shell.type(blocks.get(0), 0).lines().filter(it -> it.length() == oldId.length()).toList();
    shell.type(blocks.get(1).replace("ACCESSOR", printed.get(0)), 0);

    assertWorks(running);
    assertWorks(logIn("approle", "shop", printed.get(1)));
    assertRejected("shop", oldId);
  }

  private static List<String> blocks(String page, String heading) {
    List<Page.Block> blocks = Page.of(page).section(heading).blocks();
    assertThat(blocks).hasSize(2);
    return blocks.stream().map(Page.Block::text).toList();
  }

  private String issue(String mount, String role, String metadata) {
    String path = "auth/%s/role/%s".formatted(mount, role);
    vault.post(path, Map.of("role_id", role, "token_policies", policy));
    return vault
        .post(path + "/secret-id", Map.of("metadata", metadata))
        .at("/data/secret_id")
        .asString();
  }

  private Session logIn(String mount, String role, String secretId) {
    String token =
        vault
            .post("auth/%s/login".formatted(mount), Map.of("role_id", role, "secret_id", secretId))
            .at("/auth/client_token")
            .asString();
    String lease = vault.exchange(token, "GET", users, null).body();
    return new Session(
        token, JsonMapper.shared().readTree(lease).at("/data/username").stringValue());
  }

  private int readKeyset(Session session) {
    return vault.exchange(session.token(), "GET", KEYSET, null).statusCode();
  }

  private void assertWorks(Session session) {
    assertThat(readKeyset(session)).isEqualTo(200);
    assertThat(PostgresServer.shared().hasUser(session.user())).isTrue();
  }

  private void assertRejected(String role, String secretId) {
    assertThatThrownBy(() -> logIn("approle", role, secretId)).hasMessageContaining("invalid");
  }
}
