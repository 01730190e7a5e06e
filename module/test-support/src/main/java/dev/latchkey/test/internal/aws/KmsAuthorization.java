package dev.latchkey.test.internal.aws;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The actions, resources and condition keys with which AWS authorizes requests to KMS. */
record KmsAuthorization(IamEvaluation policy) {

  /**
   * The first action of a request that the policy does not allow.
   *
   * @param arn the key that the request names, or {@code *}
   * @param creation the request that created the key, as far as it applies; a missing node for an
   *     unknown key
   */
  Optional<String> denied(String operation, JsonNode request, String arn, JsonNode creation) {
    Map<String, List<String>> context = new HashMap<>();
    context.put("aws:RequestedRegion", List.of(EmulatedKms.REGION));
    context.put("aws:ResourceAccount", List.of(EmulatedKms.ACCOUNT));
    context.put(
        "aws:TagKeys",
        request.path("Tags").valueStream().map(tag -> tag.path("TagKey").asString()).toList());
    addTags("aws:RequestTag/", request, context);
    boolean creates = operation.equals("CreateKey");
    // neither of these has the condition keys of a key
    if (creates && request.has("Tags") && !policy.allows("kms:TagResource", "*", context)) {
      return Optional.of("kms:TagResource");
    }
    String action = "kms:" + operation;
    if (request.has("AliasName")
        && !policy.allows(
            action, EmulatedKms.PLACE + request.path("AliasName").asString(), context)) {
      return Optional.of(action);
    }
    JsonNode key = creates ? request : creation;
    if (!key.isMissingNode()) {
      context.put("kms:KeyUsage", List.of(key.path("KeyUsage").asString("ENCRYPT_DECRYPT")));
      context.put("kms:KeyOrigin", List.of(key.path("Origin").asString("AWS_KMS")));
    }
    addTags("aws:ResourceTag/", creation, context);
    request
        .path("EncryptionContext")
        .forEachEntry(
            (name, value) ->
                context.put("kms:EncryptionContext:" + name, List.of(value.asString())));
    return policy.allows(action, arn, context) ? Optional.empty() : Optional.of(action);
  }

  private static void addTags(String prefix, JsonNode request, Map<String, List<String>> context) {
    request
        .path("Tags")
        .forEach(
            tag ->
                context.put(
                    prefix + tag.path("TagKey").asString(),
                    List.of(tag.path("TagValue").asString())));
  }
}
