package dev.latchkey.docs;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sizes on the page about keysets are those of real documents. */
@Tag("slow")
class KeysetSizeTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| ([\\d,]+) \\|$");

  @Test
  void pageShowsTheSizeOfAKeyByTemplate() throws GeneralSecurityException {
    int none = documentSize("AES256_GCM");
    SoftAssertions sizes = new SoftAssertions();
    int rows = 0;
    for (var row : ROW.matcher(Page.of("docs/reference/limits.md").text()).results().toList()) {
      double shown = Double.parseDouble(row.group(2).replace(",", ""));
      sizes
          .assertThat((double) documentSize("AES256_GCM", row.group(1)) - none)
          .as(row.group(1))
          .isCloseTo(shown, withPercentage(5));
      rows++;
    }
    sizes.assertAll();
    assertThat(rows).isGreaterThan(5);
  }

  /** The size on Vault of a keyset with an active key and retired ones. */
  private static int documentSize(String... templates) throws GeneralSecurityException {
    Instant at = Instant.parse("2026-01-02T03:04:05.678Z");
    KeysetHandle.Builder handle = KeysetHandle.newBuilder();
    List<KeyMetadata> keys = new ArrayList<>();
    for (String template : templates) {
      int id = 1_000_000_000 + keys.size();
      KeysetHandle.Builder.Entry entry =
          KeysetHandle.generateEntryFromParameters(TinkKeys.parameters(KeysetTemplate.of(template)))
              .withFixedId(id);
      handle.addEntry(keys.isEmpty() ? entry.makePrimary() : entry);
      keys.add(
          new KeyMetadata(
              id,
              keys.isEmpty() ? KeyState.ACTIVE : KeyState.RETIRED,
              template,
              Duration.ofDays(1),
              1,
              Map.of(KeyState.PENDING, at, KeyState.ACTIVE, at, KeyState.RETIRED, at)));
    }
    MemoryKeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
    new KeysetRepository(store, new LikeTransit())
        .create(ORDERS, KeysetEditor.adopt(ORDERS, handle.build(), keys).draft(false));
    return store.load(ORDERS).orElseThrow().content().length();
  }

  /** Ciphertexts have the form of those of Vault's Transit engine. */
  private static final class LikeTransit implements KeyEncryptionKeys {

    private final Aead key = new MemoryKeyEncryptionKeys().forKeyset(ORDERS);

    @Override
    public Aead forKeyset(KeysetId keyset) {
      return new Aead() {
        @Override
        public byte[] encrypt(byte[] plaintext, byte[] associatedData)
            throws GeneralSecurityException {
          byte[] ciphertext = key.encrypt(plaintext, associatedData);
          return ("vault:v1:" + Base64.getEncoder().encodeToString(ciphertext)).getBytes(US_ASCII);
        }

        @Override
        public byte[] decrypt(byte[] ciphertext, byte[] associatedData) {
          throw new UnsupportedOperationException();
        }
      };
    }

    @Override
    public void createIfAbsent(KeysetId keyset) {}
  }
}
