package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.store.Backend;
import dev.latchkey.store.internal.ChecksPolicy;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Tokens with a limited number of uses, whose leases Vault revokes after the last one. */
@ExtendWith(OutputCaptureExtension.class)
final class UseLimitIntegrationTests {

  private static final String FINDING = "The Vault token has a limited number of uses";

  private final BaoServer server = BaoServer.shared();
  private final DatabaseSecrets engine = DatabaseSecrets.mount(server, PostgresServer.shared());
  private final String leased = engine.role(Duration.ofHours(1), Duration.ofHours(1));
  private final String rotating = "latchkey.secrets.db.reference=vault@" + leased;
  private final String lookedUp = "app.user=${vault@%s#username}".formatted(leased);
  private final String policy =
      server.policy("path \"*\" { capabilities = [\"read\", \"update\"] }");

  @Test
  void reportsTheLimitOfALoginOnceAndItsCureWorks(CapturedOutput log) {
    String mount = enable("approle");
    List<String> login = appRole(mount, 50);

    try (ConfigurableApplicationContext context = run(login, rotating, lookedUp)) {
      assertThat(attention(context))
          .singleElement()
          .asString()
          .contains(FINDING + " (50)", "vault write auth/approle/role/NAME token_num_uses=0");
      await().untilAsserted(() -> assertThat(log).containsOnlyOnce(FINDING));
    }

    server.post("auth/%s/role/shop".formatted(mount), Map.of("token_num_uses", 0));
    try (ConfigurableApplicationContext context = run(login, rotating, lookedUp)) {
      assertThat(attention(context)).isEmpty();
    }
  }

  @Test
  void reportsTheLimitOfAUser() {
    String mount = enable("userpass");
    server.post(
        "auth/%s/users/shop".formatted(mount),
        Map.of("password", "test", "token_policies", policy, "token_num_uses", 50));
    List<String> login =
        List.of(
            "latchkey.vault.authentication=userpass",
            "latchkey.vault.userpass.userpass-path=" + mount,
            "latchkey.vault.userpass.username=shop",
            "latchkey.vault.userpass.password=test");

    try (ConfigurableApplicationContext context = run(login, unleased(), lookedUp)) {
      assertThat(attention(context)).singleElement().asString().contains(FINDING + " (50)");
    }
  }

  @Test
  void isQuietWithoutLeases() {
    try (ConfigurableApplicationContext context = run(appRole(enable("approle"), 50), unleased())) {
      assertThat(attention(context)).isEmpty();
    }
  }

  @Test
  void reportsTheLimitOfATokenFromAFile(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), limitedToken());

    try (ConfigurableApplicationContext context =
        run(List.of("latchkey.vault.token-file=" + file), rotating)) {
      await()
          .untilAsserted(
              () -> assertThat(attention(context)).singleElement().asString().contains(FINDING));
    }
  }

  /** The action {@code status} exits before the lookup in the background. */
  @Test
  void knowsTheLimitOfAProvidedTokenOnceThePolicyWasChecked() {
    try (ConfigurableApplicationContext context =
        run(List.of("latchkey.vault.token=" + limitedToken()), rotating)) {
      context.getBean(Backend.class).connections().all().stream()
          .filter(ChecksPolicy.class::isInstance)
          .forEach(each -> ((ChecksPolicy) each).policyGaps());

      assertThat(attention(context)).singleElement().asString().contains(FINDING);
    }
  }

  private String unleased() {
    return "latchkey.secrets.db.reference=vault@" + engine.staticRole(Duration.ofHours(1));
  }

  private String limitedToken() {
    return server
        .post("auth/token/create", Map.of("policies", List.of(policy), "num_uses", 50))
        .at("/auth/client_token")
        .asString();
  }

  private String enable(String type) {
    String mount = server.newName(type);
    server.post("sys/auth/" + mount, Map.of("type", type));
    return mount;
  }

  private List<String> appRole(String mount, int uses) {
    String role = "auth/%s/role/shop".formatted(mount);
    server.post(role, Map.of("token_policies", policy, "token_num_uses", uses));
    return List.of(
        "latchkey.vault.authentication=approle",
        "latchkey.vault.app-role.app-role-path=" + mount,
        "latchkey.vault.app-role.role-id="
            + server.get(role + "/role-id").at("/data/role_id").asString(),
        "latchkey.vault.app-role.secret-id="
            + server.post(role + "/secret-id", Map.of()).at("/data/secret_id").asString());
  }

  private static List<String> attention(ConfigurableApplicationContext context) {
    return context.getBean(RotationEndpoint.class).rotation().attention();
  }

  private ConfigurableApplicationContext run(List<String> login, String... properties) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "management.endpoints.web.exposure.include=rotation",
            "latchkey.vault.uri=" + server.uri())
        .properties(Stream.concat(login.stream(), Stream.of(properties)).toArray(String[]::new))
        .run();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {

    /** A rotating secret is read only when it is injected. */
    @RotatingKey("db")
    RotatingSecret db;
  }
}
