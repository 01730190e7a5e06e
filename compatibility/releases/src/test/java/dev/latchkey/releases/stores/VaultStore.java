package dev.latchkey.releases.stores;

import dev.latchkey.test.BaoServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A KV mount with every version of its documents, and a Transit mount with its keys. */
public final class VaultStore implements Store {

  private static final String FILE = "vault.json";

  private static final String FOLDER = "/latchkey/shop/";

  private final BaoServer server = BaoServer.shared();
  private final String kv;
  private final String transit;
  private String token = server.rootToken();

  /** The mounts have fixed names, since a document opens only at the path it was written to. */
  VaultStore(String release) {
    kv = "kv-" + release;
    transit = "transit-" + release;
    server.mountKv(kv, 2);
    server.post("sys/mounts/" + transit, Map.of("type", "transit"));
  }

  /** From now on, a destruction stops before its last step, and waits for an operator. */
  public void denyTrimming() {
    token =
        server.token(
            server.policy(
                """
                path "*" { capabilities = ["create", "read", "update", "delete", "list"] }
                path "%s/keys/+/trim" { capabilities = ["deny"] }
                """
                    .formatted(transit)));
  }

  @Override
  public Map<String, String> properties() {
    return Map.of(
        "latchkey.store.type",
        "vault",
        "latchkey.vault.uri",
        server.uri().toString(),
        "latchkey.vault.token",
        token,
        "latchkey.store.vault.mount",
        kv,
        "latchkey.store.vault.transit-mount",
        transit);
  }

  @Override
  public void save(Path recording) {
    ObjectNode content = JsonMapper.shared().createObjectNode();
    ObjectNode documents = content.putObject("documents");
    for (String name : list(kv + "/metadata" + FOLDER)) {
      JsonNode metadata = server.get(kv + "/metadata" + FOLDER + name).get("data");
      ArrayNode versions = documents.putArray(name);
      for (int version = 1; version <= metadata.get("current_version").asInt(); version++) {
        boolean isGone = metadata.at("/versions/" + version + "/destroyed").asBoolean(true);
        versions.add(
            isGone
                ? null
                : server
                    .get(kv + "/data" + FOLDER + name + "?version=" + version)
                    .at("/data/data"));
      }
    }
    ObjectNode keys = content.putObject("keys");
    for (String name : list(transit + "/keys")) {
      server.post(
          transit + "/keys/" + name + "/config",
          Map.of("exportable", true, "allow_plaintext_backup", true));
      keys.set(name, server.get(transit + "/backup/" + name).at("/data/backup"));
    }
    JsonMapper.shared()
        .writerWithDefaultPrettyPrinter()
        .writeValue(recording.resolve(FILE), content);
  }

  private List<String> list(String path) {
    return server
        .get(path + "?list=true")
        .at("/data/keys")
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  @Override
  public void load(Path recording) {
    JsonNode content = JsonMapper.shared().readTree(recording.resolve(FILE));
    content
        .get("keys")
        .forEachEntry(
            (name, backup) ->
                server.post(transit + "/restore/" + name, Map.of("backup", notExportable(backup))));
    content.get("documents").forEachEntry(this::write);
  }

  /** Takes back the settings that the backup needed: Latchkey refuses to sign with such a key. */
  private static byte[] notExportable(JsonNode backup) {
    JsonNode key = JsonMapper.shared().readTree(backup.binaryValue());
    key.withObject("/policy").put("exportable", false).put("allow_plaintext_backup", false);
    return JsonMapper.shared().writeValueAsBytes(key);
  }

  private void write(String name, JsonNode versions) {
    for (int index = 0; index < versions.size(); index++) {
      JsonNode data = versions.get(index);
      server.post(
          kv + "/data" + FOLDER + name,
          Map.of("data", data.isNull() ? Map.of("gone", true) : data));
      if (data.isNull()) {
        server.post(kv + "/destroy" + FOLDER + name, Map.of("versions", List.of(index + 1)));
      }
    }
  }

  @Override
  public void close() {
    server.delete("sys/mounts/" + kv);
    server.delete("sys/mounts/" + transit);
  }
}
