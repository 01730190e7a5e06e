package dev.latchkey.awskms.internal;

import static dev.latchkey.aws.internal.IamDocument.ordered;

import dev.latchkey.aws.internal.IamDocument;
import dev.latchkey.key.KeysetId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The IAM statements with which the owner of keysets creates signing keys, and signs with them.
 *
 * <p>Only signing depends on the tag of a key. A tag takes minutes to apply, and a deleted key has
 * none, but a key must get its alias immediately, and must be described after its deletion.
 */
record SigningPolicy(List<KeysetId> keysets, String region) {

  /**
   * Tag of a signing key: its keyset. Unlike the tag of key-encryption keys, it allows no
   * decryption.
   */
  static final String TAG = "latchkey:signs";

  private static final String ACCOUNT = "aws:ResourceAccount";
  private static final String OWN = "${aws:PrincipalAccount}";
  private static final String USAGE = "kms:KeyUsage";
  private static final String SIGNING = "SIGN_VERIFY";
  private static final String EQUALS = "StringEquals";

  /** Returns the prefix of the aliases of a keyset's signing keys. */
  static String aliases(KeysetId keyset) {
    return "alias/latchkey-signing/" + keyset + "/";
  }

  List<Map<String, Object>> statements() {
    if (keysets.isEmpty()) {
      return List.of();
    }
    List<String> names = keysets.stream().map(KeysetId::toString).toList();
    String keys = arn("key/*");
    return List.of(
        where(
            allow("*", "kms:CreateKey"),
            "aws:RequestedRegion",
            region,
            "aws:RequestTag/" + TAG,
            names,
            USAGE,
            SIGNING,
            "kms:KeyOrigin",
            "AWS_KMS"),
        tagOnlyNewKeys(names),
        allow(keysets.stream().map(each -> arn(aliases(each) + "*")).toList(), "kms:CreateAlias"),
        where(allow(keys, "kms:CreateAlias", "kms:GetPublicKey"), ACCOUNT, OWN, USAGE, SIGNING),
        where(allow(keys, "kms:Sign"), ACCOUNT, OWN, "aws:ResourceTag/" + TAG, names),
        where(allow(keys, "kms:DescribeKey"), ACCOUNT, OWN),
        allow("*", "kms:ListAliases", "kms:ListKeys"));
  }

  /**
   * The right to tag an existing key would let the application sign with that key. AWS authorizes
   * the tags of a new key without a key ID, and each key ID contains a dash.
   */
  private static Map<String, Object> tagOnlyNewKeys(List<String> names) {
    return ordered(
        "Effect",
        "Allow",
        "Action",
        List.of("kms:TagResource"),
        "NotResource",
        "arn:*:kms:*:*:key/*-*",
        "Condition",
        ordered(
            EQUALS,
            Map.of("aws:RequestTag/" + TAG, names),
            "ForAllValues:StringEquals",
            Map.of("aws:TagKeys", List.of(TAG))));
  }

  /** The statements that allow one action, such as {@code kms:Sign}. */
  String allowing(String action) {
    return statements().stream()
        .filter(each -> each.get("Action") instanceof List<?> actions && actions.contains(action))
        .map(IamDocument::json)
        .collect(Collectors.joining(",\n"));
  }

  private String arn(String resource) {
    return IamDocument.arn("kms", region, resource);
  }

  private static Map<String, Object> allow(Object resource, String... actions) {
    return ordered("Effect", "Allow", "Action", List.of(actions), "Resource", resource);
  }

  private static Map<String, Object> where(Map<String, Object> statement, Object... keysAndValues) {
    statement.put("Condition", Map.of(EQUALS, ordered(keysAndValues)));
    return statement;
  }
}
