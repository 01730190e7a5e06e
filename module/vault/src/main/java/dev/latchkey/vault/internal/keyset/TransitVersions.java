package dev.latchkey.vault.internal.keyset;

import dev.latchkey.key.document.Closing;
import dev.latchkey.vault.internal.client.ActiveNode;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultErrors;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The versions of one Transit key, which usually only an operator may change. */
final class TransitVersions {

  private static final Logger logger = LoggerFactory.getLogger(TransitVersions.class);

  private static final Pattern VERSION = Pattern.compile("vault:v([1-9][0-9]{0,8}):.*");

  private final VaultConnection connection;
  private final String path;

  /**
   * @param path path of the key, such as {@code transit/keys/latchkey.shop.orders}
   */
  TransitVersions(VaultConnection connection, String path) {
    this.connection = connection;
    this.path = path;
  }

  static int of(String ciphertext) {
    Matcher matcher = VERSION.matcher(ciphertext);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("Not a Transit ciphertext");
    }
    return Integer.parseInt(matcher.group(1));
  }

  String path() {
    return path;
  }

  /** Creates a new version; false if permission is denied. */
  boolean rotate() {
    return change("/rotate", Map.of());
  }

  /** Disables all versions before this one; false if permission is denied. */
  boolean raiseMinimum(int version) {
    return change(
        "/config", Map.of("min_decryption_version", version, "min_encryption_version", version));
  }

  /** Permanently removes all versions before this one; false if permission is denied. */
  boolean trim(int version) {
    return change("/trim", Map.of("min_available_version", version));
  }

  /** The first available version; empty if the token may not read the key. */
  OptionalInt firstAvailable() {
    VaultAnswer answer = read();
    if (answer.isDenied()) {
      return OptionalInt.empty();
    }
    if (answer.status() != 200) {
      throw errors("read", "", "read").of(answer);
    }
    warnIfExportable(answer, path);
    return OptionalInt.of(answer.body().at("/data/min_available_version").asInt(0));
  }

  /** A copy of the key outside of Vault opens documents, and outlives the key's destruction. */
  static boolean warnIfExportable(VaultAnswer key, String path) {
    boolean exportable =
        key.body().at("/data/exportable").asBoolean(false)
            || key.body().at("/data/allow_plaintext_backup").asBoolean(false);
    if (exportable) {
      logger.warn(
          "The Transit key {} can be exported: copies outside of Vault open the keyset, and remain"
              + " after its keys are destroyed",
          path);
    }
    return exportable;
  }

  /**
   * What an operator still has to do until the key refuses everything that it encrypted before a
   * time.
   *
   * @param stored the version that encrypted the newest document
   */
  Closing closing(Instant before, int stored) {
    VaultAnswer answer = read();
    if (answer.status() != 200) {
      throw errors("read", "", "read").of(answer);
    }
    JsonNode key = answer.body().path("data");
    OptionalInt first =
        key.path("keys").properties().stream()
            .filter(version -> createdAt(version.getValue()).isAfter(before))
            .mapToInt(version -> Integer.parseInt(version.getKey()))
            .min();
    if (first.isEmpty()) {
      int next = key.path("latest_version").asInt(stored) + 1;
      return new Closing(false, List.of(commandToRotate(), commandToRaiseMinimum(next)));
    }
    boolean isRaised = key.path("min_decryption_version").asInt(0) >= first.getAsInt();
    return new Closing(
        stored < first.getAsInt(),
        isRaised ? List.of() : List.of(commandToRaiseMinimum(first.getAsInt())));
  }

  static Instant createdAt(JsonNode version) {
    return Instant.ofEpochSecond(version.asLong(0));
  }

  String commandToRotate() {
    return connection.address().command("write", "-f %s/rotate", path);
  }

  String commandToTrim(Object first) {
    return command("/trim min_available_version=%s".formatted(first));
  }

  String commandToRaiseMinimum(Object first) {
    return command(
        "/config min_decryption_version=%s min_encryption_version=%s".formatted(first, first));
  }

  /** The policy rule that allows the token to read the key. */
  PolicyLine readRule() {
    return PolicyLine.allowing(path, "read");
  }

  /** The command with which an operator changes the key. */
  String command(String change) {
    return connection.address().command("write", "%s" + change, path);
  }

  private VaultAnswer read() {
    return new ActiveNode(connection).get(path, ResponseLimit.METADATA);
  }

  private boolean change(String operation, Object body) {
    VaultAnswer answer = connection.postIfAllowed(path + operation, body, ResponseLimit.METADATA);
    if (answer.isDenied()) {
      return false;
    }
    if (!answer.isSuccess()) {
      throw errors("change the versions of", operation, "update").of(answer);
    }
    connection.proofs().prove(); // later reads reflect the change
    return true;
  }

  private VaultErrors errors(String attempt, String operation, String capability) {
    return connection.errors(
        attempt + " the Transit key at " + path,
        path + operation,
        "Correct latchkey.store.vault.transit-mount.",
        capability);
  }
}
