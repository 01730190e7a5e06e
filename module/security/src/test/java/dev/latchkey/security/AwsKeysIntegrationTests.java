package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.awskms.internal.AwsKeyEncryptionKeys;
import dev.latchkey.awskms.internal.AwsKms;
import dev.latchkey.awskms.internal.AwsKmsPolicies;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.remote.SigningRehearsal;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.aws.EmulatedKms;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.kms.KmsClient;

/**
 * Three instances sign in an emulated AWS KMS, with the policy that Latchkey prints. The {@link
 * TokenOracle} checks them after each fault.
 */
class AwsKeysIntegrationTests {

  private static final Duration PERIOD = Duration.ofDays(90);
  private static final RotationPolicy POLICY =
      SigningPolicies.destroyingAtOnce(SigningPolicies.every(PERIOD));

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final EmulatedKms aws = EmulatedKms.start(clock);
  private final String wrappingKey = aws.createWrappingKey();
  private final KmsClient client =
      KmsClient.builder()
          .endpointOverride(aws.uri())
          .region(Region.of(EmulatedKms.REGION))
          .credentialsProvider(
              StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")))
          .overrideConfiguration(
              it ->
                  it.retryStrategy(
                      retries ->
                          retries
                              .backoffStrategy(BackoffStrategy.retryImmediately())
                              .throttlingBackoffStrategy(BackoffStrategy.retryImmediately())))
          .build();
  private final RestorableStore store = new RestorableStore(clock);
  private final List<Issuer> instances = new ArrayList<>();
  private final TokenOracle oracle = new TokenOracle();

  @BeforeEach
  void enforceThePrintedPolicy() {
    StorePolicies.Keyset keyset =
        new StorePolicies.Keyset(
            Issuer.TOKENS,
            KeysetAccess.OWN,
            true,
            true,
            List.of(),
            SigningAlgorithm.ECDSA_P256_SHA256);
    aws.enforce(
        new AwsKmsPolicies(
                new AwsKms(client, Optional.of(EmulatedKms.REGION), Optional.of(aws.uri())),
                wrappingKey)
            .texts(new StorePolicies.Access(List.of(keyset), List.of()))
            .get("application"));
  }

  @AfterEach
  void stop() {
    client.close();
    aws.close();
  }

  @Test
  void signsWithOneRequestAndRefreshesWithoutASearch() throws Exception {
    startAll();
    aws.takeRequests();

    assertThat(oracle.check(List.of(first()))).isOne();
    assertThat(aws.takeRequests()).containsExactly("Sign");
    first().owner.refresh();
    assertThat(aws.takeRequests()).containsExactly("DescribeKey", "DescribeKey");
  }

  @Test
  @Tag("thorough")
  void createsNoKeyInVainWhileNewKeysLag() throws Exception {
    aws.lag(Duration.ofMinutes(1), Duration.ofMinutes(3));
    startAll();
    assertThat(aws.signingKeys()).isEqualTo(2);

    aws.lag(Duration.ZERO, Duration.ofMinutes(5));
    long next = first().spare();
    clock.advance(PERIOD);
    instances.forEach(each -> each.owner.refresh());
    assertThat(first().attention().toString()).contains("is not ready");
    assertThat(oracle.check(instances)).isEqualTo(3);
    allSign();
    assertThat(first().active()).isEqualTo(next);
    assertThat(aws.signingKeys()).isEqualTo(3);

    aws.lag(Duration.ofMinutes(1), Duration.ofMinutes(3));
    first().status().metadata().keys().forEach(key -> oracle.revoke(key.id()));
    first().perform(KeyAction.COMPROMISE, null, true);
    instances.forEach(each -> each.owner.refresh());
    assertThat(oracle.check(instances)).isEqualTo(3);
    assertThat(aws.signingKeys()).isEqualTo(5);
  }

  @Test
  void doesNotReplaceANewKeyThatAwsDoesNotKnowYet() {
    Issuer issuer = started();
    aws.refuse("DescribeKey", "NotFoundException");
    aws.refuse("Sign", "NotFoundException");

    assertThat(started().spare()).isEqualTo(issuer.spare());
    assertThat(aws.signingKeys()).isEqualTo(2);
  }

  @Test
  void neverUsesAKeyThatOnlyHasTheDescriptionOfItsKeys() {
    Issuer failing = started();
    String description =
        aws.administer("DescribeKey", Map.of("KeyId", failing.location(failing.spare())))
            .at("/KeyMetadata/Description")
            .asString();
    clock.advance(PERIOD);
    String foreign =
        aws.administer(
                "CreateKey",
                Map.of(
                    "KeyUsage",
                    "SIGN_VERIFY",
                    "KeySpec",
                    "ECC_NIST_P256",
                    "Description",
                    description,
                    "Tags",
                    List.of(Map.of("TagKey", "latchkey:signs", "TagValue", "shop/tokens"))))
            .at("/KeyMetadata/Arn")
            .asString();
    aws.refuse("CreateKey", "LimitExceededException");
    failing.owner.refresh();
    aws.repair();

    Issuer issuer = started();
    issuer.owner.refresh();

    assertThat(issuer.active()).isEqualTo(failing.spare());
    assertThat(issuer.status().signing().unused()).containsExactly(foreign);
  }

  @Test
  void leavesOneKeyWhenEachStartupMayNotSign() {
    aws.lag(Duration.ZERO, Duration.ofDays(1));
    for (int i = 0; i < 3; i++) {
      assertThatThrownBy(this::started).hasMessageContaining("denies kms:Sign");
      clock.advance(Duration.ofHours(1));
    }

    assertThat(aws.signingKeys()).isOne();
  }

  @Test
  void returnsOnlyValidTokensAndShowsEachFailure() throws Exception {
    startAll();
    long oldest = first().active();

    raceAndCrash();
    throttle();
    loseTheActiveKey("DisableKey");
    loseTheActiveKey("ScheduleKeyDeletion");
    destroy(oldest);

    assertThat(aws.signingKeys()).isEqualTo(6);
    assertThat(check()).isTrue();
  }

  @Test
  void getsThroughEmergenciesWhileCreateKeyIsDenied() throws Exception {
    startAll();
    Emergencies emergencies =
        new Emergencies(
            instances,
            oracle,
            () -> aws.refuse("CreateKey", "AccessDeniedException"),
            "AWS reports: Refused",
            () -> {
              aws.repair();
              clock.advance(POLICY.emergencyPropagation());
            });

    emergencies.loseTheActiveKey(
        key -> aws.administer("DisableKey", Map.of("KeyId", first().location(key))));
    emergencies.compromiseTheActiveKey();
    emergencies.compromiseAllKeys(false);
    emergencies.compromiseAllKeys(true);

    assertThat(first().status().signing().unused()).isEmpty();
  }

  /** The wait for a new key that lags would take five minutes. */
  @Test
  @Timeout(120)
  @Tag("thorough")
  void answersACompromiseWhileCreateKeyIsThrottled() {
    Issuer issuer = started();
    aws.refuse("CreateKey", "ThrottlingException");

    Optional<String> note = issuer.owner.perform(KeyAction.COMPROMISE, null, true, "alice");

    assertThat(note.orElseThrow()).contains("the request is stored", "throttled");
    assertThat(issuer.status().metadata().keys()).allMatch(KeyMetadata::compromised);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void waitsForAKeyThatIsStillBeingCreated(int lostResponses) {
    Issuer issuer = started();
    long next = issuer.spare();
    clock.advance(PERIOD);
    aws.stallNewKeys();
    aws.loseResponses("CreateKey", lostResponses);

    for (int i = 0; i < 3; i++) {
      issuer.owner.refresh();
    }
    assertThat(issuer.attention().toString()).contains("KMSInvalidStateException");
    aws.repair();
    issuer.owner.refresh();

    assertThat(issuer.active()).isEqualTo(next);
    assertThat(aws.signingKeys()).isEqualTo(3);
  }

  private void raceAndCrash() throws Exception {
    clock.advance(PERIOD);
    first().beforeWrite = instances.get(1).owner::refresh;
    allSign();

    clock.advance(PERIOD);
    first().beforeWrite =
        () -> {
          throw new Issuer.Crash();
        };
    assertThatThrownBy(first().owner::refresh).isInstanceOf(Issuer.Crash.class);
    instances.set(0, started());
    assertThat(first().status().signing().unused()).hasSize(1);
    allSign();
    assertThat(first().status().signing().unused()).isEmpty();
  }

  private void throttle() throws Exception {
    aws.refuse("Sign", "ThrottlingException");
    aws.refuse("DescribeKey", "ThrottlingException");
    first().owner.refresh();
    assertThat(oracle.check(instances)).isZero();
    assertThat(first().attention().toString()).contains("throttled");
    aws.repair();
    allSign();
  }

  private void loseTheActiveKey(String operation) throws Exception {
    long active = first().active();
    aws.administer(operation, Map.of("KeyId", first().location(active)));
    assertThat(oracle.check(instances)).isZero();
    assertThatThrownBy(this::check).hasMessageContaining(first().location(active));
    allSign();
    assertThat(first().key(active).state()).isEqualTo(KeyState.RETIRED);
  }

  private void destroy(long key) throws Exception {
    String arn = first().location(key);
    oracle.revoke(key);
    first().perform(KeyAction.SCHEDULE_DESTROY, key, true);
    first().perform(KeyAction.DESTROY, key, false);
    first().commands().forEach(aws::run);
    clock.advance(Duration.ofDays(6));
    first().perform(KeyAction.DESTROY, key, true);
    assertThat(first().key(key).destruction().receipt()).isNull();

    clock.advance(Duration.ofDays(1));
    allSign();
    assertThat(first().key(key).destruction().receipt().evidence().toString())
        .contains(arn + " is deleted");
  }

  /** What the command {@code check} does. */
  private boolean check() {
    SigningRehearsal rehearsal = new SigningRehearsal(Issuer.TOKENS, kms());
    rehearsal.requireSupported(SigningAlgorithm.ECDSA_P256_SHA256);
    return rehearsal.signs(first().registry.snapshot("tokens"));
  }

  private void startAll() throws Exception {
    Stream.generate(this::started).limit(3).forEach(instances::add);
    allSign();
  }

  private void allSign() throws Exception {
    for (int round = 0; round < 3; round++) {
      clock.advance(Duration.ofMinutes(6));
      instances.forEach(each -> each.owner.refresh());
    }
    assertThat(instances).allSatisfy(each -> assertThat(each.attention()).isEmpty());
    assertThat(oracle.check(instances)).isEqualTo(3);
  }

  private Issuer first() {
    return instances.get(0);
  }

  private Issuer started() {
    return new Issuer(Issuer.local("JWT_ES256", POLICY).creatingKeysInKms(), store, kms(), clock)
        .opened();
  }

  private KeyEncryptionKeys kms() {
    return new AwsKeyEncryptionKeys(() -> client, wrappingKey, false, clock);
  }
}
