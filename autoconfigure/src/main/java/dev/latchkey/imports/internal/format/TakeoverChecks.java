package dev.latchkey.imports.internal.format;

import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.token.TokenKey;
import java.util.List;
import java.util.Optional;

/** Compares the key that an import's settings describe with today's tokens, and with a keyset. */
@AccessesKeyMaterial
final class TakeoverChecks {

  private final KeySource source;
  private final List<ImportedJwtKey> keys;
  private final ImportedJwtKey active;
  private final KeysetTemplate template;

  TakeoverChecks(KeySource source, List<ImportedJwtKey> keys, KeysetTemplate template) {
    this.source = source;
    this.keys = keys;
    this.active = keys.get(0);
    this.template = template;
  }

  /** Fails, naming the setting to correct, unless every party would still accept the token. */
  void requireAccepted(SampleToken token) {
    if (!active.hasSigned(token)) {
      throw keys.stream().anyMatch(key -> key.hasSigned(token))
          ? source.refuse(
              "contains the key of import-sample-token, but import-alias names another key",
              "Set %1$s.import-alias to the key that signs today, or use a newer token.")
          : source.refuse(
              "does not contain the %s key that signed import-sample-token"
                  .formatted(token.algorithm()),
              "Use a token and a key from the same environment. If the application hashes or otherwise transforms its secret, import the resulting bytes, with import-encoding=hex.");
    }
    TokenKey key = configured();
    if (!key.algorithm().equals(token.algorithm())) {
      throw source.refuse(
          "would be imported for %s, but import-sample-token has %s"
              .formatted(key.algorithm(), token.algorithm()),
          active.howToUse(token.algorithm()));
    }
    String kid = token.kid();
    boolean unnamed = key.kid() == null && template.name().endsWith("_RAW");
    if (kid != null && name(key).filter(name -> unnamed || !name.equals(kid)).isPresent()) {
      throw source.refuse(
          "would get another 'kid' than import-sample-token has",
          "Set %1$s.import-kid to the 'kid' in the header of the token, which is the Base64 text before the first dot.");
    }
  }

  /** Warns if a key whose tokens have no {@code kid} today will sign with its thumbprint. */
  void warnOfNewName() {
    if (template.name().endsWith("_RAW") || !active.suits(template)) {
      return;
    }
    Optional.of(configured())
        .filter(key -> key.kid() == null)
        .flatMap(TokenKey::thumbprint)
        .ifPresent(
            thumbprint ->
                source.warn(
                    "has no 'kid' today, but new tokens have the 'kid' " + thumbprint,
                    "A verifier with a fixed JWK set, such as the previous version's own JWKSource, rejects them until its key has that 'kid'. Once every such verifier has it, set %1$s.import-kid to it."));
  }

  /** How a keyset that holds the key differs from what an import would create now. */
  Optional<String> differenceFrom(KeysetSnapshot held) {
    return TokenKey.enabledIn(held.handle()).stream()
        .filter(stored -> stored.id() == active.id())
        .findFirst()
        .flatMap(stored -> differenceFrom(stored, held.metadata().find(stored.id()).orElseThrow()));
  }

  private Optional<String> differenceFrom(TokenKey stored, KeyMetadata life) {
    if (!life.times().containsKey(KeyState.ACTIVE)) {
      return Optional.of("as a retired key, but import-alias now names it as the key that signs");
    }
    // A template for another type of key can only be meant for new keys.
    TokenKey wanted = active.suits(template) ? configured() : active.forTokens(stored.algorithm());
    if (!wanted.algorithm().equals(stored.algorithm())) {
      return Optional.of(
          "for %s, but the template or the JWK now says %s"
              .formatted(stored.algorithm(), wanted.algorithm()));
    }
    return name(wanted).equals(name(stored))
        ? Optional.empty()
        : Optional.of(
            "with %s, but import-kid or the JWK now gives it %s"
                .formatted(kid(stored), kid(wanted)));
  }

  private TokenKey configured() {
    return active.forTokens(active.algorithm(template, true));
  }

  private static Optional<String> name(TokenKey key) {
    return Optional.ofNullable(key.kid()).or(key::thumbprint);
  }

  private static String kid(TokenKey key) {
    return name(key).map("the kid '%s'"::formatted).orElse("no kid");
  }
}
