package dev.latchkey.awskms.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.OperatorNeededException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.kms.KmsClient;

class AwsKmsErrorsTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final String KEY = "1234abcd-12ab-34cd-56ef-1234567890ab";
  private static final String ARN = "arn:aws:kms:%s:111122223333:key/" + KEY;

  private final FakeKms kms = new FakeKms();

  @AfterEach
  void stop() {
    kms.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DisabledException          | KMS key alias/latchkey/shop/orders in eu-central-1 is disabled | aws kms enable-key --region eu-central-1 --key-id $(aws kms describe-key --region eu-central-1 --key-id alias/latchkey/shop/orders --query KeyMetadata.KeyId --output text)
          KMSInvalidStateException   | KMS key alias/latchkey/shop/orders in eu-central-1 is scheduled for deletion | aws kms cancel-key-deletion --region eu-central-1 --key-id $(aws kms describe-key
          NotFoundException          | KMS key alias/latchkey/shop/orders in eu-central-1 does not exist | aws kms create-alias --region eu-central-1 --alias-name alias/latchkey/shop/orders
          AccessDeniedException      | KMS key alias/latchkey/shop/orders in eu-central-1 denies kms:GenerateDataKey to the application | "kms:EncryptionContext:latchkey:keyset": [ "orders" ]
          InvalidKeyUsageException   | KMS key alias/latchkey/shop/orders in eu-central-1 does not support GenerateDataKey (InvalidKeyUsageException) | symmetric
          ExpiredTokenException      | The AWS credentials of the application have expired | role
          UnrecognizedClientException| AWS does not accept the credentials of the application (UnrecognizedClientException) | aws sts get-caller-identity
          RequestTimeTooSkewed       | AWS rejects the time of the request: the clock of this machine is wrong | chrony
          """)
  void saysWhatIsWrongAndHowToFixIt(String code, String message, String action) {
    kms.refuses(400, code, "arn:… is pending deletion.");

    LatchkeyException refusal = refusal("alias/latchkey/{owner}/{keyset}");

    assertThat(refusal).hasMessage(message).isNotInstanceOf(StoreUnavailableException.class);
    assertThat(refusal.action()).contains(action);
    assertThat(refusal.action().lines().count()).as("lines of one screen").isLessThan(24);
  }

  @ParameterizedTest
  @CsvSource({
    "400, ThrottlingException, throttled (ThrottlingException)",
    "500, KMSInternalException, KMSInternalException",
    "500, KeyUnavailableException, KeyUnavailableException"
  })
  void isUnavailableWhenAnotherAttemptMayHelp(int status, String code, String why) {
    kms.refuses(status, code, "");

    assertThat(refusal(KEY))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessage("AWS KMS in eu-central-1 is unavailable: " + why);
  }

  /** A key that was created without the tag is denied although the policy is right. */
  @Test
  void namesTheTagThatThePolicyRequires() {
    kms.refuses(400, "AccessDeniedException", "");

    assertThat(refusal("alias/latchkey/{owner}/{keyset}").action())
        .contains("aws kms tag-resource --region eu-central-1 --key-id $(aws kms describe-key")
        .endsWith(" --tags TagKey=latchkey:owner,TagValue=shop");
    assertThat(refusal(KEY).action()).doesNotContain("tag");
  }

  @Test
  void advisesTheTagForAKeyThatWasReplaced() {
    kms.refuses(400, "AccessDeniedException", "");
    String old = KEY.replace("1234abcd", "00000000");

    assertThat(refusalToDecrypt(ARN.formatted("eu-central-1").replace(KEY, old)).action())
        .contains(
            "aws:ResourceTag/latchkey:owner",
            "five minutes",
            "tag-resource --region eu-central-1 --key-id " + old)
        .doesNotContain("in the key's policy");
  }

  @ParameterizedTest
  @CsvSource({"400, KMSInvalidStateException", "500, KeyUnavailableException"})
  void showsWhatKmsSaysAboutACustomKeyStore(int status, String code) {
    kms.refuses(status, code, "The custom key store is disconnected.");

    assertThat(refusal(KEY).action())
        .contains("The custom key store is disconnected.")
        .doesNotContain("next refresh");
  }

  @Test
  void showsTheStatusWhenAProxyRefusesTheRequest() {
    kms.answers(403, Map.of());

    assertThat(refusal(KEY))
        .hasMessage("KMS key %s in eu-central-1 refuses GenerateDataKey: HTTP 403".formatted(KEY));
  }

  @Test
  void recognizesAWrongClockByTheSignature() {
    kms.refuses(400, "InvalidSignatureException", "Signature expired: 20261219T000000Z");

    assertThat(refusal(KEY)).hasMessageEndingWith("the clock of this machine is wrong");
  }

  @Test
  void namesTheRegionThatWrappedAKeyset() {
    kms.refuses(
        400,
        "AccessDeniedException",
        "User: … is not authorized to perform: kms:Decrypt on this resource because the resource"
            + " does not exist in this Region, no resource-based policies allow access, or …");
    assertThat(refusalToDecrypt(ARN.formatted("us-east-1")))
        .hasMessageStartingWith("Keyset shop/orders is wrapped by a KMS key in us-east-1");
    assertThat(refusalToDecrypt(ARN.formatted("eu-central-1")))
        .hasMessageEndingWith("denies kms:Decrypt to the application");

    kms.refuses(400, "NotFoundException", "");
    assertThat(refusalToDecrypt(ARN.formatted("us-east-1")))
        .hasMessage(
            "Keyset shop/orders is wrapped by a KMS key in us-east-1, but the application uses"
                + " eu-central-1")
        .extracting(LatchkeyException::action)
        .asString()
        .startsWith("Set latchkey.kms.aws.region=us-east-1");
    assertThat(refusalToDecrypt(ARN.formatted("eu-central-1")))
        .hasMessage(
            "KMS key %s in eu-central-1 does not exist in this account: it wrapped keyset"
                    .formatted(KEY)
                + " shop/orders");
  }

  @Test
  void waitsForAPrimaryKeyThatIsDeletedAfterItsReplicas() {
    kms.answers(200, Map.of("KeyMetadata", Map.of("KeyState", "PendingReplicaDeletion")));

    try (KmsClient client = client()) {
      KeyEncryptionKeys keys =
          new AwsKeyEncryptionKeys(() -> client, KEY, false, Clock.systemUTC());
      assertThatThrownBy(() -> keys.end(ORDERS, "mrk-1", false))
          .hasMessage("KMS key mrk-1 is scheduled for deletion after its replicas")
          .isInstanceOfSatisfying(
              OperatorNeededException.class, needed -> assertThat(needed.commands()).isEmpty());
    }
  }

  @Test
  void isUnavailableWhenNothingAnswers() {
    kms.close();

    assertThat(refusal(KEY))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageStartingWith("AWS KMS in eu-central-1 is unavailable: ConnectException");
  }

  private LatchkeyException refusal(String keyId) {
    return refusal(keyId, key -> key.encrypt(new byte[1], new byte[0]));
  }

  private LatchkeyException refusalToDecrypt(String arn) {
    byte[] envelope =
        "{\"format\":1,\"kms\":\"aws\",\"key\":\"%s\",\"dataKey\":\"AAAA\"}\n"
            .formatted(arn)
            .getBytes(UTF_8);
    return refusal(KEY, key -> key.decrypt(envelope, new byte[0]));
  }

  private LatchkeyException refusal(String keyId, Use use) {
    try (KmsClient client = client()) {
      Aead key =
          new AwsKeyEncryptionKeys(() -> client, keyId, false, Clock.systemUTC()).forKeyset(ORDERS);
      return catchThrowableOfType(LatchkeyException.class, () -> use.of(key));
    }
  }

  private KmsClient client() {
    return KmsClient.builder()
        .endpointOverride(kms.uri())
        .region(Region.EU_CENTRAL_1)
        .credentialsProvider(AnonymousCredentialsProvider.create())
        .overrideConfiguration(it -> it.retryStrategy(DefaultRetryStrategy.doNotRetry()))
        .build();
  }

  private interface Use {
    void of(Aead key) throws GeneralSecurityException;
  }
}
