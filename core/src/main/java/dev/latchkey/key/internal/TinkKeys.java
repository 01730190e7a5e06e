package dev.latchkey.key.internal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeyTemplates;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.Parameters;
import com.google.crypto.tink.PrivateKey;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.AeadWrapper;
import com.google.crypto.tink.aead.AesGcmKeyManager;
import com.google.crypto.tink.config.GlobalTinkFlags;
import com.google.crypto.tink.daead.DeterministicAeadConfig;
import com.google.crypto.tink.hybrid.HybridConfig;
import com.google.crypto.tink.jwt.JwtMacConfig;
import com.google.crypto.tink.jwt.JwtSignatureConfig;
import com.google.crypto.tink.mac.MacConfig;
import com.google.crypto.tink.prf.PrfConfig;
import com.google.crypto.tink.signature.SignatureConfig;
import com.google.crypto.tink.streamingaead.StreamingAeadConfig;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What Latchkey asks of Tink: registration, key parameters and primitives. */
@AccessesKeyMaterial
public final class TinkKeys {

  /** Advice for keys that the JDK lacks. For post-quantum keys, Conscrypt's jar is not enough. */
  public static final String REGISTER_PROVIDER =
      "Add org.conscrypt:conscrypt-openjdk-uber, and call Security.addProvider(Conscrypt.newProvider()) before the application starts.";

  private static final Pattern AES_GCM = Pattern.compile("AES\\d+_GCM(_RAW)?");

  private TinkKeys() {}

  /**
   * Registers one family with Tink and no other, since each costs tens of milliseconds the first
   * time. Needed before a key is generated or a keyset is parsed.
   */
  public static void register(PrimitiveFamily family) {
    Registration.valueOf(family.name()).ensure();
  }

  private static void register(KeysetTemplate template) {
    if (AES_GCM.matcher(template.name()).matches()) {
      Registration.AES_GCM.ensure();
    } else {
      register(template.family());
    }
  }

  /**
   * Registers what all keys of a keyset need. Needed before its bytes are parsed.
   *
   * @throws IllegalArgumentException if the template of a key is unknown
   */
  public static void register(KeysetMetadata keyset) {
    try {
      keyset.keys().stream()
          .map(KeyMetadata::template)
          .distinct()
          .map(KeysetTemplate::of)
          .forEach(TinkKeys::register);
    } catch (LatchkeyException ex) {
      throw new IllegalArgumentException(ex.getMessage(), ex);
    }
  }

  /**
   * The parameters from which Tink generates a key of a template.
   *
   * @throws LatchkeyException if this Java runtime or this version of Tink does not support them
   */
  public static Parameters parameters(KeysetTemplate template) {
    register(template);
    try {
      Parameters parameters = KeyTemplates.get(template.name()).toParameters();
      if (template.needsProvider()) {
        KeysetHandle key = KeysetHandle.generateNew(parameters, RegistryConfiguration.get());
        for (Class<?> type : template.family().interfaces()) {
          Object ignored = primitive(key, type);
        }
      }
      return parameters;
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "Keys of template '%s' cannot be used in this Java runtime".formatted(template.name()),
          template.needsProvider()
              ? "Use another template, or register a security provider that supports it. "
                  + REGISTER_PROVIDER
              : "Use Tink 1.24 or later, and in FIPS mode a template that FIPS 140-2 allows.",
          ex);
    }
  }

  /**
   * The template that creates keys with these parameters. Every family must be registered.
   *
   * @param preferred returned if several templates match
   */
  public static Optional<KeysetTemplate> templateOf(
      Parameters parameters, KeysetTemplate preferred) {
    return Stream.concat(Stream.of(preferred.name()), KeysetTemplate.names().stream())
        .filter(name -> creates(name, parameters))
        .findFirst()
        .map(KeysetTemplate::of);
  }

  private static boolean creates(String template, Parameters parameters) {
    try {
      return KeyTemplates.get(template).toParameters().equals(parameters);
    } catch (GeneralSecurityException ex) {
      return false; // unknown in this Java runtime, so no key of it was parsed
    }
  }

  /** How many bytes an {@code Aead} adds to a plaintext, measured with a throwaway key. */
  public static int overhead(Parameters aead) throws GeneralSecurityException {
    return primitive(KeysetHandle.generateNew(aead, RegistryConfiguration.get()), Aead.class)
        .encrypt(new byte[0], new byte[0])
        .length;
  }

  public static <P> P primitive(KeysetHandle keys, Class<P> type) throws GeneralSecurityException {
    return (PrimitiveFamily.needsPublicKeysOnly(type) ? publicHalf(keys) : localKeys(keys))
        .getPrimitive(RegistryConfiguration.get(), type);
  }

  /** Tink has no primitive for a key in a KMS. Those only sign, and only as the primary key. */
  private static KeysetHandle localKeys(KeysetHandle keys) throws GeneralSecurityException {
    return remoteKeys(keys).isEmpty() ? keys : alone(keys.getPrimary());
  }

  /** A keyset whose only and primary key is that of an entry. */
  public static KeysetHandle alone(KeysetHandle.Entry entry) throws GeneralSecurityException {
    return KeysetHandle.newBuilder()
        .addEntry(KeysetHandle.importKey(entry.getKey()).withFixedId(entry.getId()).makePrimary())
        .build();
  }

  static Map<Long, RemoteKey> remoteKeys(KeysetHandle keys) {
    Map<Long, RemoteKey> remote = new LinkedHashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      if (keys.getAt(i).getKey() instanceof RemoteKey key) {
        remote.put(Integer.toUnsignedLong(keys.getAt(i).getId()), key);
      }
    }
    return remote;
  }

  /** The public keys of a keyset, whether it holds the private ones or not. */
  public static KeysetHandle publicHalf(KeysetHandle keys) throws GeneralSecurityException {
    return keys.getPrimary().getKey() instanceof PrivateKey ? keys.getPublicKeysetHandle() : keys;
  }

  /** What registers a family with Tink, once: doing it again would copy all of Tink's registry. */
  private enum Registration {
    /** By far the most common keys: the rest of their family would cost three times as much. */
    AES_GCM(
        () -> {
          AeadWrapper.register();
          AesGcmKeyManager.register(true);
        }),
    AEAD(AeadConfig::register),
    DETERMINISTIC_AEAD(DeterministicAeadConfig::register),
    STREAMING_AEAD(StreamingAeadConfig::register),
    MAC(MacConfig::register),
    PRF(PrfConfig::register),
    SIGNATURE(SignatureConfig::register),
    HYBRID(HybridConfig::register),
    JWT_MAC(JwtMacConfig::register),
    JWT_SIGNATURE(JwtSignatureConfig::register);

    private final Config config;
    private volatile boolean done;

    Registration(Config config) {
      this.config = config;
    }

    void ensure() {
      if (done) {
        return;
      }
      GlobalTinkFlags.validateKeysetsOnParsing.setValue(true);
      try {
        config.register();
        done = true;
      } catch (GeneralSecurityException ex) {
        throw new IllegalStateException("Tink cannot be initialized for " + this, ex);
      }
    }

    @FunctionalInterface
    private interface Config {
      void register() throws GeneralSecurityException;
    }
  }
}
