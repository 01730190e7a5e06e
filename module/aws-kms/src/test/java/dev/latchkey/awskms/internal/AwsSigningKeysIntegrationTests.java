package dev.latchkey.awskms.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.PublicKeyVerify;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.SigningKeysContract;
import dev.latchkey.test.internal.aws.EmulatedKms;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.Tag;

/** The application has only the statements that Latchkey prints. */
class AwsSigningKeysIntegrationTests extends SigningKeysContract {

  private static final KeysetId TOKENS = new KeysetId("shop", "tokens");
  private static final SigningAlgorithm ES256 = SigningAlgorithm.ECDSA_P256_SHA256;
  private static final byte[] MESSAGE = {1, 2, 3};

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
  private final SigningKeys keys = instance();
  private final List<KeysetId> allowed = new ArrayList<>(List.of(TOKENS));

  @AfterEach
  void stop() {
    client.close();
    aws.close();
  }

  private SigningKeys instance() {
    return new AwsSigningKeys(() -> client, wrappingKey, clock);
  }

  private String policy() {
    return new IamPolicy(new KmsKeyName(wrappingKey), EmulatedKms.REGION)
        .text(allowed, List.of(), allowed);
  }

  @Override
  protected SigningKeys keys() {
    return keys;
  }

  @Override
  protected boolean signsEmptyMessage(SigningAlgorithm algorithm) {
    return algorithm != SigningAlgorithm.ED25519;
  }

  @Override
  protected void prepare(KeysetId keyset) {
    allowed.add(keyset);
    aws.enforce(policy());
  }

  @Override
  protected void operate(KeysetId keyset, OperatorNeededException needed) {
    needed.commands().forEach(aws::run);
    clock.advance(Duration.ofDays(4));
  }

  @Test
  void signsInAnApplicationAndRefusesATemplateThatAwsLacks() {
    ApplicationContextRunner application =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
            .withBean(KmsClient.class, () -> client, bean -> bean.setDestroyMethodName(""))
            .withPropertyValues(
                "spring.application.name=shop",
                "latchkey.store.type=memory",
                "latchkey.kms.type=aws",
                "latchkey.kms.aws.key-id=" + wrappingKey,
                "latchkey.keysets.tokens.private-keys=kms");

    application
        .withPropertyValues("latchkey.keysets.tokens.template=ECDSA_P384_SHA512")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining("ECDSA_P384_SHA512, which its KMS does not support"));
    application
        .withPropertyValues("latchkey.keysets.tokens.template=ECDSA_P256")
        .run(
            context ->
                context
                    .getBean("tokensPublicKeyVerify", PublicKeyVerify.class)
                    .verify(
                        context.getBean("tokensPublicKeySign", PublicKeySign.class).sign(MESSAGE),
                        MESSAGE));
    assertThat(aws.signingKeys()).isEqualTo(2);
  }

  @Test
  void signsAtMost4096BytesWithEd25519() {
    SigningKey key = keys.create(TOKENS, SigningAlgorithm.ED25519);

    assertThat(keys.sign(TOKENS, key, new byte[4096])).hasSize(64);
    assertThatThrownBy(() -> keys.sign(TOKENS, key, new byte[4097]))
        .hasMessageContaining("1 to 4,096 bytes with Ed25519");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CreateKey",
        "TagResource",
        "CreateAlias",
        "GetPublicKey",
        "Sign",
        "DescribeKey",
        "ListAliases",
        "ListKeys"
      })
  void needsEachActionAndPrintsTheStatementsThatAllowIt(String operation) {
    String lacking = policy().replace("kms:" + operation, "kms:Nothing");
    aws.enforce(lacking);

    LatchkeyException denial =
        catchThrowableOfType(LatchkeyException.class, this::createListAndSign);

    assertThat(denial).hasMessageContaining("denies kms:" + operation);
    String statements = denial.action().substring(denial.action().indexOf('{'));
    aws.enforce(lacking.replace("\"Statement\": [", "\"Statement\": [" + statements + ","));
    assertThat(createListAndSign()).isNotEmpty();
  }

  private byte[] createListAndSign() {
    SigningKey key = keys.create(TOKENS, ES256);
    clock.advance(keys.consistencyDelay());
    assertThat(keys.list(TOKENS, ES256)).anyMatch(listed -> listed.is(key));
    return keys.sign(TOKENS, key, MESSAGE);
  }

  @Test
  void allowsNeitherTheUseOfAnotherKeyNorADeletion() {
    SigningKey own = keys.create(TOKENS, ES256);
    String other =
        aws.administer("CreateKey", Map.of("KeyUsage", "SIGN_VERIFY", "KeySpec", "ECC_NIST_P256"))
            .at("/KeyMetadata/Arn")
            .asString();

    assertThatThrownBy(
            () ->
                client.tagResource(
                    it ->
                        it.keyId(other)
                            .tags(
                                List.of(
                                    Tag.builder()
                                        .tagKey(SigningPolicy.TAG)
                                        .tagValue("shop/tokens")
                                        .build()))))
        .hasMessageContaining("not authorized");
    assertThatThrownBy(
            () -> keys.sign(TOKENS, new SigningKey(other, ES256, own.publicKey()), MESSAGE))
        .hasMessageContaining("denies kms:Sign");
    assertThatThrownBy(() -> client.scheduleKeyDeletion(it -> it.keyId(own.reference())))
        .hasMessageContaining("not authorized");
  }

  @ParameterizedTest
  @CsvSource({"CreateKey, 1", "CreateAlias, 20", "GetPublicKey, 20"})
  void completesItsKeyAfterLostResponses(String operation, int lost) {
    aws.loseResponses(operation, lost);
    assertThatThrownBy(() -> keys.create(TOKENS, ES256))
        .isInstanceOf(StoreUnavailableException.class);
    aws.loseResponses(operation, 0);

    SigningKey key = keys.create(TOKENS, ES256);

    assertThat(aws.signingKeys()).isOne();
    assertThat(instance().list(TOKENS, ES256)).singleElement().matches(it -> it.is(key));
  }

  @Test
  void stopsCreatingKeysThatAreNeitherConfirmedNorListed() {
    aws.lag(Duration.ofMinutes(4), Duration.ofMinutes(4));
    aws.loseResponses("CreateKey", 20);
    for (int i = 0; i < 6; i++) {
      assertThatThrownBy(() -> keys.create(TOKENS, ES256))
          .isInstanceOf(StoreUnavailableException.class);
    }
    clock.advance(Duration.ofMinutes(10));

    keys.create(TOKENS, ES256);

    assertThat(aws.signingKeys()).isEqualTo(2);
    assertThat(instance().list(TOKENS, ES256)).hasSize(2);
  }

  @Test
  void leavesOneKeyWhenEachProcessFailsBeforeTheAliasAndListsItLater() {
    aws.refuse("CreateAlias", "AccessDeniedException");
    for (int i = 0; i < 5; i++) {
      assertThatThrownBy(() -> instance().create(TOKENS, ES256))
          .hasMessageContaining("CreateAlias");
    }
    aws.repair();

    instance().create(TOKENS, ES256);

    assertThat(aws.signingKeys()).isEqualTo(2);
    assertThat(keys.list(TOKENS, ES256)).hasSize(2);
  }

  @Test
  void findsKeysOnAllPagesButNotThoseOfAnotherDeployment() {
    for (int i = 0; i < 7; i++) {
      keys.create(TOKENS, ES256);
    }

    assertThat(instance().list(TOKENS, ES256)).hasSize(7);
    assertThat(
            new AwsSigningKeys(() -> client, "alias/staging/{keyset}", clock).list(TOKENS, ES256))
        .isEmpty();
  }

  @Test
  void doesNotTakeAMissingAliasOrADenialForADeletion() {
    SigningKey key = keys.create(TOKENS, ES256);
    aws.administer(
        "DeleteAlias", Map.of("AliasName", client.listAliases().aliases().get(0).aliasName()));

    assertThat(instance().list(TOKENS, ES256, List.of(key))).hasSize(1);
    assertThatThrownBy(() -> instance().destroy(TOKENS, key, List.of(), true))
        .hasMessageContaining("must be deleted");
    aws.refuse("DescribeKey", "AccessDeniedException");
    assertThatThrownBy(() -> keys.destroy(TOKENS, key, List.of())).hasMessageContaining("denies");
  }

  @Test
  void namesCloudTrailBesideEachCommandThatDeletesAKey() {
    SigningKey own = keys.create(TOKENS, ES256);
    SigningKey elsewhere =
        new SigningKey(own.reference().replace("eu-west-1", "us-east-1"), ES256, own.publicKey());

    for (SigningKey key : List.of(own, elsewhere)) {
      Remedy remedy =
          Remedy.of(
              catchThrowableOfType(
                  OperatorNeededException.class, () -> keys.destroy(TOKENS, key, List.of())));

      assertThat(remedy.toString()).contains("schedule-key-deletion");
      assertThat(remedy.risks()).singleElement().asString().contains("CloudTrail");
    }
  }

  @ParameterizedTest
  @CsvSource({"eu-west-1, us-east-1", "123456789012, 210987654321", "arn:aws:kms, transit/tokens"})
  void verifiesNoDeletionElsewhere(String here, String there) {
    SigningKey own = keys.create(TOKENS, ES256);
    SigningKey key = new SigningKey(own.reference().replace(here, there), ES256, own.publicKey());

    assertThatThrownBy(() -> instance().destroy(TOKENS, key, List.of()))
        .hasMessageContaining("not verified");
    assertThat(keys.list(TOKENS, ES256, List.of(key))).noneMatch(it -> it.is(key));
    assertThatThrownBy(() -> keys.destroy(TOKENS, key, List.of()))
        .hasMessageContaining("not verified");
    assertThat(keys.destroy(TOKENS, key, List.of(), true).evidence().toString())
        .contains("not verified");
  }
}
