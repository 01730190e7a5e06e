package dev.latchkey.file.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.secret.SecretSource;
import dev.latchkey.test.VersionedSecretSourceContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSecretSourceTests extends VersionedSecretSourceContract {

  private final FileStore store;

  FileSecretSourceTests(@TempDir Path root) throws IOException {
    store = StoreFixture.in(root).open();
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void saysHowToWriteWhatIsMissing() {
    assertThat(source().howToWrite("secret/db", "password", true))
        .contains("Write it: `latchkey secret put secret/db password`.");
    assertThat(source().howToWrite("database/creds/orders", "password", true))
        .as("only an engine of Vault can")
        .isEmpty();
  }

  @Test
  void returnsWhenEachVersionWasWritten() {
    source().write(path, Map.of("password", "one"), 0);
    Instant first = source().read(path, null).orElseThrow().changedAt().orElseThrow();
    source().write(path, Map.of("password", "two"), 1);

    assertThat(source().read(path, "1").orElseThrow().changedAt()).contains(first);
    assertThat(source().read(path, null).orElseThrow().changedAt().orElseThrow())
        .isAfterOrEqualTo(first);
  }

  @Override
  protected SecretSource source() {
    return store.secrets();
  }
}
