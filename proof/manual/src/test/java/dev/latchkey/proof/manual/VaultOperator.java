package dev.latchkey.proof.manual;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.proto.Keyset;
import dev.latchkey.test.BaoServer;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/**
 * An operator with the printed policy. Before each block, it copies every stored version of the
 * keysets, to try later what those copies still open to.
 */
final class VaultOperator {

  private final BaoServer server;
  private final String address;
  private final Machine shell;
  private final String token;
  private final List<String> keysets;
  private final Set<Version> copies = new HashSet<>();
  private final Set<Long> onceOpened = new HashSet<>();
  private int blocks;

  private record Version(String keyset, long generation, String document) {}

  VaultOperator(LaterVault vault, Machine shell, String policy, List<String> keysets) {
    this.server = vault.server;
    this.address = vault.address();
    this.shell = shell;
    this.token = server.token(server.policy(policy));
    this.keysets = keysets;
  }

  /** Pastes the block of an output twice. Each line has to succeed both times. */
  void paste(String output) throws Exception {
    onceOpened.addAll(keysInAllVersions());
    List<String> block = output.lines().filter(it -> it.startsWith("vault ")).toList();
    assertThat(block).hasSameSizeAs(keysets);
    assertThat(output).containsSubsequence("Vault at " + address, String.join("\n", block));
    String checked = String.join(" &&\n", block);
    shell.type("VAULT_TOKEN=%s\n%s &&\n%s".formatted(token, checked, checked), 0);
    blocks++;
  }

  int blocks() {
    return blocks;
  }

  /** Not even the root token gets these keys, after it has tried to lower each minimum version. */
  void assertThatNoVersionOpensTo(Set<Long> keys) throws Exception {
    for (String each : keysets) {
      String key = "transit/keys/latchkey.shop-prod." + each;
      for (int version = server.get(key).at("/data/min_decryption_version").asInt();
          version > 0;
          version--) {
        server.exchange(
            server.rootToken(), "POST", key + "/config", Map.of("min_decryption_version", version));
      }
    }
    assertThat(onceOpened).containsAll(keys);
    assertThat(keysInAllVersions()).isNotEmpty().doesNotContainAnyElementsOf(keys);
  }

  private Set<Long> keysInAllVersions() throws Exception {
    keysets.forEach(this::copyVersions);
    Set<Long> keys = new HashSet<>();
    for (Version each : copies) {
      keys.addAll(keysIn(each));
    }
    return keys;
  }

  private void copyVersions(String keyset) {
    String path = "latchkey/shop-prod/" + keyset;
    for (var each : server.get("secret/metadata/" + path).at("/data/versions").properties()) {
      if (!each.getValue().path("destroyed").asBoolean()) {
        String document =
            server
                .get("secret/data/%s?version=%s".formatted(path, each.getKey()))
                .at("/data/data/document")
                .asString();
        copies.add(new Version(keyset, Long.parseLong(each.getKey()), document));
      }
    }
  }

  /** Opens a document without Latchkey, as the page on the formats describes. */
  private List<Long> keysIn(Version version) throws Exception {
    byte[] document = Base64.getDecoder().decode(version.document());
    int end = 13 + ByteBuffer.wrap(document).getInt(9);
    ByteArrayOutputStream associated = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(associated);
    out.write(document[8]);
    out.writeUTF("shop-prod");
    out.writeUTF(version.keyset());
    out.writeUTF("secret/latchkey/shop-prod/" + version.keyset());
    out.writeLong(version.generation());
    out.write(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOfRange(document, 13, end)));
    String rest = new String(document, end, document.length - end, US_ASCII);
    HttpResponse<String> answer =
        server.exchange(
            server.rootToken(),
            "POST",
            "transit/decrypt/latchkey.shop-prod." + version.keyset(),
            Map.of(
                "ciphertext", rest.substring(rest.indexOf("vault:v")),
                "associated_data", Base64.getEncoder().encodeToString(associated.toByteArray())));
    if (answer.statusCode() != 200) {
      assertThat(answer.body()).contains("too old");
      return List.of();
    }
    String plaintext = JsonMapper.shared().readTree(answer.body()).at("/data/plaintext").asString();
    ByteBuffer content = ByteBuffer.wrap(Base64.getDecoder().decode(plaintext));
    return document[8] == 3
        ? undestroyedEntries(content)
        : Keyset.parseFrom(content).getKeyList().stream()
            .map(it -> Integer.toUnsignedLong(it.getKeyId()))
            .toList();
  }

  /** The keys of a keyset whose private keys stay in Transit. */
  private static List<Long> undestroyedEntries(ByteBuffer entries) {
    List<Long> keys = new ArrayList<>();
    while (entries.hasRemaining()) {
      long id = Integer.toUnsignedLong(entries.getInt());
      if (entries.get() != 3) {
        keys.add(id);
      }
      for (int fields = entries.get(); fields > 0; fields--) {
        entries.get(new byte[entries.getInt()]);
      }
    }
    return keys;
  }
}
