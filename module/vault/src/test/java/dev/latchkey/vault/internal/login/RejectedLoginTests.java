package dev.latchkey.vault.internal.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.store.StoreContext;
import dev.latchkey.vault.internal.client.FakeVault;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.vault.authentication.UsernamePasswordAuthentication;
import org.springframework.vault.authentication.UsernamePasswordAuthenticationOptions;

/** What follows a login that Vault rejects, for each kind of method. */
final class RejectedLoginTests {

  private static final String DENIED = "{\"errors\":[\"permission denied\"]}";
  private static final String TOKEN = "{\"auth\":{\"client_token\":\"t\",\"lease_duration\":0}}";

  private final FakeVault vault = new FakeVault().answers("x", 200, "{}");

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    vault.close();
  }

  private VaultConnection connect(String method, String fileProperty) throws IOException {
    vault.answers("auth/%s/login".formatted(method), 403, DENIED);
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("latchkey.vault.authentication", method)
            .withProperty("latchkey.vault.kubernetes.role", "shop")
            .withProperty("latchkey.vault.app-role.role-id", "shop")
            .withProperty("latchkey.vault." + fileProperty, write("first").toString());
    StoreContext context =
        new StoreContext(environment, Clock.systemUTC(), new DefaultBootstrapContext());
    return new VaultLogin(context, null).connect(VaultTestConnection.settings(vault.uri()));
  }

  private Path write(String credential) throws IOException {
    return Files.writeString(directory.resolve("credential"), credential);
  }

  private static LatchkeyException failure(VaultConnection connection) {
    return catchThrowableOfType(LatchkeyException.class, () -> connection.get("x"));
  }

  @ParameterizedTest
  @CsvSource({
    "kubernetes, kubernetes.service-account-token-file, Kubernetes' API server, false",
    "jwt, jwt.token-file, its issuer, false",
    "approle, app-role.secret-id-file, the secret ID, true"
  })
  void advisesOnTheMethodAndTriesAChangedFileImmediately(
      String method, String fileProperty, String advice, boolean isLocked) throws IOException {
    try (VaultConnection connection = connect(method, fileProperty)) {
      String action = failure(connection).action();
      assertThat(action).contains(advice, "latchkey.vault.authentication=" + method);
      assertThat(action).contains(fileProperty.replaceFirst("(.*)\\..*", "vault.$1.$1-path"));
      assertThat(action.contains("Vault locks")).isEqualTo(isLocked);
      vault.answers("auth/%s/login".formatted(method), 200, TOKEN);
      if (isLocked) {
        assertThat(failure(connection)).hasMessageContaining("rejected the login");
      }

      write("second");

      assertThat(connection.get("x").status()).isEqualTo(200);
    }
  }

  @Test
  void logsInWithinSecondsWhenKubernetesAnswersVaultAgain() throws IOException {
    try (VaultConnection connection =
        connect("kubernetes", "kubernetes.service-account-token-file")) {
      assertThat(failure(connection)).hasMessageContaining("rejected the login");

      vault.answers("auth/kubernetes/login", 200, TOKEN);

      await().ignoreExceptions().until(() -> connection.get("x").status() == 200);
    }
  }

  @Test
  void namesThePathOfTheApplicationsOwnLoginWithoutTheUsername() {
    vault.answers("auth/ldap/eu/login/canary", 403, DENIED);
    UsernamePasswordAuthenticationOptions options =
        UsernamePasswordAuthenticationOptions.builder()
            .path("ldap/eu")
            .username("canary")
            .password("canary")
            .build();
    try (VaultConnection connection =
        VaultConnection.to(
            VaultTestConnection.settings(vault.uri()),
            client -> new UsernamePasswordAuthentication(options, client))) {
      assertThat(failure(connection))
          .hasMessageContaining("rejected the login at auth/ldap/eu/login with status 403")
          .hasMessageNotContaining("canary");
    }
  }

  @Test
  void blamesNoMissingTokenWhenTheLoginItselfFails() {
    try (VaultConnection connection =
        VaultConnection.to(
            VaultTestConnection.settings(vault.uri()),
            client ->
                () -> {
                  throw new IllegalStateException("The key store is locked");
                })) {
      LatchkeyException failure = failure(connection);

      assertThat(failure).hasMessageEndingWith("failed: The key store is locked");
      assertThat(failure.action()).contains("LoginFactory").doesNotContain("MFA");
    }
  }
}
