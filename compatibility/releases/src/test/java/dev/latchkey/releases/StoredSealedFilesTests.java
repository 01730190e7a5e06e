package dev.latchkey.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.sealed.internal.MasterKeyKms;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.sealed.internal.SealedSettings;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.Environment;
import org.springframework.mock.env.MockEnvironment;

/** Opens a recorded sealed file and recorded keysets with their master keys. */
class StoredSealedFilesTests {

  private static final Recording FILES = new Recording("sealed", "format-1");

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  @Test
  void opensEverySecret() {
    SealedFile file = SealedFile.read(FILES.file("prod.sealed"));

    assertThat(file.openAll(SealedSettings.keys(withKey("new.key"))))
        .hasSize(2)
        .containsEntry("secret/my%20shop", Map.of("grüße #1", "Pfeffer \"süß\""))
        .containsEntry(
            "secret/shop/prod",
            Map.of(
                "spring.datasource.password", "hunter2",
                "empty", "",
                "fills-a-block", "x".repeat(31),
                "needs-two-blocks", "x".repeat(32),
                "ends-like-padding", "À\0",
                "lines", " one\r\ntwo\n"));
  }

  @ParameterizedTest
  @CsvSource({"1, old.key", "2, new.key"})
  void opensAKeysetBeforeAndAfterItsRewrap(long generation, String key) throws Exception {
    String content = Files.readString(FILES.file("orders-%s.txt".formatted(generation)));
    StoredDocument row =
        new StoredDocument(content, generation, Instant.EPOCH, Instant.EPOCH, true);
    KeysetStore table = mock(KeysetStore.class);
    when(table.location(ORDERS)).thenReturn("jdbc:shop/orders");
    KeysetRepository repository = new KeysetRepository(table, MasterKeyKms.in(withKey(key)));
    KeysetRegistry registry =
        new KeysetRegistry(Map.of("orders", KeysetTemplate.of("AES256_GCM").family()));

    registry.publish("orders", repository.open(ORDERS, row));

    byte[] ciphertext = Base64.getDecoder().decode(FILES.lines("ciphertext.txt").get(0));
    assertThat(registry.primitive("orders", Aead.class).decrypt(ciphertext, "aad".getBytes(UTF_8)))
        .asString(UTF_8)
        .isEqualTo("order");
  }

  private static Environment withKey(String file) {
    return new MockEnvironment()
        .withProperty("latchkey.master-key-file", FILES.file(file).toString());
  }
}
