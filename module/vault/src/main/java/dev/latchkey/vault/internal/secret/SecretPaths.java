package dev.latchkey.vault.internal.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.Printable;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.kv.Mount;
import dev.latchkey.vault.internal.kv.Mounts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Which paths hold secrets, in which mount, and how an operator writes to them. */
record SecretPaths(VaultConnection connection, Mounts mounts, PutCommand put) {

  /** The mounts of Vault itself, which hold tokens, policies and entities, not secrets. */
  private static final Set<String> VAULTS_OWN = Set.of("auth", "cubbyhole", "identity", "sys");

  /** The types of Vault's own mounts, for paths that begin with a namespace. */
  private static final Set<String> VAULTS_OWN_TYPES =
      Set.of(
          "auth",
          "token",
          "system",
          "identity",
          "cubbyhole",
          "ns_token",
          "ns_system",
          "ns_identity",
          "ns_cubbyhole");

  Mount mountOf(String path) {
    if (VAULTS_OWN.contains(path.split("/", 2)[0])) {
      throw vaultsOwn(path);
    }
    Mount mount = mounts.of(path);
    if (VAULTS_OWN_TYPES.contains(mount.type())) {
      throw vaultsOwn(path);
    }
    if (mount.path().equals(path)) {
      throw new LatchkeyException(
          "Cannot read %s: it is a mount in %s, not a path".formatted(path, connection),
          "Add the path: `%s` lists the paths."
              .formatted(connection.address().command("kv list", "%s", path)));
    }
    return mount;
  }

  private LatchkeyException vaultsOwn(String path) {
    return new LatchkeyException(
        "Cannot read %s: it belongs to %s itself, and could reveal the application's own token"
            .formatted(path, connection),
        "Use the path of a secret: `vault secrets list` lists the secrets engines.");
  }

  /** The paths below a path of a KV engine. */
  List<String> list(String path) {
    if (path.isEmpty()) {
      throw new LatchkeyException(
          "%s has several secrets engines: name a mount".formatted(connection),
          "`vault secrets list` lists the mounts.");
    }
    Mount mount = mounts.of(path);
    String area = mount.isVersionedKeyValue() ? "/metadata" : "";
    String api = mount.path() + area + path.substring(mount.path().length());
    VaultAnswer answer =
        connection.get(api, "list=true", connection.proofs().index(), ResponseLimit.METADATA);
    if (answer.isNotFound()) {
      return List.of();
    }
    if (answer.status() != 200) {
      throw connection.errors("list " + path, api, "", "list").of(answer);
    }
    return answer
        .body()
        .at("/data/keys")
        .valueStream()
        .map(key -> path + "/" + PercentEncoding.encode(key.asString("")))
        .flatMap(
            each ->
                each.endsWith("/")
                    ? list(each.substring(0, each.length() - 1)).stream()
                    : Stream.of(each))
        .toList();
  }

  boolean mayWrite(String path) {
    Mount mount = mounts.of(path);
    return mount.isVersionedKeyValue() && withoutData(mount, path).isEmpty();
  }

  Optional<String> howToWrite(String path, String field) {
    Mount mount = mounts.of(path);
    if (!mount.isKeyValue()) {
      return Optional.of(
          "The engine at %s is of type '%s' and defines its own paths and fields: correct the path or the field."
              .formatted(mount.path(), mount.type()));
    }
    Optional<String> withoutData = withoutData(mount, path);
    if (withoutData.isPresent()) {
      return withoutData;
    }
    if (mount.isVersionedKeyValue()) {
      return Optional.of(put.advice(path, field));
    }
    return Optional.of(
        ("The engine at %s is KV version 1, where a write replaces the whole path, so all fields must"
                + " be written together. Put '%s' and every other field of the path into one JSON file,"
                + " and run `%s`.")
            .formatted(
                mount.path(),
                Printable.name(field),
                connection.address().command("kv put", "%s @fields.json", path)));
  }

  /**
   * Returns the advice for a path that is written as in Vault's API, such as {@code
   * secret/data/db}.
   */
  static Optional<String> withoutData(Mount mount, String path) {
    return mount.isVersionedKeyValue() && mount.rest(path).startsWith("data/")
        ? Optional.of(
            "Leave 'data/' out of the path: %s/%s."
                .formatted(mount.path(), mount.rest(path).substring("data/".length())))
        : Optional.empty();
  }
}
