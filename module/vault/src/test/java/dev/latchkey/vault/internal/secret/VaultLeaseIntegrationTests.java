package dev.latchkey.vault.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.rotating.internal.PinnedSecretSource;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.LeaseContract;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class VaultLeaseIntegrationTests extends LeaseContract {

  private final BaoServer server = BaoServer.shared();
  private final PostgresServer database = PostgresServer.shared();
  private final VaultConnection connection = VaultTestConnection.root(server);
  private final VaultSecretSource source = new VaultSecretSource(connection, PutCommand.PLAIN);
  private final String path = DatabaseSecrets.mount(server, database).role(standard(), maximum());

  @AfterEach
  void close() {
    connection.close();
  }

  @Test
  void renewsTheLeaseOfAPropertyOnceTheDatabaseWorksAgain() {
    String brief = DatabaseSecrets.mount(server, database).role(Duration.ofSeconds(16), maximum());
    SecretReference reference = SecretReference.ofPath(brief);
    renewWith(brief, "SELECT 1 / 0");
    try (Followers followers = new Followers(Clock.systemUTC());
        PinnedSecretSource pinned = new PinnedSecretSource(source, followers, Clock.systemUTC())) {
      SecretValue credentials = pinned.read(brief, null).orElseThrow();
      Optional<LatchkeyException> refusal =
          await().until(() -> pinned.refusal(reference), Optional::isPresent);
      assertThat(refusal.orElseThrow()).hasMessageContainingAll("status 400", "division by zero");

      renewWith(brief, "SELECT 1");

      await().until(() -> pinned.endings().isEmpty());
      assertThat(isValid(credentials)).isTrue();
    }
  }

  private void renewWith(String credentials, String statement) {
    server.post(
        credentials.replace("/creds/", "/roles/"), Map.of("renew_statements", List.of(statement)));
  }

  @Override
  protected SecretSource source() {
    return source;
  }

  @Override
  protected String path() {
    return path;
  }

  @Override
  protected boolean isValid(SecretValue credentials) {
    try {
      database.connect(credentials.get("username"), credentials.get("password")).close();
      return true;
    } catch (SQLException ex) {
      return false;
    }
  }
}
