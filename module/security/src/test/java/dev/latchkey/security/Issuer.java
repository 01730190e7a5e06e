package dev.latchkey.security;

import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.RawJwt;
import com.nimbusds.jose.jwk.JWKSet;
import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.internal.AttentionMetrics;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.test.internal.ShownProblems;
import dev.latchkey.test.internal.TestKeysets;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One instance of an application that signs tokens. The test refreshes it. */
final class Issuer {

  static final KeysetId TOKENS = new KeysetId("shop", "tokens");

  final KeysetRegistry registry;
  final KeysetOwner owner;

  /** Runs once, just before this instance next writes the keyset. */
  volatile Runnable beforeWrite = () -> {};

  Issuer(KeysetDefinition definition, KeysetStore store, KeyEncryptionKeys kms, Clock clock) {
    registry = new KeysetRegistry(Map.of(TOKENS.name(), definition.template().family()));
    owner =
        new TestKeysets(new Intercepted(store), kms)
            .publishingIn(PublicHalves.nextTo(store))
            .owner(definition, registry, clock, event -> {});
  }

  static KeysetDefinition local(String template, RotationPolicy policy) {
    return TestKeysets.own(TOKENS, KeysetTemplate.of(template), policy, true, null);
  }

  Issuer opened() {
    owner.open();
    return this;
  }

  String sign() throws GeneralSecurityException {
    return registry
        .primitive(TOKENS.name(), JwtPublicKeySign.class)
        .signAndEncode(RawJwt.newBuilder().setSubject("alice").withoutExpiration().build());
  }

  /** What the application serves. */
  JWKSet jwkSet() throws ParseException {
    return JWKSet.parse(JwkSets.of(registry.snapshot(TOKENS.name())));
  }

  List<String> attention() {
    RotationService status = new RotationService(registry, List.of(owner), () -> "test");
    ProblemList problems = new ProblemList(List.of(status), UnaryOperator.identity());
    Clock clock = Clock.systemUTC();
    try (Followers followers = new Followers(clock)) {
      RotatingSecrets none =
          new RotatingSecrets(
              List.of(),
              prefix -> new MemorySecretSource(),
              Duration.ofMinutes(1),
              followers,
              clock,
              event -> {});
      return new ShownProblems(
              () ->
                  RotationDescriptor.describing(
                          status,
                          Map.of(),
                          List.of(),
                          Map.of(),
                          problems.current(),
                          null,
                          null,
                          List.of())
                      .attention(),
              new RotationHealthIndicator(
                  status, none, RotatingCertificates.NONE, Optional::empty, problems),
              ShownProblems.registryOf(new AttentionMetrics(problems)))
          .attention();
    }
  }

  void perform(KeyAction action, @Nullable Long key, boolean force) {
    owner.perform(action, key, force, "alice");
  }

  KeysetStatus status() {
    return owner.status();
  }

  long active() {
    return status().metadata().active().id();
  }

  long spare() {
    return status().metadata().spare().orElseThrow().id();
  }

  KeyMetadata key(long id) {
    return status().metadata().find(id).orElseThrow();
  }

  String location(long id) {
    return status().signing().privateKeys().get(id);
  }

  /** What the destructions of keys require of an operator. */
  List<String> commands() {
    return status().openDestructions().values().stream()
        .flatMap(open -> open.commands().stream())
        .toList();
  }

  /** The process ends in the middle of an operation. */
  static final class Crash extends Error {}

  private final class Intercepted implements KeysetStore {

    private final KeysetStore store;

    Intercepted(KeysetStore store) {
      this.store = store;
    }

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      return store.load(keyset);
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      Runnable once = beforeWrite;
      beforeWrite = () -> {};
      once.run();
      return store.save(keyset, content, expectedGeneration);
    }

    @Override
    public Erased erase(KeysetId keyset, long generation) {
      return store.erase(keyset, generation);
    }

    @Override
    public String location(KeysetId keyset) {
      return store.location(keyset);
    }
  }
}
