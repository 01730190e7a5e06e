package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.PublicKeyVerify;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeyVerify;
import com.google.crypto.tink.jwt.JwtValidator;
import com.google.crypto.tink.jwt.RawJwt;
import com.nimbusds.jose.jwk.JWKSet;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetReader;
import dev.latchkey.key.rotation.internal.PropagationRule;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.test.MutableClock;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The life cycle of keys that are in a KMS. */
class RemoteKeysTests {

  private static final Duration PERIOD = Duration.ofDays(90);

  private static final RotationPolicy POLICY = SigningPolicies.every(PERIOD);

  private static final KeysetDefinition LOCAL = Issuer.local("JWT_ES256", POLICY);
  private static final KeysetDefinition REMOTE = LOCAL.creatingKeysInKms();

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final RestorableStore store = new RestorableStore(clock);
  private final VersionedKms kms = new VersionedKms(clock);
  private final TokenOracle oracle = new TokenOracle();

  static Stream<KeysetTemplate> templates() {
    return KeysetTemplate.names().stream()
        .map(KeysetTemplate::of)
        .filter(template -> template.signingAlgorithm().isPresent());
  }

  static Stream<KeysetTemplate> templatesOfEachEncoding() {
    return Stream.of(
            "ECDSA_P256",
            "ECDSA_P256_RAW",
            "ED25519",
            "JWT_ES256",
            "JWT_ES512_RAW",
            "JWT_PS256_2048_F4")
        .map(KeysetTemplate::of);
  }

  @ParameterizedTest
  @MethodSource("templatesOfEachEncoding")
  void signsSoThatTinkVerifies(KeysetTemplate template) throws Exception {
    KeysetDefinition definition = Issuer.local(template.name(), POLICY).creatingKeysInKms();
    KeyEncryptionKeys substitute = new MemoryKeyEncryptionKeys();
    new Issuer(definition, store, substitute, clock).opened();
    Issuer restarted = new Issuer(definition, store, substitute, clock).opened();
    KeysetRegistry keys = restarted.registry;

    if (template.family() == PrimitiveFamily.SIGNATURE) {
      byte[] signature = keys.primitive("tokens", PublicKeySign.class).sign(new byte[3]);
      keys.primitive("tokens", PublicKeyVerify.class).verify(signature, new byte[3]);
    } else {
      RawJwt claims =
          RawJwt.newBuilder()
              .setTypeHeader("a\"t+jwt")
              .setSubject("Zo\u00eb")
              .withoutExpiration()
              .build();
      String token = keys.primitive("tokens", JwtPublicKeySign.class).signAndEncode(claims);
      JwtValidator validator =
          JwtValidator.newBuilder().expectTypeHeader("a\"t+jwt").allowMissingExpiration().build();
      assertThat(
              keys.primitive("tokens", JwtPublicKeyVerify.class)
                  .verifyAndDecode(token, validator)
                  .getSubject())
          .isEqualTo("Zo\u00eb");
    }
    assertThat(restarted.location(restarted.active())).startsWith("substitute/");
  }

  @ParameterizedTest
  @MethodSource("templates")
  @Tag("thorough") // creates large RSA keys
  @ExtendWith(SharedRsaKeys.class)
  void signsWithEveryTemplate(KeysetTemplate template) throws Exception {
    signsSoThatTinkVerifies(template);
  }

  @Test
  void hasAnAlgorithmForEveryTemplateThatSignsExceptMlDsa() {
    assertThat(KeysetTemplate.names().stream().map(KeysetTemplate::of))
        .allSatisfy(
            template ->
                assertThat(template.signingAlgorithm().isPresent())
                    .as(template.name())
                    .isEqualTo(
                        template.family().name().endsWith("SIGNATURE")
                            && !template.name().contains("ML_DSA")));
  }

  @Test
  void refusesATemplateThatTheKmsLacksBeforeItCreatesAnything() {
    assertThatThrownBy(() -> start(Issuer.local("JWT_ES384", POLICY).creatingKeysInKms()))
        .hasMessageContaining("ECDSA_P384_SHA384, which its KMS does not support")
        .satisfies(ex -> assertThat(((LatchkeyException) ex).action()).endsWith("JWT_ES256."));
    assertThat(store.documents).isEmpty();
  }

  @Test
  void movesALocalKeysetIntoTheKmsAndBackWithoutInvalidatingAToken() throws Exception {
    Issuer before = start(LOCAL);
    long local = before.active();
    oracle.check(List.of(before));
    assertThat(store.format(Issuer.TOKENS)).isEqualTo(2);
    assertThat(before.status().signing()).isNull();

    Issuer moving = start(REMOTE);
    before.owner.refresh();
    assertThat(moving.location(local)).isEqualTo("local");
    assertThat(moving.location(moving.spare())).isEqualTo("v1");
    assertThat(before.spare())
        .as("an instance without the property follows")
        .isEqualTo(moving.spare());
    assertThat(store.format(Issuer.TOKENS)).isEqualTo(3);
    assertThat(oracle.check(List.of(before, moving))).isEqualTo(2);

    rotate(moving);
    before.owner.refresh();
    List<Long> remote = List.of(moving.active(), moving.spare());
    assertThat(moving.location(moving.active())).isEqualTo("v1");
    assertThat(oracle.check(List.of(before, moving))).isEqualTo(2);
    assertThat(before.status().signing().signatures()).isOne();

    rotate(before);
    rotate(before);
    assertThat(oracle.check(List.of(before))).isOne();
    for (long key : remote) {
      assertThat(store.format(Issuer.TOKENS)).isEqualTo(3);
      destroy(before, key);
    }
    assertThat(store.format(Issuer.TOKENS)).isEqualTo(2);
    assertThat(oracle.check(List.of(start(LOCAL)))).isOne();
  }

  @Test
  void publishesAPublicHalfThatHasNoTraceOfTheKms() throws Exception {
    Issuer issuer = start(REMOTE);

    KeysetSnapshot half =
        PublicHalves.nextTo(store).load(Issuer.TOKENS, null).orElseThrow().snapshot();

    assertThat(store.documents.get(Issuer.TOKENS.companion("public")).content())
        .startsWith("{\"format\":1,");
    assertThat(half.remoteKeys()).isEmpty();
    assertThat(JWKSet.parse(JwkSets.of(half)).getKeys())
        .hasSize(2)
        .isEqualTo(issuer.jwkSet().getKeys());
  }

  @Test
  void refusesToSignOnAnInstanceThatOnlyReadsTheKeyset() {
    start(REMOTE);
    KeysetRegistry keys = new KeysetRegistry(Map.of("tokens", PrimitiveFamily.JWT_SIGNATURE));
    KeysetReader reader =
        new KeysetReader(
            KeysetDefinition.foreign(
                Issuer.TOKENS,
                LOCAL.template(),
                KeysetAccess.READ,
                null,
                PropagationRule.SINGLE_PROCESS),
            new KeysetRepository(store, kms),
            keys,
            clock,
            event -> {});
    reader.openExisting();

    assertThatThrownBy(
            () ->
                keys.primitive("tokens", JwtPublicKeySign.class)
                    .signAndEncode(RawJwt.newBuilder().withoutExpiration().build()))
        .isInstanceOf(GeneralSecurityException.class);
    assertThat(reader.status().problem()).contains("only the owner of the keyset signs");
  }

  @Test
  void returnsNoSignatureOfAnotherKeyWithTheSameVersion() throws Exception {
    Issuer issuer = start(REMOTE);
    kms.restore(Map.of());
    kms.rotateByHand();

    assertThatThrownBy(issuer::sign).hasMessageContaining("does not verify with the public key");
    assertThat(issuer.status().signing().failing()).isTrue();
  }

  @Test
  void replacesALostKeyOnceItsSuccessorIsPublishedAndKeepsItsTokensValid() throws Exception {
    Issuer issuer = start(REMOTE);
    long lost = issuer.active();
    oracle.check(List.of(issuer));
    kms.restore(Map.of());

    issuer.owner.refresh();
    assertThat(oracle.check(List.of(issuer))).isZero();
    assertThat(issuer.attention())
        .singleElement()
        .asString()
        .contains("The active key %s cannot sign".formatted(lost), "at 1 Jan 2026 00:10 UTC");

    clock.advance(POLICY.emergencyPropagation());
    issuer.owner.refresh();
    assertThat(oracle.check(List.of(issuer))).isOne();
    assertThat(issuer.key(lost).state()).isEqualTo(KeyState.RETIRED);
    issuer.owner.refresh();
    assertThat(issuer.attention()).isEmpty();
  }

  @Test
  void replacesALostKeyImmediatelyWhenForced() throws Exception {
    Issuer issuer = start(REMOTE);
    oracle.check(List.of(issuer));
    kms.restore(Map.of());

    issuer.perform(KeyAction.ROTATE, null, true);

    assertThat(oracle.check(List.of(issuer))).isOne();
    assertThat(issuer.attention()).isEmpty();
  }

  @Test
  void neitherReplacesNorPromotesAKeyDuringAnOutage() throws Exception {
    Issuer issuer = start(REMOTE);
    kms.down = true;
    clock.advance(PERIOD);

    issuer.owner.refresh();

    assertThat(issuer.status().generation()).isOne();
    assertThat(oracle.check(List.of(issuer))).isZero();
    kms.down = false;
    assertThat(oracle.check(List.of(issuer))).isOne();
    assertThat(issuer.attention()).as("until the next refresh").isNotEmpty();
    issuer.owner.refresh();
    assertThat(issuer.attention()).isEmpty();
  }

  @Test
  void showsThatTheKmsNoLongerSignsBeforeACallFails() {
    Issuer issuer = start(REMOTE);
    kms.beforeSign =
        () -> {
          throw new LatchkeyException("permission denied", "Add a line.");
        };
    clock.advance(Duration.ofMinutes(61));

    issuer.owner.refresh();

    assertThat(issuer.attention()).singleElement().asString().contains("permission denied");
  }

  @Test
  void createsOneKeyWhileTheStoreRefusesWritesAndUsesItAfterwards() {
    Issuer issuer = start(REMOTE);
    clock.advance(PERIOD);
    for (int i = 0; i < 20; i++) {
      issuer.beforeWrite = RemoteKeysTests::refuse;
      issuer.owner.refresh();
    }
    assertThat(issuer.status().signing().unused()).containsExactly("v3");

    issuer.owner.refresh();

    assertThat(issuer.location(issuer.spare())).isEqualTo("v3");
    assertThat(kms.created).isEqualTo(3);
    assertThat(issuer.status().signing().unused()).isEmpty();
  }

  @Test
  void leavesABoundedNumberOfKeysWhenStartupFailsAgainAndAgain() throws Exception {
    for (int i = 0; i < 20; i++) {
      Issuer failing = new Issuer(REMOTE, store, kms, clock);
      failing.beforeWrite = RemoteKeysTests::refuse;
      assertThatThrownBy(failing::opened).hasMessage("permission denied");
    }

    assertThat(oracle.check(List.of(start(REMOTE)))).isOne();
    assertThat(kms.created).isLessThanOrEqualTo(11);
  }

  @Test
  void listsTheKeyOfALostRaceAndNeverUsesItOutOfOrder() {
    Issuer loser = start(REMOTE);
    Issuer winner = start(REMOTE);
    clock.advance(PERIOD);
    loser.beforeWrite = winner.owner::refresh;
    loser.owner.refresh();

    rotate(loser);

    assertThat(loser.location(loser.active())).isEqualTo("v4");
    assertThat(loser.location(loser.spare())).isEqualTo("v5");
    assertThat(loser.status().signing().unused()).containsExactly("v3");
  }

  @Test
  void replacesCompromisedKeysOnlyWithKeysThatDidNotExistBefore() throws Exception {
    Issuer issuer = start(REMOTE);
    clock.advance(PERIOD);
    issuer.beforeWrite = RemoteKeysTests::refuse;
    issuer.owner.refresh();

    issuer.perform(KeyAction.COMPROMISE, null, true);

    assertThat(issuer.location(issuer.active())).isEqualTo("v4");
    assertThat(issuer.jwkSet().getKeys()).hasSize(2);
    assertThat(oracle.check(List.of(issuer))).isOne();
  }

  @Test
  void destroysACompromisedSpareOnlyAfterARotation() throws Exception {
    Issuer issuer = start(REMOTE);
    long spare = issuer.spare();
    issuer.perform(KeyAction.COMPROMISE, spare, false);
    issuer.perform(KeyAction.SCHEDULE_DESTROY, spare, false);
    clock.advance(Duration.ofDays(7));

    issuer.perform(KeyAction.DESTROY, spare, true);
    assertThat(issuer.commands()).isEmpty();
    assertThat(issuer.attention()).singleElement().asString().contains("may still sign");

    rotate(issuer);
    Issuer restarted = start(REMOTE);
    restarted.owner.refresh();
    assertThat(restarted.commands()).containsExactly("trim 3");
    kms.run("trim 3");
    restarted.perform(KeyAction.DESTROY, spare, false);
    assertThat(restarted.key(spare).destruction().receipt().evidence())
        .containsExactly("v2 is gone.", "The store has no older generation.");
  }

  @Test
  void reopensADestructionWhenOnlyTheKmsIsRestored() throws Exception {
    Issuer issuer = start(REMOTE);
    long key = issuer.active();
    rotate(issuer);
    Map<Integer, VersionedKms.Version> backup = Map.copyOf(kms.versions);
    destroy(issuer, key);
    assertThat(issuer.key(key).destruction().receipt().evidence()).containsExactly("v1 is gone.");

    kms.restore(backup);
    Issuer restarted = start(REMOTE);
    restarted.owner.refresh();

    assertThat(restarted.attention())
        .singleElement()
        .asString()
        .contains("destruction of key " + key, "exists again in the KMS", "`trim 2`");
    kms.run("trim 2");
    restarted.owner.refresh();
    assertThat(restarted.attention()).isEmpty();
  }

  @Test
  void doesNotReportAFailureToSignAsAWrongClock() throws Exception {
    Issuer issuer =
        new Issuer(REMOTE, store, kms, Clock.offset(clock, Duration.ofHours(2))).opened();
    RotationService status = new RotationService(issuer.registry, List.of(issuer.owner), () -> "");
    assertThat(status.problems()).map(it -> it.kind().name()).containsExactly("wrong-clock");
    kms.down = true;

    assertThat(oracle.check(List.of(issuer))).isZero();

    assertThat(status.problems()).map(it -> it.kind().name()).contains("signing-failed");
  }

  @Test
  void showsAKeyThatWasMadeExportable() {
    Issuer issuer = start(REMOTE);
    kms.exportable = true;

    issuer.owner.refresh();

    assertThat(issuer.attention()).containsExactly("Keyset tokens: It is exportable.");
    assertThat(start(REMOTE).attention()).isEqualTo(issuer.attention());
  }

  @Test
  void replacesTheKeysThatStayInTheOldKmsWhenAKeysetIsImported() throws Exception {
    Issuer old = start(REMOTE);
    oracle.check(List.of(old));
    KeysetSnapshot moved = old.registry.snapshot("tokens");

    Issuer imported =
        new Issuer(
                REMOTE.startingFrom((id, template, wait) -> KeysetEditor.move(id, moved, wait)),
                new RestorableStore(clock),
                new VersionedKms(clock),
                clock)
            .opened();

    assertThat(oracle.check(List.of(imported))).isOne();
    assertThat(imported.attention()).isEmpty();
  }

  @Test
  void letsAllCallersWaitForTheKmsAtTheSameTime() throws Exception {
    Issuer issuer = start(REMOTE);
    CyclicBarrier allInside = new CyclicBarrier(16);
    kms.beforeSign =
        () -> {
          try {
            allInside.await(1, TimeUnit.MINUTES);
          } catch (Exception ex) {
            throw new IllegalStateException(ex);
          }
        };
    ExecutorService callers = Executors.newFixedThreadPool(16);
    try {
      Callable<String> sign = issuer::sign;
      for (Future<String> token : callers.invokeAll(Collections.nCopies(16, sign))) {
        assertThat(token.get()).isNotEmpty();
      }
    } finally {
      callers.shutdownNow();
    }
  }

  private Issuer start(KeysetDefinition definition) {
    return new Issuer(definition, store, kms, clock).opened();
  }

  private void rotate(Issuer issuer) {
    clock.advance(POLICY.propagation());
    issuer.perform(KeyAction.ROTATE, null, false);
  }

  private void destroy(Issuer issuer, long key) {
    oracle.revoke(key);
    issuer.perform(KeyAction.SCHEDULE_DESTROY, key, true);
    clock.advance(Duration.ofDays(7));
    issuer.perform(KeyAction.DESTROY, key, false);
    assertThat(issuer.key(key).destruction().receipt()).isNull();
    issuer.commands().forEach(kms::run);
    issuer.perform(KeyAction.DESTROY, key, false);
  }

  private static void refuse() {
    throw new LatchkeyException("permission denied", "Add a line to the policy.");
  }
}
