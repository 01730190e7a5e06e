package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HybridConfig;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.store.Backend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Map;

/** A backup file, its decrypted contents, which anyone can forge, and the file of its key. */
final class BackupTarget implements Target {

  /** The key of the seeds, which is test data. */
  private static final Path KEY = Path.of("src/test/inputs/backup/offline.json");

  private final Path file;
  private final HybridEncrypt recipient;

  BackupTarget(Path directory) throws IOException, GeneralSecurityException {
    HybridConfig.register();
    file = directory.resolve("shop.backup");
    recipient =
        TinkKeys.primitive(
            TinkJsonProtoKeysetFormat.parseKeyset(
                Files.readString(KEY), RegistryConfiguration.get(), InsecureSecretKeyAccess.get()),
            HybridEncrypt.class);
  }

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "file", this::recover,
        "contents",
            content -> recover(recipient.encrypt(content, "latchkey-backup".getBytes(UTF_8))),
        "key", content -> BackupKey.parsePrivate(new String(content, UTF_8), "The key").id() >= 0);
  }

  /** A keyset that was recovered opens, and a second recovery leaves it. */
  private boolean recover(byte[] content) throws IOException {
    Recovery recovery = Recovery.open(Files.write(file, content), KEY);
    Backend store =
        new Backend(
            "test",
            false,
            new MemoryKeysetStore(Clock.systemUTC()),
            new MemoryKeyEncryptionKeys(),
            new MemorySecretSource());
    recovery.plan(store, store.secrets()).apply(false);
    assertThatNoException().isThrownBy(() -> recovery.plan(store, store.secrets()).check(false));
    assertThat(recovery.contents() + recovery.advice()).doesNotContain("\u001b");
    return true;
  }
}
