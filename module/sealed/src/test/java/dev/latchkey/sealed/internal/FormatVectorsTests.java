package dev.latchkey.sealed.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import dev.latchkey.key.KeysetId;
import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The vectors were computed with Python's pyhpke and cryptography, and never change. */
class FormatVectorsTests {

  private static final String KEY =
      "lkm1_aa718feb_000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";

  private static final String ENVELOPE =
      "eyJmb3JtYXQiOjEsImttcyI6Im1hc3Rlci1rZXkiLCJrZXkiOiJhYTcxOGZlYiIsImRhdGFLZXkiOiIxbEoySlR1eEpOMTY5SFBuU0d0Wi8zOXpzeGppOWloajJHTElpK0czUDBjdk1BTWsrSklMcFAzRWlKVTcvQjh0OXdEVUdHNEM5QWJ1cGlYMyJ9CqlZy3hppgrhzHSPsuKXuvUUivPb84+bmKTatMXkKcs6";

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  private final MasterKeys keys = MasterKeys.parse(KEY, "the test");

  @Test
  void opensTheFileOfThePage() throws IOException {
    SealedFile file =
        SealedFile.parse(FormatsPage.find("(?s)\n\n( +latchkey-sealed-1 .*?)\n\n"), "f");

    assertThat(FormatsPage.find("(lkm1_\\w{73})")).isEqualTo(KEY);
    assertThat(file.openAll(keys))
        .isEqualTo(Map.of("secret/shop", Map.of("api key", "Grüße", "password", "hunter2")));
  }

  @Test
  void wrapsWithTheKeyOfThePage() throws Exception {
    byte[] derived = HexFormat.of().parseHex(FormatsPage.find("`keyset shop/orders` \\| `(\\w+)`"));
    byte[] wrapped =
        keys.first().orElseThrow().wrapping(ORDERS).encrypt(new byte[] {7}, new byte[0]);

    assertThat(new AesGcmJce(derived).decrypt(wrapped, new byte[0])).containsExactly(7);
  }

  @Test
  void opensAnEnvelope() throws Exception {
    Aead kek = new MasterKeyKms(() -> keys, Optional::empty).forKeyset(ORDERS);

    assertThat(kek.decrypt(Base64.getDecoder().decode(ENVELOPE), "document".getBytes(UTF_8)))
        .asString(UTF_8)
        .isEqualTo("keys");
  }
}
