package dev.latchkey.vault.internal.keyset;

import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.SigningAlgorithm.Scheme;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What Transit shows of a key that signs. It omits the versions below {@code
 * min_decryption_version}, although they exist until they are trimmed.
 *
 * @param data a missing node if the key does not exist
 */
record SigningKeyVersions(TransitSigningKey key, JsonNode data) {

  /** The bytes that X.509 puts before the 32 bytes of an Ed25519 key (RFC 8410, section 4). */
  private static final String ED25519_PREFIX = "302a300506032b6570032100";

  boolean exists() {
    return !data.isMissingNode();
  }

  int latest() {
    return number("latest_version");
  }

  int firstAvailable() {
    return Math.max(1, number("min_available_version"));
  }

  int number(String setting) {
    return data.path(setting).asInt(0);
  }

  /** The first version that signs: each of the two minimums disables the versions below it. */
  int firstEnabled() {
    return Math.max(number("min_decryption_version"), number("min_encryption_version"));
  }

  boolean isExportable() {
    return data.path("exportable").asBoolean(false)
        || data.path("allow_plaintext_backup").asBoolean(false);
  }

  List<Listed> versions() {
    String exportable = isExportable() ? exportable() : null;
    return IntStream.rangeClosed(firstAvailable(), latest())
        .mapToObj(
            version ->
                new Listed(
                    reference(version),
                    publicKey(version),
                    createdAt(version),
                    disabled(version),
                    exportable))
        .toList();
  }

  Optional<Listed> find(SigningKey wanted) {
    return versions().stream().filter(listed -> listed.is(wanted)).findFirst();
  }

  SigningKey latestKey() {
    PublicKey publicKey = publicKey(latest());
    if (publicKey == null) {
      throw invalid(latest(), null);
    }
    return new SigningKey(reference(latest()), key.algorithm(), publicKey);
  }

  private String reference(int version) {
    return key + ":" + version;
  }

  private JsonNode version(int version) {
    return data.path("keys").path(Integer.toString(version));
  }

  private @Nullable PublicKey publicKey(int version) {
    String text = version(version).path("public_key").asString("");
    if (text.isEmpty()) {
      return null;
    }
    try {
      byte[] bytes = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
      return key.algorithm()
          .publicKey(
              key.algorithm().scheme() == Scheme.ED25519
                  ? Bytes.concat(HexFormat.of().parseHex(ED25519_PREFIX), bytes)
                  : bytes);
    } catch (IllegalArgumentException | GeneralSecurityException ex) {
      throw invalid(version, ex);
    }
  }

  private LatchkeyException invalid(int version, @Nullable Exception cause) {
    return new LatchkeyException(
        "%s returned an invalid public key for %s".formatted(key.connection(), reference(version)),
        "Check the Transit key: `%s`.".formatted(key.command("read", "")),
        cause);
  }

  private @Nullable Instant createdAt(int version) {
    try {
      return OffsetDateTime.parse(version(version).path("creation_time").asString("")).toInstant();
    } catch (DateTimeParseException ex) {
      return null;
    }
  }

  private @Nullable String disabled(int version) {
    if (data.path("soft_deleted").asBoolean(false)) {
      return "The Transit key %s is soft-deleted.\nRestore it: `%s`."
          .formatted(
              key,
              key.connection().address().command("write", "-f %s/soft-delete-restore", key.path()));
    }
    return version >= firstEnabled()
        ? null
        : "The minimum version of the Transit key %s was raised to %s.\nTo sign with version %s again, run `%s`."
            .formatted(
                key,
                firstEnabled(),
                version,
                key.command(
                    "write",
                    "/config min_decryption_version=%1$s min_encryption_version=%1$s"
                        .formatted(version)));
  }

  private String exportable() {
    return ("The Transit key %s is exportable, or allows plaintext backups, so its private keys can"
            + " leave the server.\nReplace it while signing continues:"
            + " (1) Set the keyset's property 'private-keys' to 'local', and deploy."
            + " (2) Run the action 'rotate' twice, each time once the next key is ready."
            + " If keys may have been exported, run 'compromise' instead, which rejects all their signatures."
            + " (3) Once the active key is local on every instance, delete the Transit key: %s. That cannot be undone, and an instance that still uses it stops signing."
            + " (4) Set the property to 'kms' again, deploy, and rotate.")
        .formatted(key, key.commandsToDelete());
  }
}
