package dev.latchkey.vault.internal.keyset;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.vault.internal.client.ActiveNode;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests for one Transit key, with a specific error for each response. They go to the active
 * node, except those that return a plaintext: a standby may have an outdated copy of the key.
 */
final class TransitKey {

  /** Not a ciphertext of any key: three zero bytes. */
  private static final String PROBE = "vault:v1:AAAA";

  private final VaultConnection connection;
  private final ActiveNode active;
  private final String mount;
  private final String name;
  private volatile @Nullable Instant usedAt;

  TransitKey(VaultConnection connection, String mount, String name) {
    this.connection = connection;
    this.active = new ActiveNode(connection);
    this.mount = mount;
    this.name = name;
  }

  String encrypt(byte[] plaintext, byte[] associatedData) {
    return ciphertext(encrypt(Map.of("plaintext", plaintext), associatedData));
  }

  /** Encrypts what instances will decrypt, through the active node or through this one. */
  String encryptDocument(byte[] plaintext, byte[] associatedData) {
    VaultAnswer encrypted = encrypt(Map.of("plaintext", plaintext), associatedData);
    String ciphertext = ciphertext(encrypted);
    if (active.answersAll()) {
      return ciphertext;
    }
    VaultAnswer here =
        active.postAfter(
            encrypted,
            path("decrypt"),
            with(Map.of("ciphertext", ciphertext), associatedData),
            ResponseLimit.DOCUMENT);
    if (here.status() == 400) {
      throw new LatchkeyException(
          "A standby of %s has an outdated copy of the Transit key %s (%s)"
              .formatted(connection, this, here.words()),
          ("It does not decrypt what the active node encrypts, as after a restore from backup, so"
                  + " nothing was written. Restart the standbys, or make them read the key again: `%s`.")
              .formatted(connection.address().command("write", "-f %s/rotate", path("keys"))));
    }
    if (here.status() != 200) {
      throw failure("decrypt", here);
    }
    return ciphertext;
  }

  String encryptWith(int version, byte[] plaintext, byte[] associatedData) {
    return ciphertext(
        encrypt(Map.of("plaintext", plaintext, "key_version", version), associatedData));
  }

  private VaultAnswer encrypt(Map<String, Object> body, byte[] associatedData) {
    VaultAnswer answer = post("encrypt", body, associatedData);
    if (answer.status() != 200) {
      throw failure("encrypt", answer);
    }
    return answer;
  }

  private static String ciphertext(VaultAnswer answer) {
    return answer.body().at("/data/ciphertext").asString("");
  }

  /** Whether Vault rejects a ciphertext because its key version is below the minimum. */
  boolean rejectsAsTooOld(String ciphertext, byte[] associatedData) {
    VaultAnswer answer = post("decrypt", Map.of("ciphertext", ciphertext), associatedData);
    boolean rejected = answer.status() == 400 && answer.says("too old");
    if (answer.status() != 200 && !rejected) {
      throw failure("decrypt", answer);
    }
    return rejected;
  }

  /** Whether Vault rejects encryption with a version because it is below the minimum. */
  boolean rejectsEncryptionWith(int version, byte[] plaintext, byte[] associatedData) {
    VaultAnswer answer =
        post("encrypt", Map.of("plaintext", plaintext, "key_version", version), associatedData);
    boolean rejected = isBelowMinimum(answer);
    if (answer.status() != 200 && !rejected && !answer.says("no such key version")) {
      throw failure("encrypt", answer);
    }
    return rejected;
  }

  private static boolean isBelowMinimum(VaultAnswer answer) {
    return answer.status() == 400 && answer.says("minimum encryption key version");
  }

  /**
   * Decrypts a ciphertext.
   *
   * @throws GeneralSecurityException if the ciphertext does not authenticate
   */
  byte[] decrypt(String ciphertext, byte[] associatedData) throws GeneralSecurityException {
    VaultAnswer answer = decryptOnAnyNode(ciphertext, associatedData);
    if (answer.status() == 400
        && (answer.says("message authentication failed") || answer.says("invalid ciphertext"))) {
      throw new GeneralSecurityException(
          "Transit key %s cannot decrypt the ciphertext: %s".formatted(this, answer.words()));
    }
    if (answer.status() != 200) {
      throw failure("decrypt", answer);
    }
    return Base64.getDecoder().decode(answer.body().at("/data/plaintext").asString(""));
  }

  /** Checks with a decryption, because an encryption request creates a missing key. */
  boolean exists() {
    VaultAnswer answer = post("decrypt", Map.of("ciphertext", PROBE), new byte[1]);
    if (answer.status() != 400) {
      throw failure("decrypt", answer);
    }
    return !answer.says("encryption key not found");
  }

  /** Whether a ciphertext still decrypts. */
  boolean opens(String ciphertext, byte[] associatedData) {
    VaultAnswer answer = decryptOnAnyNode(ciphertext, associatedData);
    if (answer.status() != 200 && answer.status() != 400) {
      throw failure("decrypt", answer);
    }
    return answer.isSuccess();
  }

  /** The command with which an operator creates the key. */
  String commandToCreate() {
    return connection.address().command("write", "-f %s", path("keys"));
  }

  VaultAnswer read() {
    return active.get(path("keys"), ResponseLimit.METADATA);
  }

  boolean warnIfExportable(VaultAnswer key) {
    return TransitVersions.warnIfExportable(key, path("keys"));
  }

  /** Creates the key if it does not exist; Vault leaves an existing key unchanged. */
  void create() {
    VaultAnswer answer =
        connection.post(path("keys"), Map.of("type", "aes256-gcm96"), ResponseLimit.METADATA);
    if (answer.isDenied()) {
      throw new LatchkeyException(
          "The Transit key %s does not exist in %s, and the application may not create it"
              .formatted(this, connection),
          "Create it as an operator:\n  %s\n\nOr let the application create it. %s"
              .formatted(
                  commandToCreate(),
                  connection.howToGrant(PolicyLine.allowing(path("keys"), "update"))));
    }
    if (!answer.isSuccess()) {
      throw failure("keys", answer);
    }
    connection.proofs().prove(); // later requests find the key on every node
  }

  /** When it last encrypted or decrypted here, by Vault's clock; null if that is unknown. */
  @Nullable Instant usedAt() {
    return usedAt;
  }

  /** It is missing, while this instance has the keyset in memory. */
  LatchkeyException lost() {
    return Remedy.act(
            Text.of(
                "DO NOT RESTART: create it. This instance then rewraps the keyset within five minutes, or when you %s.",
                Request.rewrap().onInstance()))
        .run(List.of(commandToCreate()))
        .failure(
            fix ->
                new LatchkeyException(
                    "The Transit key %s no longer exists in %s".formatted(this, connection), fix));
  }

  LatchkeyException missing() {
    return new LatchkeyException(
        "The Transit key %s does not exist in %s".formatted(this, connection),
        LostKeys.ADVICE
            + " You can also restore a backup of the server: a new key decrypts nothing."
            + " If it is new, create it: `%s`.".formatted(commandToCreate()));
  }

  private VaultAnswer post(String operation, Map<String, Object> body, byte[] associatedData) {
    return used(active.post(path(operation), with(body, associatedData), ResponseLimit.DOCUMENT));
  }

  private VaultAnswer decryptOnAnyNode(String ciphertext, byte[] associatedData) {
    Map<String, Object> body = with(Map.of("ciphertext", ciphertext), associatedData);
    return used(connection.post(path("decrypt"), body, ResponseLimit.DOCUMENT));
  }

  private static Map<String, Object> with(Map<String, Object> body, byte[] associatedData) {
    Map<String, Object> complete = new LinkedHashMap<>(body);
    if (associatedData.length > 0) {
      complete.put("associated_data", associatedData);
    }
    return complete;
  }

  private VaultAnswer used(VaultAnswer answer) {
    if (answer.isSuccess()) {
      usedAt = answer.date();
    }
    return answer;
  }

  private LatchkeyException failure(String operation, VaultAnswer answer) {
    if (answer.says("encryption key not found")) {
      return missing();
    }
    if (isBelowMinimum(answer)) {
      return new LatchkeyException(
          "The Transit key %s in %s no longer encrypts with its older versions"
              .formatted(this, connection),
          "Lower the minimum for now: `%s`."
              .formatted(
                  connection
                      .address()
                      .command("write", "%s/config min_encryption_version=0", path("keys"))));
    }
    if (answer.says("too old")) {
      return new LatchkeyException(
          "The Transit key %s in %s no longer decrypts what its older versions encrypted"
              .formatted(this, connection),
          "Lower the minimum: `%s`."
              .formatted(
                  connection
                      .address()
                      .command("write", "%s/config min_decryption_version=1", path("keys"))));
    }
    if (answer.says("key derivation") || answer.says("non-AEAD")) {
      return new LatchkeyException(
          "The Transit key %s in %s does not support associated data (%s)"
              .formatted(this, connection, answer.words()),
          "Create it with defaults, without 'derived' and 'type': `%s`."
              .formatted(commandToCreate()));
    }
    return connection
        .errors(
            (operation.equals("keys") ? "create" : operation + " with")
                + " the Transit key "
                + this,
            path(operation),
            "Mount one (`%s`), or correct"
                    .formatted(
                        connection.address().command("secrets enable", "-path=%s transit", mount))
                + " latchkey.store.vault.transit-mount.",
            "update")
        .of(answer);
  }

  private String path(String operation) {
    return mount + "/" + operation + "/" + name;
  }

  @Override
  public String toString() {
    return mount + "/" + name;
  }
}
