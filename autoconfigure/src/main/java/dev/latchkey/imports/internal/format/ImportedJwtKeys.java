package dev.latchkey.imports.internal.format;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The keys that sign an application's tokens today. The first becomes the active key, so that the
 * previous version of the application accepts the new one's tokens. Others only verify.
 */
@AccessesKeyMaterial
public final class ImportedJwtKeys implements ExistingKeys {

  private final KeySource source;
  private final List<ImportedJwtKey> keys;

  private ImportedJwtKeys(KeySource source, List<ExistingKey> keys) {
    this.source = source;
    this.keys = keys.stream().map(key -> new ImportedJwtKey(source, key)).toList();
  }

  /**
   * Reads a secret, a JWK, a JWK set, a private key or a key store.
   *
   * @param family what the keyset is for
   * @return empty if the content may be a Tink keyset
   * @throws dev.latchkey.LatchkeyException if the keys cannot be read; no message contains them
   */
  public static Optional<ExistingKeys> read(
      KeySource source, byte[] content, PrimitiveFamily family) {
    return new KeyFormats(source, family)
        .read(content)
        .map(keys -> new ImportedJwtKeys(source, withKid(keys, source)));
  }

  private static List<ExistingKey> withKid(List<ExistingKey> keys, KeySource source) {
    String kid = source.options().kid();
    List<ExistingKey> named = new ArrayList<>(keys);
    if (kid != null) {
      named.set(0, new ExistingKey(keys.get(0).material(), kid, keys.get(0).algorithm(), false));
    }
    return named;
  }

  @Override
  public Set<Long> keyIds() {
    return keys.stream().map(ImportedJwtKey::id).collect(Collectors.toSet());
  }

  @Override
  public KeysetEditor start(KeysetId keyset, KeysetTemplate template, Duration propagation) {
    requireImportable(template);
    TinkKeys.register(template.family());
    checkAgainstTodaysTokens(template);
    KeysetHandle.Builder handle = KeysetHandle.newBuilder();
    List<KeyMetadata> described = new ArrayList<>();
    for (ImportedJwtKey key : keys) {
      String algorithm = key.algorithm(template, described.isEmpty());
      handle.addEntry(KeysetHandle.importKey(key.toTink(algorithm)).withFixedId((int) key.id()));
      KeyState state = described.isEmpty() ? KeyState.ACTIVE : KeyState.RETIRED;
      described.add(
          new KeyMetadata(
              key.id(), state, key.template(algorithm).name(), propagation, 1, Map.of()));
    }
    handle.getAt(0).makePrimary();
    try {
      KeysetHandle imported = handle.build();
      // Tink tests an RSA key with a signature when it creates the primitive.
      Object ignored = TinkKeys.primitive(imported, template.family().interfaces().get(0));
      return KeysetEditor.adopt(keyset, imported, described).addSpare(template, propagation);
    } catch (GeneralSecurityException ex) {
      throw source.refuse("contains a key that cannot sign", "Export the key again.");
    }
  }

  /**
   * How a keyset that already holds the active key differs from these settings.
   *
   * @throws dev.latchkey.LatchkeyException if the settings do not match the sample token
   */
  public Optional<String> differenceFrom(KeysetSnapshot held, KeysetTemplate template) {
    requireImportable(template);
    checkAgainstTodaysTokens(template);
    return new TakeoverChecks(source, keys, template).differenceFrom(held);
  }

  private void checkAgainstTodaysTokens(KeysetTemplate template) {
    TakeoverChecks checks = new TakeoverChecks(source, keys, template);
    Optional<SampleToken> sample = SampleToken.of(source);
    sample.ifPresent(checks::requireAccepted);
    if (sample.map(token -> token.kid() == null).orElseGet(keys.get(0)::isUnnamedJwk)) {
      checks.warnOfNewName();
    }
  }

  private void requireImportable(KeysetTemplate template) {
    if (!template.name().startsWith("JWT_")) {
      throw source.refuse(
          "is not a Tink keyset, and the template %s is not for tokens".formatted(template.name()),
          "Only a keyset for tokens imports other formats. Set %1$s.template to the 'alg' in the"
              + " header of today's tokens, such as JWT_RS256_2048_F4, or name a Tink keyset.");
    }
    if (keyIds().size() < keys.size()) {
      throw source.refuse("contains the same key twice", "Remove one of its entries.");
    }
  }
}
