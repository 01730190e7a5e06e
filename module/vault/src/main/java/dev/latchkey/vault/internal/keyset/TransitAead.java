package dev.latchkey.vault.internal.keyset;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.util.Bytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.vault.internal.client.VaultAnswer;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A Transit key as an {@link Aead}. The first use verifies that the engine authenticates associated
 * data: an engine that ignores it would decrypt the document of one keyset as that of another.
 *
 * <p>A ciphertext is Transit's text in its only canonical form: Base64 that just a lenient decoder
 * accepts is rejected.
 */
@AccessesKeyMaterial
final class TransitAead implements Aead {

  private static final Pattern CIPHERTEXT = Pattern.compile("vault:v[1-9][0-9]{0,8}:(.+)");

  /** Verify a key while its first document is decrypted, since startup waits for that. */
  private static final ThreadFactory CHECKS = DaemonThreads.named("latchkey-transit");

  private final TransitKey key;
  private volatile boolean verified;
  private volatile boolean exportable;
  private volatile @Nullable Use encrypted;
  private volatile @Nullable Use document;

  TransitAead(TransitKey key) {
    this.key = key;
  }

  @Override
  public byte[] encrypt(byte[] plaintext, byte @Nullable [] associatedData) {
    byte[] bound = orEmpty(associatedData);
    if (!verified && !key.exists()) {
      throw key.missing();
    }
    String ciphertext = encrypted(plaintext, bound);
    if (!isCanonical(ciphertext)) {
      throw new LatchkeyException(
          "Transit key %s returned an unknown ciphertext format".formatted(key),
          "Check the version of the server: expected 'vault:vN:' followed by Base64.");
    }
    if (!verified) {
      verify(ciphertext, plaintext, bound);
    }
    encrypted = new Use(ciphertext, Bytes.copyFrom(bound), key.usedAt());
    return ciphertext.getBytes(US_ASCII);
  }

  /** Vault denies an encryption with a missing key, since that would create it. */
  private String encrypted(byte[] plaintext, byte[] bound) {
    try {
      return key.encryptDocument(plaintext, bound);
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      throw isGone() ? key.lost() : ex;
    }
  }

  private boolean isGone() {
    try {
      return !key.exists();
    } catch (LatchkeyException ex) {
      return false; // the first failure says more
    }
  }

  @Override
  public byte[] decrypt(byte[] ciphertext, byte @Nullable [] associatedData)
      throws GeneralSecurityException {
    byte[] bound = orEmpty(associatedData);
    String text = new String(ciphertext, US_ASCII);
    if (!isCanonical(text)) {
      throw new GeneralSecurityException("not a Transit ciphertext");
    }
    byte[] plaintext = verified ? key.decrypt(text, bound) : decryptAndVerify(text, bound);
    document = new Use(text, Bytes.copyFrom(bound), key.usedAt());
    return plaintext;
  }

  private byte[] decryptAndVerify(String text, byte[] bound) throws GeneralSecurityException {
    CompletableFuture<Boolean> binds =
        CompletableFuture.supplyAsync(
            () -> bindsAssociatedData(text, bound), task -> CHECKS.newThread(task).start());
    byte[] plaintext = key.decrypt(text, bound);
    try {
      requireBinding(binds.join());
    } catch (CompletionException ex) {
      throw ex.getCause() instanceof LatchkeyException failure ? failure : ex;
    }
    return plaintext;
  }

  void createIfAbsent() {
    if (key.exists()) {
      read();
    } else {
      key.create();
    }
    if (!verified) {
      byte[] test = "test".getBytes(US_ASCII);
      verify(key.encrypt(test, test), test, test);
    }
  }

  /** The store has a document with this ciphertext, which the key has just created. */
  void stored(String ciphertext) {
    Use last = encrypted;
    document = last != null && last.ciphertext().equals(ciphertext) ? last : null;
  }

  /**
   * Looks up the newest version. A key that was deleted and created again repeats its numbers, but
   * does not open the document: its version has another name until that is rewrapped.
   *
   * @throws LatchkeyException if the key does not exist
   */
  String newestVersion() {
    JsonNode data = read();
    int version = data.path("latest_version").asInt(0);
    if (version == 0) {
      return versionThatEncrypts();
    }
    Use last = document;
    Instant createdAt = TransitVersions.createdAt(data.at("/keys/" + version));
    return name(version, last != null && last.version() == version && last.isBefore(createdAt));
  }

  /** For a token that may not read the key. An encryption could create a missing one. */
  private String versionThatEncrypts() {
    Use last = document;
    boolean opens =
        last != null && key.opens(last.ciphertext(), last.associatedData().toByteArray());
    if (!opens && !key.exists()) {
      throw key.lost();
    }
    int version = TransitVersions.of(key.encrypt(new byte[0], new byte[0]));
    return name(version, last != null && last.version() == version && !opens);
  }

  private static String name(int version, boolean recreated) {
    return recreated ? version + " of a new key" : Integer.toString(version);
  }

  /** Warns once of a key that can leave Vault. An operator may allow that at any time. */
  private JsonNode read() {
    VaultAnswer answer = key.read();
    exportable = exportable || key.warnIfExportable(answer);
    return answer.body().path("data");
  }

  /** A ciphertext, and a time at which the key could decrypt it, if that is known. */
  private record Use(String ciphertext, Bytes associatedData, @Nullable Instant at) {

    int version() {
      return TransitVersions.of(ciphertext);
    }

    boolean isBefore(Instant time) {
      return at != null && at.isBefore(time);
    }
  }

  private void verify(String ciphertext, byte[] plaintext, byte[] associatedData) {
    try {
      if (!Arrays.equals(key.decrypt(ciphertext, associatedData), plaintext)) {
        throw new LatchkeyException(
            "Transit key %s does not return the plaintext that it encrypted".formatted(key),
            "Check for a proxy between the application and the server that changes responses.");
      }
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "Transit key %s cannot decrypt what it encrypted".formatted(key),
          "Set its min_encryption_version to 0, and check the server's log.",
          ex);
    }
    requireBinding(bindsAssociatedData(ciphertext, associatedData));
  }

  /** Whether a ciphertext does not decrypt with other associated data than its own. */
  private boolean bindsAssociatedData(String ciphertext, byte[] associatedData) {
    byte[] other = Arrays.copyOf(associatedData, associatedData.length + 1);
    other[associatedData.length] = 1;
    try {
      key.decrypt(ciphertext, other);
      return false;
    } catch (GeneralSecurityException ex) {
      return true;
    }
  }

  /**
   * @param binds the same for a ciphertext that decrypts with its own
   */
  private void requireBinding(boolean binds) {
    if (!binds) {
      throw new LatchkeyException(
          "Transit key %s ignores associated data".formatted(key),
          "Use a server that supports 'associated_data' (Vault 1.13 or newer, any OpenBao), and a"
              + " key of type aes256-gcm96 that is not derived.");
    }
    verified = true;
  }

  private static boolean isCanonical(String ciphertext) {
    Matcher matcher = CIPHERTEXT.matcher(ciphertext);
    if (!matcher.matches()) {
      return false;
    }
    try {
      byte[] bytes = Base64.getDecoder().decode(matcher.group(1));
      return Base64.getEncoder().encodeToString(bytes).equals(matcher.group(1));
    } catch (IllegalArgumentException ex) {
      return false;
    }
  }

  private static byte[] orEmpty(byte @Nullable [] associatedData) {
    return associatedData == null ? new byte[0] : associatedData;
  }
}
