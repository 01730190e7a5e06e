package dev.latchkey.awskms.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.key.KeysetId;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import tools.jackson.databind.json.JsonMapper;

/** What another implementation wrote once must open for as long as there are documents. */
class RecordedEnvelopeTests {

  private static final String HEADER =
      """
      {"format":1,"kms":"aws","key":"arn:aws:kms:eu-central-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab","material":"96083e4fb6dbc41d","dataKey":"d3JhcHBlZCBieSBBV1M="}
      """;

  private static final String SEALED = "AgICAgICAgICAgIC+ghy3sCqVC+icq2s0f5D3rBKaqOdeCN2";

  private static final String REQUEST =
      """
      {
        "KeyId": "1234abcd-12ab-34cd-56ef-1234567890ab",
        "CiphertextBlob": "d3JhcHBlZCBieSBBV1M=",
        "EncryptionContext": {
          "latchkey:owner": "shop",
          "latchkey:keyset": "orders",
          "latchkey:document": "a2197769f32e40e3d28e8fbd90ef59c53dec95429b63f93a0a2b21faf82eaee2"
        }
      }
      """;

  @Test
  void opens() throws GeneralSecurityException {
    byte[] dataKey = new byte[32];
    for (byte i = 0; i < dataKey.length; i++) {
      dataKey[i] = i;
    }
    try (FakeKms kms = new FakeKms();
        KmsClient client =
            KmsClient.builder()
                .endpointOverride(kms.uri())
                .region(Region.EU_CENTRAL_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build()) {
      kms.answers(200, Map.of("Plaintext", Base64.getEncoder().encodeToString(dataKey)));

      byte[] keyset =
          new AwsKeyEncryptionKeys(
                  () -> client, "alias/latchkey/{owner}/{keyset}", false, Clock.systemUTC())
              .forKeyset(new KeysetId("shop", "orders"))
              .decrypt(
                  Bytes.concat(HEADER.getBytes(UTF_8), Base64.getDecoder().decode(SEALED)),
                  "where it belongs".getBytes(UTF_8));

      assertThat(keyset).asString(UTF_8).isEqualTo("a keyset");
      assertThat(kms.requests()).containsExactly(JsonMapper.shared().readTree(REQUEST));
    }
  }
}
