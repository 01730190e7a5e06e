package dev.latchkey.awskms.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.envelope.internal.DataKeys;
import dev.latchkey.key.envelope.internal.DataKeys.DataKey;
import dev.latchkey.key.envelope.internal.EnvelopeAead;
import dev.latchkey.test.KeyEncryptionKeysContract;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.aws.IamEvaluation;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.DecryptRequest;
import software.amazon.awssdk.services.kms.model.DescribeKeyRequest;
import software.amazon.awssdk.services.kms.model.GenerateDataKeyRequest;
import software.amazon.awssdk.services.kms.model.KeyMetadata;

class AwsKeyEncryptionKeysIntegrationTests extends KeyEncryptionKeysContract {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final byte[] KEYSET = "a keyset".getBytes(UTF_8);
  private static final byte[] BOUND = "where it belongs".getBytes(UTF_8);

  private static final String KEY =
      "arn:aws:kms:eu-central-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab";

  private static final List<SdkRequest> REQUESTS = new CopyOnWriteArrayList<>();

  private static KmsClient client;

  private final KeyEncryptionKeys keys =
      new AwsKeyEncryptionKeys(
          () -> client, "alias/latchkey/{owner}/{keyset}", false, Clock.systemUTC());

  @BeforeAll
  static void start() {
    client = client(Region.EU_CENTRAL_1);
    alias("alias/latchkey/shop/orders");
  }

  @AfterAll
  static void stop() {
    client.close();
  }

  @BeforeEach
  void forget() {
    REQUESTS.clear();
  }

  @Override
  protected KeyEncryptionKeys keys() {
    return keys;
  }

  @Override
  protected void prepare(KeysetId keyset) {
    alias("alias/latchkey/" + keyset);
  }

  @Override
  protected void operate(KeysetId keyset, OperatorNeededException needed) {
    if (needed.commands().isEmpty()) {
      assertThat(needed)
          .hasMessageMatching(
              "KMS key \\S+ is scheduled for deletion, which can be canceled until 20\\S+");
      MotoServer.shared().deleteScheduledKeys();
      return;
    }
    String command = needed.commands().get(0);
    if (command.startsWith("key=$(aws kms create-key ")) {
      assertThat(needed.commands().get(1))
          .isEqualTo(
              "aws kms update-alias --region eu-central-1 --alias-name alias/latchkey/%s --target-key-id $key"
                  .formatted(keyset));
      move("alias/latchkey/" + keyset);
    } else {
      Matcher deletion =
          Pattern.compile(
                  "aws kms schedule-key-deletion --region eu-central-1 --key-id (\\S+)"
                      + " --pending-window-in-days 7")
              .matcher(command);
      assertThat(deletion.matches()).as(command).isTrue();
      client.scheduleKeyDeletion(it -> it.keyId(deletion.group(1)).pendingWindowInDays(7));
    }
  }

  @Test
  void keepsAnOldKeyUntilAllKeysetsThatShareItAreRewrapped() throws GeneralSecurityException {
    KeysetId tokens = new KeysetId("shop", "tokens");
    KeyEncryptionKeys shared =
        new AwsKeyEncryptionKeys(() -> client, "alias/for-all", true, Clock.systemUTC());
    alias("alias/for-all");
    byte[] wrapped = shared.forKeyset(ORDERS).encrypt(KEYSET, BOUND);
    shared.forKeyset(tokens).encrypt(KEYSET, BOUND);
    move("alias/for-all");
    String retained = shared.fence(ORDERS, wrapped);
    shared.stored(ORDERS, shared.forKeyset(ORDERS).encrypt(KEYSET, BOUND));
    byte[] notStoredYet = shared.forKeyset(tokens).encrypt(KEYSET, BOUND);

    assertThatThrownBy(() -> shared.end(ORDERS, retained, false))
        .hasMessageEndingWith(" still wraps shop/tokens, which Latchkey rewraps within an hour");

    shared.stored(tokens, notStoredYet);
    assertThatThrownBy(() -> shared.end(ORDERS, retained, false))
        .hasMessageContaining(" must be deleted");
  }

  @Test
  void looksForAnOldKeyInTheConfiguredAccount() {
    KeyMetadata old = client.createKey().keyMetadata();
    String alias = old.arn().replaceFirst("key/.*", "alias/elsewhere");
    KeyEncryptionKeys elsewhere =
        new AwsKeyEncryptionKeys(() -> client, alias, false, Clock.systemUTC());
    REQUESTS.clear();

    assertThatThrownBy(() -> elsewhere.end(ORDERS, old.keyId(), false))
        .hasMessageContaining(" must be deleted")
        .isInstanceOfSatisfying(
            OperatorNeededException.class,
            it ->
                assertThat(Remedy.of(it.and(it)).risks())
                    .singleElement()
                    .asString()
                    .contains("CloudTrail"));

    assertThat(((DescribeKeyRequest) REQUESTS.get(0)).keyId()).isEqualTo(old.arn());
  }

  @Test
  void requiresThatAllReplicasOfAKeyAreDeleted() throws GeneralSecurityException {
    KeysetId keyset = new KeysetId("shop", "everywhere");
    String key = client.createKey(it -> it.multiRegion(true)).keyMetadata().keyId();
    client.replicateKey(it -> it.keyId(key).replicaRegion("us-east-1"));
    client.createAlias(it -> it.aliasName("alias/latchkey/" + keyset).targetKeyId(key));
    byte[] wrapped = keys.forKeyset(keyset).encrypt(KEYSET, BOUND);
    move("alias/latchkey/" + keyset);
    String retained = keys.fence(keyset, wrapped);
    keys.stored(keyset, keys.forKeyset(keyset).encrypt(KEYSET, BOUND));

    String command = "aws kms schedule-key-deletion --region %s --key-id %s";
    assertThatThrownBy(() -> keys.end(keyset, retained, false))
        .isInstanceOfSatisfying(
            OperatorNeededException.class,
            needed ->
                assertThat(needed.commands())
                    .hasSize(2)
                    .anyMatch(each -> each.startsWith(command.formatted("eu-central-1", key)))
                    .anyMatch(each -> each.startsWith(command.formatted("us-east-1", key))));

    client.scheduleKeyDeletion(it -> it.keyId(key).pendingWindowInDays(7));
    MotoServer.shared().deleteScheduledKeys();
    assertThat(keys.end(keyset, retained, false).evidence())
        .singleElement()
        .asString()
        .endsWith("its replicas in other Regions were not checked.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"us-east-1:123456789012", "eu-central-1:999999999999"})
  void doesNotTakeAKeyOfAnotherRegionOrAccountForDeleted(String place)
      throws GeneralSecurityException {
    KeysetId keyset = new KeysetId("shop", "moved-" + place.replace(':', '-'));
    prepare(keyset);
    String old = KEY.replace("eu-central-1:123456789012", place);
    Aead key = keys.forKeyset(keyset);
    byte[] wrapped = afterAnotherKey(keyset, old);
    assertThat(key.decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
    String id = old.substring(old.indexOf('/') + 1);

    assertThatThrownBy(() -> keys.end(keyset, id, false))
        .hasMessageContaining("not verified")
        .isInstanceOfSatisfying(
            OperatorNeededException.class,
            needed ->
                assertThat(needed.commands())
                    .containsExactly(
                        "aws kms describe-key --region %s --key-id %s"
                            .formatted(KmsKeyName.region(old), old)));
    assertThat(keys.end(keyset, id, true).evidence())
        .singleElement()
        .asString()
        .contains("not verified", old)
        .doesNotContain("is deleted");
  }

  /** A document whose earlier generation a key with this ARN wrapped. */
  private static byte[] afterAnotherKey(KeysetId keyset, String arn)
      throws GeneralSecurityException {
    DataKeys here =
        new AwsDataKeys(() -> client, keyset, new KmsKeyName("alias/latchkey/" + keyset));
    DataKeys moving = mock(DataKeys.class);
    when(moving.generate(BOUND))
        .thenReturn(new DataKey(new byte[32], arn, null, new byte[1]))
        .thenReturn(here.generate(BOUND));
    Aead envelope = new EnvelopeAead(AwsKeyEncryptionKeys.TYPE, moving);
    envelope.encrypt(KEYSET, BOUND);
    return envelope.encrypt(KEYSET, BOUND);
  }

  @Test
  void noticesWhenTheKeyInUseIsScheduledForDeletion() {
    KeysetId refunds = new KeysetId("shop", "refunds");
    prepare(refunds);
    String key = keys.newestVersion(refunds).orElseThrow().key();

    client.scheduleKeyDeletion(it -> it.keyId(key).pendingWindowInDays(7));

    assertThatThrownBy(() -> keys.newestVersion(refunds))
        .hasMessage(
            "KMS key alias/latchkey/shop/refunds in eu-central-1 is scheduled for deletion");
  }

  @Test
  void sendsOneRequestToWrapAndOneToUnwrap() throws GeneralSecurityException {
    byte[] wrapped = keys.forKeyset(ORDERS).encrypt(KEYSET, BOUND);
    keys.forKeyset(ORDERS).decrypt(wrapped, BOUND);

    assertThat(REQUESTS)
        .hasExactlyElementsOfTypes(GenerateDataKeyRequest.class, DecryptRequest.class);
  }

  @Test
  void opensWithTheOldKeyAfterTheAliasMoved() throws GeneralSecurityException {
    alias("alias/moving/shop/orders");
    Aead key =
        new AwsKeyEncryptionKeys(
                () -> client, "alias/moving/{owner}/{keyset}", false, Clock.systemUTC())
            .forKeyset(ORDERS);
    byte[] wrapped = key.encrypt(KEYSET, BOUND);

    String next = move("alias/moving/shop/orders");

    assertThat(key.decrypt(wrapped, BOUND)).isEqualTo(KEYSET);
    assertThat(new String(key.encrypt(KEYSET, BOUND), UTF_8)).contains(next);
  }

  @Test
  void asksOnlyForKeysOfTheConfiguredAccountAndRegion() throws GeneralSecurityException {
    byte[] wrapped = keys.forKeyset(ORDERS).encrypt(KEYSET, BOUND);
    String forged =
        new String(wrapped, UTF_8)
            .replaceFirst(
                "arn:aws:kms:eu-central-1:[0-9]{12}:", "arn:aws:kms:us-east-1:999999999999:");
    REQUESTS.clear();

    assertThatThrownBy(() -> keys.forKeyset(ORDERS).decrypt(forged.getBytes(UTF_8), BOUND))
        .isInstanceOfAny(GeneralSecurityException.class, LatchkeyException.class);

    assertThat(((DecryptRequest) REQUESTS.get(0)).keyId()).matches("[0-9a-f-]{36}");
  }

  @Test
  void refusesOneKeyForTwoKeysetsUnlessAllowed() {
    KeyEncryptionKeys separate =
        new AwsKeyEncryptionKeys(() -> client, "alias/shared", false, Clock.systemUTC());
    separate.forKeyset(ORDERS);
    separate.forKeyset(ORDERS);

    assertThatThrownBy(() -> separate.forKeyset(new KeysetId("shop", "tokens")))
        .isInstanceOf(LatchkeyException.class)
        .hasMessage(
            "latchkey.kms.aws.key-id names one KMS key for the keysets shop/orders and shop/tokens")
        .extracting(ex -> ((LatchkeyException) ex).action())
        .asString()
        .contains("latchkey.kms.aws.shared-key=true");
  }

  @Test
  void documentationShowsThePolicy() throws IOException {
    assertThat(Path.of("../../docs/stores/aws-kms.md"))
        .content()
        .contains(
            new IamPolicy(new KmsKeyName("alias/latchkey/{owner}/{keyset}"), "eu-central-1")
                .text(List.of(ORDERS), List.of()));
  }

  /** The printed policy is as small as what is sent allows. AWS itself does not check it here. */
  @Test
  void policyAllowsWhatIsSentAndNothingElse() throws GeneralSecurityException {
    keys.forKeyset(ORDERS).decrypt(keys.forKeyset(ORDERS).encrypt(KEYSET, BOUND), BOUND);
    keys.newestVersion(ORDERS);
    IamPolicy policy = new IamPolicy(new KmsKeyName("alias/{owner}/{keyset}"), "eu-central-1");
    IamEvaluation owner = new IamEvaluation(policy.text(List.of(ORDERS), List.of()));
    IamEvaluation reader = new IamEvaluation(policy.text(List.of(), List.of(ORDERS)));
    IamEvaluation other =
        new IamEvaluation(policy.text(List.of(new KeysetId("shop", "tokens")), List.of()));

    Set<String> sent = new LinkedHashSet<>();
    for (SdkRequest request : REQUESTS) {
      String action = "kms:" + request.getClass().getSimpleName().replace("Request", "");
      @SuppressWarnings("unchecked")
      Map<String, String> bound =
          request.getValueForField("EncryptionContext", Map.class).orElse(Map.of());
      Map<String, List<String>> context = new HashMap<>();
      context.put("aws:ResourceAccount", List.of("123456789012"));
      context.put("aws:ResourceTag/latchkey:owner", List.of("shop"));
      if (!bound.isEmpty()) {
        context.put("kms:EncryptionContextKeys", List.copyOf(bound.keySet()));
      }
      bound.forEach((key, value) -> context.put("kms:EncryptionContext:" + key, List.of(value)));
      sent.add(action);

      assertThat(owner.allows(action, KEY, context)).isTrue();
      assertThat(reader.allows(action, KEY, context)).isEqualTo(action.equals("kms:Decrypt"));
      assertThat(other.allows(action, KEY, context)).isEqualTo(bound.isEmpty());
      assertThat(owner.allows(action, KEY.replace("eu-central-1", "us-east-1"), context)).isFalse();
      for (String condition : context.keySet()) {
        if (!condition.endsWith("latchkey:document")) {
          Map<String, List<String>> foreign = new HashMap<>(context);
          foreign.put(condition, List.of("another"));
          assertThat(owner.allows(action, KEY, foreign)).as(condition).isFalse();
        }
      }
    }
    assertThat(sent).containsExactly("kms:GenerateDataKey", "kms:Decrypt", "kms:DescribeKey");
  }

  @ParameterizedTest
  @ValueSource(strings = {"new-key", "arn:aws:kms:eu-central-1:123456789012:key/new-key"})
  void policyOpensWithTheOldKeyWhileAKeyIdIsReplaced(String keyId) {
    IamEvaluation policy =
        new IamEvaluation(
            new IamPolicy(new KmsKeyName(keyId), "eu-central-1").text(List.of(ORDERS), List.of()));
    Map<String, List<String>> untagged =
        Map.of(
            "aws:ResourceAccount", List.of("123456789012"),
            "kms:EncryptionContext:latchkey:owner", List.of("shop"),
            "kms:EncryptionContext:latchkey:keyset", List.of("orders"));
    Map<String, List<String>> tagged = new HashMap<>(untagged);
    tagged.put("aws:ResourceTag/latchkey:owner", List.of("shop"));

    assertThat(policy.allows("kms:Decrypt", KEY, tagged)).isTrue();
    assertThat(policy.allows("kms:DescribeKey", KEY, tagged)).isTrue();
    assertThat(policy.allows("kms:GenerateDataKey", KEY, tagged)).isFalse();
    assertThat(policy.allows("kms:Decrypt", KEY, untagged)).isFalse();
    assertThat(
            policy.allows(
                "kms:GenerateDataKey", KEY.replaceFirst("key/.*", "key/new-key"), untagged))
        .isTrue();
  }

  private static void alias(String name) {
    String key = client.createKey().keyMetadata().keyId();
    client.createAlias(it -> it.aliasName(name).targetKeyId(key));
  }

  /** Points an alias at another key. */
  private static String move(String alias) {
    String next = client.createKey().keyMetadata().keyId();
    client.updateAlias(it -> it.aliasName(alias).targetKeyId(next));
    return next;
  }

  private static KmsClient client(Region region) {
    return KmsClient.builder()
        .endpointOverride(MotoServer.shared().uri())
        .region(region)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
        .overrideConfiguration(it -> it.addExecutionInterceptor(new Recorder()))
        .build();
  }

  private static final class Recorder implements ExecutionInterceptor {
    @Override
    public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
      REQUESTS.add(context.request());
    }
  }
}
