package dev.latchkey.key.live.internal;

import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtSignaturePrivateKey;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.RemoteKey;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.internal.token.TokenSigner;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The primitives of one keyset that applications hold: the same objects while the keys behind them
 * are replaced.
 *
 * <p>All primitives of a keyset change at the same instant, so that each understands what another
 * one encrypts, signs or authenticates.
 */
@AccessesKeyMaterial
final class LiveKeyset {

  private final PrimitiveFamily family;
  private final List<Class<?>> interfaces;
  private final Map<Class<?>, Object> primitives = new HashMap<>();
  private final CurrentGeneration current;
  private final RemoteSigner signer;
  private final UsageCounters usage = new UsageCounters();

  private volatile boolean isRaw;
  private volatile @Nullable LatchkeyException refusal;

  /**
   * @param interfaces what the keys are for: fewer than all of the family if only public keys are
   *     held
   * @param unknownKey called, on the calling thread, when a call names a key that is not held;
   *     returns whether to try again
   * @param failedKey called with the key that is named when a call fails for good
   */
  LiveKeyset(
      PrimitiveFamily family,
      List<Class<?>> interfaces,
      BooleanSupplier unknownKey,
      LongConsumer failedKey) {
    this.family = family;
    this.interfaces = interfaces;
    this.current = new CurrentGeneration(unknownKey, failedKey);
    this.signer = new RemoteSigner(unknownKey::getAsBoolean, System::nanoTime);
    for (Class<?> type : interfaces) {
      primitives.put(type, LivePrimitives.of(type, new Slot<>(current, primitives.size(), true)));
    }
  }

  /**
   * The primitive of an interface: the same object each time.
   *
   * @throws LatchkeyException if keysets of this family have no such primitive
   */
  <P> P primitive(Class<P> type) {
    Object primitive = primitives.get(type);
    if (primitive == null) {
      throw new LatchkeyException(
          "A keyset of this template does not provide %s".formatted(type.getSimpleName()),
          "It provides %s: use one of these primitives, or a keyset of another template."
              .formatted(names()));
    }
    return type.cast(primitive);
  }

  /**
   * The same primitive for re-encryption. Its decryptions are not counted: they do not show that a
   * key is still needed. Its encryptions count toward the usage limit.
   */
  <P> P primitiveToReencrypt(Class<P> type) {
    P ignored = primitive(type); // fails if there is none
    return type.cast(LivePrimitives.of(type, new Slot<>(current, interfaces.indexOf(type), false)));
  }

  /** Replaces the keyset behind every primitive with the keys of a snapshot. */
  void swap(KeysetSnapshot next) {
    swap(next.handle(), next.metadata().spare().map(KeyMetadata::id).orElse(KeyIds.NONE));
  }

  /**
   * Replaces the keyset behind every primitive. Changes nothing if it fails.
   *
   * @param spareId the key that is promoted next, or {@link KeyIds#NONE}
   * @throws LatchkeyException if the keyset holds keys of another family
   */
  void swap(KeysetHandle keyset, long spareId) {
    try {
      TokenGeneration tokens =
          isForTokens() ? new TokenGeneration(keyset, signer, usage, isRaw) : null;
      List<Object> next = new ArrayList<>();
      for (Class<?> type : interfaces) {
        next.add(create(type, keyset, tokens));
      }
      if (tokens != null) {
        next.add(tokens);
      }
      current.set(new Generation(next.toArray(), keyset, spareId, usage, refusal));
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "A keyset that must provide %s holds keys of another kind".formatted(names()),
          "Create a new keyset for another kind of keys. A keyset's template can only change to"
              + " one with the same primitives.",
          ex);
    }
  }

  /** Tink's primitive, unless the key is in a KMS or has a {@code kid} that Tink does not know. */
  private Object create(Class<?> type, KeysetHandle keyset, @Nullable TokenGeneration tokens)
      throws GeneralSecurityException {
    Key active = keyset.getPrimary().getKey();
    if (tokens != null && type == JwtPublicKeySign.class) {
      boolean unnamed = active instanceof JwtSignaturePrivateKey local && local.getKid().isEmpty();
      Optional<TokenSigner> own =
          tokens
              .signer()
              .filter(it -> active instanceof RemoteKey || (unnamed && it.kid() != null));
      if (own.isPresent()) {
        return own.get().asTink();
      }
    }
    if (active instanceof RemoteKey remote && type == PublicKeySign.class) {
      return (PublicKeySign) data -> signer.sign(remote, data);
    }
    return TinkKeys.primitive(keyset, type);
  }

  /** Lets the primitives of all later generations throw. */
  void refuseUse(LatchkeyException reason) {
    refusal = reason;
  }

  void requireUsable() {
    Generation.requireNo(refusal);
  }

  void useRawTemplate() {
    isRaw = true;
  }

  private boolean isForTokens() {
    return family == PrimitiveFamily.JWT_MAC || family == PrimitiveFamily.JWT_SIGNATURE;
  }

  TokenSignatures tokenSignatures() {
    if (!isForTokens()) {
      throw new IllegalStateException(
          "A keyset that provides %s signs no tokens".formatted(names()));
    }
    // The generation counts the key that verifies, which the token need not name.
    return new TokenSignatures(new Slot<>(current, interfaces.size(), false), family);
  }

  private String names() {
    return PrimitiveFamily.names(interfaces);
  }

  PrimitiveFamily family() {
    return family;
  }

  Generation generation() {
    return current.get();
  }

  RemoteSigner signer() {
    return signer;
  }

  UsageCounters usage() {
    return usage;
  }
}
