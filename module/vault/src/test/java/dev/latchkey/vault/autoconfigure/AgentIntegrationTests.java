package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.process.ServerProcess;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultSettings;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An application behind Vault Agent and Vault Proxy, which log in for it. */
class AgentIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountKv(2);
  private final String transit = server.mountTransit();

  @ParameterizedTest
  @ValueSource(strings = {"agent", "proxy"})
  void usesTheLoginOfTheAgent(String command, @TempDir Path directory) throws Exception {
    server.post(mount + "/data/db", Map.of("data", Map.of("password", "one")));
    String token =
        server.token(
            server.policy(
                "path \"%s/*\" { capabilities = [\"create\", \"read\", \"update\"] }\n"
                        .formatted(mount)
                    + "path \"%s/*\" { capabilities = [\"create\", \"read\", \"update\"] }"
                        .formatted(transit)));
    int port = BaoServer.freePort();
    ServerProcess agent = start(command, port, token, directory);
    try {
      awaitLogin(port);

      try (ConfigurableApplicationContext context = run(port)) {
        Application application = context.getBean(Application.class);
        assertThat(context.getEnvironment().getProperty("app.password")).isEqualTo("one");
        assertThat(application.orders.encrypt(new byte[1], null)).isNotEmpty();

        server.post(mount + "/data/db", Map.of("data", Map.of("password", "two")));

        await().until(() -> application.db.get("password").equals("two"));
      }
      assertThat(server.exchange(token, "GET", "auth/token/lookup-self", null).statusCode())
          .as("the agent's token after the application has stopped")
          .isEqualTo(200);
    } finally {
      agent.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"agent", "proxy"})
  void replacesALeaseAlthoughTheAgentCachesIt(String command, @TempDir Path directory)
      throws Exception {
    PostgresServer database = PostgresServer.shared();
    DatabaseSecrets engine = DatabaseSecrets.mount(server, database);
    String role = engine.role(Duration.ofHours(1), Duration.ofHours(1));
    String token =
        server.token(
            server.policy(
                "path \"%s\" { capabilities = [\"read\"] }\n".formatted(role)
                    + "path \"sys/leases/*\" { capabilities = [\"update\"] }"));
    int port = BaoServer.freePort();
    ServerProcess agent = start(command, port, token, directory);
    try {
      awaitLogin(port);

      try (ConfigurableApplicationContext context =
          behind(port, Leasing.class)
              .run(
                  "--latchkey.secrets.db.reference=vault@" + role,
                  "--latchkey.secrets.db.overlap=100ms")) {
        RotatingSecret secret = context.getBean(Leasing.class).db;
        String first = secret.get("username");

        context.getBean(RotatingSecrets.class).rotate("db");

        await().until(() -> !database.hasUser(first));
        database.connect(secret.get("username"), secret.get("password")).close();
      }
      assertThat(engine.leases(role)).isEmpty();
    } finally {
      agent.close();
    }
  }

  @Test
  void reportsThatTheTokenOfTheProxyHasLimitedUses(@TempDir Path directory) throws Exception {
    String role =
        DatabaseSecrets.mount(server, PostgresServer.shared())
            .role(Duration.ofHours(1), Duration.ofHours(1));
    String policy = server.policy("path \"*\" { capabilities = [\"read\", \"update\"] }");
    String token =
        server
            .post("auth/token/create", Map.of("policies", List.of(policy), "num_uses", 100))
            .at("/auth/client_token")
            .asString();
    int port = BaoServer.freePort();
    ServerProcess agent = start("proxy", port, token, directory);
    try {
      awaitLogin(port);

      try (ConfigurableApplicationContext context =
          behind(port, Leasing.class).run("--latchkey.secrets.db.reference=vault@" + role)) {
        SecretSource vault = context.getBean(Backend.class).secrets();

        await().until(() -> vault.problem().orElse("").contains("limited number of uses"));
      }
    } finally {
      agent.close();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      approle | {"token_ttl": "1h"}                                    | 1
      approle | {"token_period": "1h", "token_explicit_max_ttl": "2h"} | 1
      approle | {"token_period": "1h"}                                 | 0
      token   | {"token_period": "1h"}                                 | 0
      """)
  @ExtendWith(OutputCaptureExtension.class)
  void warnsOnceIfLeasesWillExpireWithTheTokenOfTheProxy(
      String method, String settings, int warnings, @TempDir Path directory, CapturedOutput log)
      throws Exception {
    String role =
        DatabaseSecrets.mount(server, PostgresServer.shared())
            .role(Duration.ofHours(1), Duration.ofHours(1));
    int port = BaoServer.freePort();
    ServerProcess agent = start("proxy", port, tokenOfRole(method, settings), directory);
    try (VaultConnection vault =
        VaultConnection.withToken(
            VaultTestConnection.settings(URI.create("http://127.0.0.1:" + port)),
            () -> () -> VaultSettings.TOKEN_OF_AGENT,
            System::nanoTime)) {
      awaitLogin(port);
      vault.examineToken();
      assertThat(log).as("without a lease").doesNotContain("periodic");

      assertThat(vault.get(role).isSuccess()).isTrue();
      vault.examineToken();
      assertThat(vault.get("auth/token/lookup-self").isSuccess()).isTrue();

      assertThat(log.getAll().lines()).filteredOn(it -> it.contains("periodic")).hasSize(warnings);
      assertThat(vault.problem()).isEmpty();
    } finally {
      agent.close();
    }
  }

  private String tokenOfRole(String method, String settings) {
    String name = server.newName(method);
    String policy = server.policy("path \"*\" { capabilities = [\"read\"] }");
    ObjectNode role = JsonMapper.shared().readValue(settings, ObjectNode.class);
    if (method.equals("token")) {
      server.post("auth/token/roles/" + name, role.put("allowed_policies", policy));
      return server.post("auth/token/create/" + name, Map.of()).at("/auth/client_token").asString();
    }
    String path = "auth/%s/role/proxy".formatted(name);
    server.post("sys/auth/" + name, Map.of("type", method));
    server.post(path, role.put("token_policies", policy).put("role_id", name));
    String secret = server.post(path + "/secret-id", Map.of()).at("/data/secret_id").asString();
    return server
        .post("auth/%s/login".formatted(name), Map.of("role_id", name, "secret_id", secret))
        .at("/auth/client_token")
        .asString();
  }

  private ServerProcess start(String command, int port, String token, Path directory)
      throws IOException {
    Path tokenFile = Files.writeString(directory.resolve("token"), token);
    Path configuration =
        Files.writeString(
            directory.resolve("agent.hcl"),
            """
            vault {
              address = "%s"
            }
            auto_auth {
              method "token_file" {
                config = {
                  token_file_path = "%s"
                }
              }
            }
            listener "tcp" {
              address                = "127.0.0.1:%d"
              tls_disable            = true
              require_request_header = true
            }
            cache {}
            api_proxy {
              use_auto_auth_token = true
            }
            """
                .formatted(server.uri(), tokenFile, port));
    return ServerProcess.start(
        new ProcessBuilder(BaoServer.binary().toString(), command, "-config=" + configuration));
  }

  /** An agent listens before it has a token. */
  private static void awaitLogin(int port) {
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpRequest lookup =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:%d/v1/auth/token/lookup-self".formatted(port)))
            .header("X-Vault-Request", "true")
            .build();
    await()
        .atMost(30, TimeUnit.SECONDS)
        .ignoreException(ConnectException.class)
        .until(() -> client.send(lookup, BodyHandlers.discarding()).statusCode() == 200);
  }

  private static SpringApplicationBuilder behind(int port, Class<?> application) {
    return new SpringApplicationBuilder(application)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "latchkey.vault.uri=http://127.0.0.1:" + port,
            "latchkey.vault.authentication=none");
  }

  private ConfigurableApplicationContext run(int port) {
    return behind(port, Application.class)
        .run(
            "--latchkey.store.vault.mount=" + mount,
            "--latchkey.store.vault.transit-mount=" + transit,
            "--latchkey.refresh.interval=100ms",
            "--latchkey.keysets.orders.template=AES256_GCM",
            "--latchkey.secrets.db.reference=vault@" + mount + "/db",
            "--app.password=${vault@" + mount + "/db#password}");
  }

  @Configuration
  @EnableAutoConfiguration
  static class Leasing {

    @RotatingKey("db")
    RotatingSecret db;
  }

  @Configuration
  @EnableAutoConfiguration
  static class Application {

    @RotatingKey("orders")
    Aead orders;

    @RotatingKey("db")
    RotatingSecret db;
  }
}
