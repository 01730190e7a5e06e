package dev.latchkey.releases.stores;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Imitates the P-256 signing keys and the aliases of an AWS account, and saves them to a file. */
final class AwsSigningAccount {

  private static final String FILE = "signing-keys.json";

  private final String place;

  private final ObjectNode account = JsonMapper.shared().createObjectNode();

  /** Takes the prefix of the account's ARNs. */
  AwsSigningAccount(String place) {
    this.place = place;
  }

  synchronized boolean has(String arn) {
    return account.path("Keys").has(arn);
  }

  synchronized Map<String, ?> answer(String operation, JsonNode request)
      throws GeneralSecurityException {
    ObjectNode keys = account.withObjectProperty("Keys");
    JsonNode key = keys.path(request.path("KeyId").asString(""));
    return switch (operation) {
      case "TrentService.CreateKey" -> Map.of("KeyMetadata", create(keys, (ObjectNode) request));
      case "TrentService.DescribeKey" -> Map.of("KeyMetadata", key.get("KeyMetadata"));
      case "TrentService.GetPublicKey" -> Map.of("PublicKey", key.get("PublicKey"));
      case "TrentService.Sign" ->
          Map.of("Signature", sign(key, request.get("Message").binaryValue()));
      case "TrentService.ListAliases" -> Map.of("Aliases", account.withArrayProperty("Aliases"));
      case "TrentService.ListKeys" ->
          Map.of(
              "Keys",
              keys.propertyNames().stream()
                  .map(arn -> Map.of("KeyArn", arn, "KeyId", id(arn)))
                  .toList());
      case "TrentService.CreateAlias" -> {
        String name = request.get("AliasName").asString();
        account
            .withArrayProperty("Aliases")
            .addObject()
            .put("AliasName", name)
            .put("AliasArn", place + name)
            .put("TargetKeyId", id(request.get("TargetKeyId").asString()));
        yield Map.of();
      }
      default -> throw new UnsupportedOperationException(operation);
    };
  }

  private JsonNode create(ObjectNode keys, ObjectNode request) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair pair = generator.generateKeyPair();
    String arn = place + "key/" + UUID.randomUUID();
    return keys.putObject(arn)
        .put("PublicKey", pair.getPublic().getEncoded())
        .put("PrivateKey", pair.getPrivate().getEncoded())
        .putObject("KeyMetadata")
        .put("Arn", arn)
        .put("KeyId", id(arn))
        .put("KeyState", "Enabled")
        .put("CreationDate", Instant.now().getEpochSecond())
        .setAll(request);
  }

  private static byte[] sign(JsonNode key, byte[] digest) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("NONEwithECDSA");
    signature.initSign(
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(key.get("PrivateKey").binaryValue())));
    signature.update(digest);
    return signature.sign();
  }

  private static String id(String arn) {
    return arn.substring(arn.indexOf('/') + 1);
  }

  synchronized void save(Path recording) {
    if (!account.path("Keys").isEmpty()) {
      JsonMapper.shared()
          .writerWithDefaultPrettyPrinter()
          .writeValue(recording.resolve(FILE), account);
    }
  }

  synchronized void load(Path recording) {
    if (Files.exists(recording.resolve(FILE))) {
      account.setAll((ObjectNode) JsonMapper.shared().readTree(recording.resolve(FILE)));
    }
  }
}
