package dev.latchkey.vault.internal.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.vault.internal.client.ReadProof;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultErrors;
import dev.latchkey.vault.internal.kv.Mount;
import dev.latchkey.vault.internal.kv.VersionedKeyValues;
import dev.latchkey.vault.internal.kv.VersionedKeyValues.Version;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Reads a path in the way that its engine requires, and detects the kind of the secret. */
record EngineReader(VaultConnection connection, VaultLeases leases, UsedRules used) {

  private static final TypeReference<LinkedHashMap<String, @Nullable Object>> FIELDS =
      new TypeReference<>() {};

  Optional<SecretValue> read(Mount mount, String path, @Nullable String version) {
    if (mount.isVersionedKeyValue()) {
      Optional<Version> read =
          values(mount).read(mount.rest(path), version == null ? null : Long.valueOf(version));
      used.addRead(mount.apiPath("data", path));
      return read.map(found -> value(path, found, found.provedAt() != null));
    }
    if (version != null) {
      throw new LatchkeyException(
          "%s has no version %s: the engine at %s in %s is %s, which stores no versions"
              .formatted(
                  path,
                  version,
                  mount.path(),
                  connection,
                  mount.isKeyValue() ? "KV version 1" : "of type '%s'".formatted(mount.type())),
          mount.isKeyValue()
              ? "Remove ?version, or enable versioning: `%s`."
                  .formatted(
                      connection.address().command("kv enable-versioning", "%s/", mount.path()))
              : "Remove ?version.");
    }
    Optional<SecretValue> read =
        mount.isKeyValue() ? keyValue(path) : Optional.of(dynamic(mount, path));
    used.addRead(path);
    return read;
  }

  Optional<SecretValue> readNewest(Mount mount, String path) {
    if (!mount.isVersionedKeyValue()) {
      return read(mount, path, null);
    }
    ReadProof proof = connection.proofs().current();
    Optional<Version> read = values(mount).readNewest(mount.rest(path), proof);
    used.addRead(mount.apiPath("data", path));
    return read.map(found -> value(path, found, proof.proves()));
  }

  private static SecretValue value(String path, Version found, boolean proved) {
    SecretValue value =
        SecretValue.keyValue(path, fields(found.data()), found.number(), found.createdAt(), proved);
    return found.expires().isEmpty()
        ? value
        : value.withDeletion(OffsetDateTime.parse(found.expires()).toInstant());
  }

  private Optional<SecretValue> keyValue(String path) {
    ReadProof proof = connection.proofs().current();
    VaultAnswer answer = connection.get(path, null, proof.index(), ResponseLimit.SECRET);
    VaultErrors errors = errors(connection, path);
    if (answer.isNotFound() && !proof.proves()) {
      throw errors.unprovenAbsence();
    }
    if (answer.isNotFound()) {
      return Optional.empty();
    }
    return Optional.of(SecretValue.keyValue(path, data(answer, errors), 0, null, proof.proves()));
  }

  /**
   * Reads a path of an engine other than KV, which cannot say with authority that a path has no
   * value.
   */
  private SecretValue dynamic(Mount mount, String path) {
    ReadProof proof = connection.proofs().current();
    VaultAnswer answer = connection.get(path, null, proof.index(), ResponseLimit.SECRET);
    if (answer.isNotFound()) {
      throw new LatchkeyException(
          "%s has no secret at %s".formatted(connection, path),
          "Correct the path, or create the role: the engine at %s is of type '%s'."
              .formatted(mount.path(), mount.type()));
    }
    if (answer.says("unsupported operation") || answer.says("unsupported path")) {
      throw new LatchkeyException(
          "Cannot read %s: the engine at %s in %s is of type '%s', which has nothing to read there"
              .formatted(path, mount.path(), connection, mount.type()),
          "Use a path that can be read: `vault secrets list` shows the type of each engine.");
    }
    VaultErrors errors = errors(connection, path);
    if (answer.says("unknown role")) {
      throw new LatchkeyException(
          String.valueOf(errors.of(answer).getMessage()),
          "Check the path, or create the role: `%s` lists the roles."
              .formatted(connection.address().command("list", "%s/roles", mount.path())));
    }
    Map<String, @Nullable Object> fields = data(answer, errors);
    Optional<Lease> lease = leases.of(answer);
    if (lease.isPresent()) {
      VaultLeases.RULES.forEach(used::add);
      return SecretValue.leased(path, fields, lease.get());
    }
    JsonNode data = answer.body().path("data");
    if (!data.path("ttl").isNumber()) {
      return SecretValue.keyValue(path, fields, 0, null, proof.proves());
    }
    fields.remove("ttl");
    return SecretValue.staticRole(
        path,
        fields,
        instant(data.path("last_vault_rotation")),
        proof.proves(),
        Duration.ofSeconds(Math.max(0, data.path("ttl").asLong(0))));
  }

  private static Map<String, @Nullable Object> data(VaultAnswer answer, VaultErrors errors) {
    JsonNode data = answer.body().path("data");
    if (answer.status() != 200 || !data.isObject()) {
      throw errors.of(answer);
    }
    return fields(data);
  }

  VersionedKeyValues values(Mount mount) {
    return new VersionedKeyValues(connection, mount.path(), ResponseLimit.SECRET);
  }

  static VaultErrors errors(VaultConnection connection, String path) {
    return connection.errors(
        "read " + path, path, "Mount an engine there, or correct the path.", "read");
  }

  private static Map<String, @Nullable Object> fields(JsonNode data) {
    return VaultAnswer.JSON.treeToValue(data, FIELDS);
  }

  static @Nullable Instant instant(JsonNode time) {
    try {
      return OffsetDateTime.parse(time.asString("")).toInstant();
    } catch (DateTimeException ex) {
      return null;
    }
  }
}
