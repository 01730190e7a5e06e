package dev.latchkey.vault.internal.keyset;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningAlgorithm.Scheme;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.vault.internal.client.ActiveNode;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The requests for one Transit key that signs. */
record TransitSigningKey(
    VaultConnection connection, String mount, String name, SigningAlgorithm algorithm) {

  /**
   * How often a rotation is tried. Of simultaneous rotations, OpenBao's storage accepts only one.
   */
  private static final int ROTATE_ATTEMPTS = 4;

  static String type(SigningAlgorithm algorithm) {
    return switch (algorithm.scheme()) {
      case ECDSA -> "ecdsa-p" + algorithm.keySize();
      case RSA_PKCS1, RSA_PSS -> "rsa-" + algorithm.keySize();
      case ED25519 -> "ed25519";
    };
  }

  static PolicyLine ruleToCreate(String path, SigningAlgorithm algorithm) {
    return PolicyLine.allowing(path, "read", "update").onlyWith("type", type(algorithm));
  }

  /** Reads from the active node: after a restore, a standby keeps the key from before. */
  SigningKeyVersions read() {
    ResponseLimit limit =
        algorithm.keySize() > 2048 ? ResponseLimit.RSA_KEY : ResponseLimit.METADATA;
    VaultAnswer answer = new ActiveNode(connection).get(path(), limit);
    if (answer.isNotFound()) {
      return versions(MissingNode.getInstance());
    }
    if (answer.status() != 200) {
      throw failure("read", path(), "read", answer);
    }
    return versions(answer.body().path("data"));
  }

  /**
   * Takes the new version from the response to this request, and never from a later read: a
   * rotation that fails can leave a version that OpenBao serves, but has not stored.
   */
  SigningKey createVersion() {
    if (!read().exists()) {
      SigningKeyVersions created = create();
      if (created.latest() == 1) {
        return created.latestKey();
      }
    }
    String path = path() + "/rotate";
    VaultAnswer answer;
    int attempts = 0;
    do {
      answer = connection.post(path, Map.of(), ifRsa(ResponseLimit.NEW_RSA_KEY));
    } while (answer.status() == 500 && ++attempts < ROTATE_ATTEMPTS);
    return changed(answer, "rotate", path).latestKey();
  }

  private SigningKeyVersions create() {
    VaultAnswer answer =
        connection.post(path(), Map.of("type", type(algorithm)), ifRsa(ResponseLimit.NEW_RSA_KEY));
    if (answer.isDenied()) {
      throw new LatchkeyException(
          "The Transit key %s does not exist in %s, and the application may not create it"
              .formatted(this, connection),
          "Create it as an operator:\n  %s\n\nOr let the application create it. %s"
              .formatted(
                  command("write", " type=" + type(algorithm)),
                  connection.howToGrant(ruleToCreate(path(), algorithm))));
    }
    return changed(answer, "create", path());
  }

  private ResponseLimit ifRsa(ResponseLimit slow) {
    return algorithm.keyAlgorithm().equals("RSA") ? slow : ResponseLimit.METADATA;
  }

  private SigningKeyVersions changed(VaultAnswer answer, String attempt, String path) {
    if (answer.status() == 204) {
      throw new LatchkeyException(
          "%s does not return the new version of the Transit key %s".formatted(connection, this),
          "Upgrade the server, or set the keyset's property 'private-keys' to 'local'.");
    }
    if (answer.status() != 200) {
      throw failure(attempt, path, "update", answer);
    }
    connection.proofs().prove(); // later requests find the version on every node
    return versions(answer.body().path("data"));
  }

  /** Names the version, since Transit otherwise signs with the newest, which is the next key. */
  byte[] sign(SigningKey key, byte[] message) {
    int version = version(key.reference());
    if (version == 0) {
      throw lost(key);
    }
    Map<String, Object> body = new HashMap<>();
    body.put("key_version", version);
    if (algorithm.scheme() == Scheme.ED25519) {
      body.put("input", message);
    } else {
      body.put("input", algorithm.digest(message));
      body.put("prehashed", true);
      body.put("hash_algorithm", "sha2-" + algorithm.hashSize());
    }
    if (algorithm.scheme() == Scheme.RSA_PKCS1) {
      body.put("signature_algorithm", "pkcs1v15");
    } else if (algorithm.scheme() == Scheme.RSA_PSS) {
      body.put("signature_algorithm", "pss");
      body.put("salt_length", "hash"); // verifiers reject the default, the longest salt
    }
    String path = mount + "/sign/" + name;
    VaultAnswer answer = connection.post(path, body);
    if (answer.status() != 200) {
      throw explained(key, answer).orElseGet(() -> failure("sign with", path, "update", answer));
    }
    String signature = answer.body().at("/data/signature").asString("");
    return Base64.getMimeDecoder().decode(signature.substring(signature.lastIndexOf(':') + 1));
  }

  /** Transit reports a version that is disabled or gone with status 500, as it does an outage. */
  private Optional<LatchkeyException> explained(SigningKey key, VaultAnswer answer) {
    if ((answer.status() != 400 && answer.status() != 500) || answer.errors().isEmpty()) {
      return Optional.empty();
    }
    Listed listed;
    try {
      listed = read().find(key).orElse(null);
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
    return listed == null
        ? Optional.of(lost(key))
        : Optional.ofNullable(listed.disabled())
            .map(
                why ->
                    new LatchkeyException(
                        "%s does not sign with %s".formatted(connection, key),
                        why.replace('\n', ' ')));
  }

  private LatchkeyException lost(SigningKey key) {
    return new LatchkeyException(
        "%s no longer exists in %s".formatted(key, connection),
        "Latchkey replaces the key, and its signatures stay valid. Find out who deleted or trimmed"
            + " the Transit key, or restored the server.");
  }

  private SigningKeyVersions versions(JsonNode data) {
    String type = data.path("type").asString(type(algorithm));
    if (!type.equals(type(algorithm)) || data.path("derived").asBoolean(false)) {
      throw new LatchkeyException(
          "The Transit key %s in %s is not a plain key of type %s"
              .formatted(this, connection, type(algorithm)),
          "If nothing else uses it, delete it, so that it is created again: %s."
              .formatted(commandsToDelete()));
    }
    return new SigningKeyVersions(this, data);
  }

  /** The version in a reference; 0 if it refers to another Transit key, or another KMS. */
  int version(String reference) {
    String prefix = this + ":";
    return reference.startsWith(prefix)
        ? Integer.parseInt(reference.substring(prefix.length()))
        : 0;
  }

  String commandsToDelete() {
    return "`%s`, `%s`"
        .formatted(command("write", "/config deletion_allowed=true"), command("delete", ""));
  }

  String command(String verb, String rest) {
    return connection.address().command(verb, "%s" + rest, path());
  }

  private LatchkeyException failure(
      String attempt, String path, String capability, VaultAnswer answer) {
    return connection
        .errors(
            attempt + " the Transit key " + this,
            path,
            "Mount a Transit engine there, or correct latchkey.store.vault.transit-mount.",
            capability)
        .of(answer);
  }

  String path() {
    return mount + "/keys/" + name;
  }

  @Override
  public String toString() {
    return mount + "/" + name;
  }
}
