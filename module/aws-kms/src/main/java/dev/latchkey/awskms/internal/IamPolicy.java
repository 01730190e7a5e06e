package dev.latchkey.awskms.internal;

import static dev.latchkey.aws.internal.IamDocument.ordered;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.latchkey.aws.internal.IamDocument;
import dev.latchkey.key.KeysetId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The IAM policies that confine an application to its keysets.
 *
 * <p>An alias can move to another key, and what the old key wrapped must still open. So the policy
 * names the keys behind aliases by their tag. So it does for the keys before and after one that is
 * configured by its ID.
 *
 * @param key the configured key, in which placeholders may remain
 * @param region region of the client
 */
record IamPolicy(KmsKeyName key, String region) {

  /** Tag of a KMS key: the owner of the keysets that it wraps. */
  static final String TAG = "latchkey:owner";

  /** Not a cryptographic operation: it has no encryption context that a condition could name. */
  private static final String DESCRIBE = "kms:DescribeKey";

  /**
   * A whole policy.
   *
   * @param written keysets that the application writes
   * @param read keysets that it only reads
   */
  String text(Collection<KeysetId> written, Collection<KeysetId> read) {
    return text(written, read, List.of());
  }

  /** A whole policy for an application that also signs in the KMS for some keysets. */
  String text(Collection<KeysetId> written, Collection<KeysetId> read, List<KeysetId> signing) {
    return IamDocument.of(
        Stream.of(
                statements(List.of("kms:GenerateDataKey", "kms:Decrypt"), written),
                statements(List.of("kms:Decrypt"), read),
                statements(List.of(DESCRIBE), written),
                key.isAlias() ? Stream.empty() : byTag().ofOtherKeys(written, read),
                new SigningPolicy(signing, region).statements().stream())
            .flatMap(it -> it)
            .toList());
  }

  /** Only the configured key wraps, but documents open with the one that it replaces. */
  private Stream<Object> ofOtherKeys(Collection<KeysetId> written, Collection<KeysetId> read) {
    return Stream.concat(
        statements(List.of("kms:Decrypt"), Stream.concat(written.stream(), read.stream()).toList()),
        statements(List.of(DESCRIBE), written));
  }

  /** The policy for the tagged keys in the account and region of the configured one. */
  IamPolicy byTag() {
    return new IamPolicy(new KmsKeyName(KmsKeyName.place(key.text()) + "alias/any"), region);
  }

  /** The statement that allows one request for one keyset. */
  String statement(String operation, KeysetId keyset) {
    return statements(List.of("kms:" + operation), List.of(keyset))
        .map(IamDocument::json)
        .findFirst()
        .orElseThrow();
  }

  private Stream<Object> statements(List<String> actions, Collection<KeysetId> keysets) {
    Map<String, List<String>> byOwner =
        keysets.stream()
            .collect(groupingBy(KeysetId::owner, TreeMap::new, mapping(KeysetId::name, toList())));
    return byOwner.entrySet().stream()
        .map(
            each -> {
              Map<String, Object> statement =
                  ordered("Effect", "Allow", "Action", actions, "Resource", resource());
              Map<String, Object> ofKey = conditionsOfKey(each.getKey());
              if (!actions.contains(DESCRIBE)) {
                statement.put("Condition", conditions(ofKey, each.getKey(), each.getValue()));
              } else if (!ofKey.isEmpty()) {
                statement.put("Condition", Map.of("StringEquals", ofKey));
              }
              return statement;
            });
  }

  private String resource() {
    if (key.text().startsWith("arn:")) {
      return key.isAlias() ? key.text().replaceFirst("alias/.*", "key/*") : key.text();
    }
    return IamDocument.arn("kms", region, "key/" + (key.isAlias() ? "*" : key.text()));
  }

  private Map<String, Object> conditionsOfKey(String owner) {
    Map<String, Object> equal = new LinkedHashMap<>();
    if (!key.text().startsWith("arn:")) {
      equal.put("aws:ResourceAccount", "${aws:PrincipalAccount}");
    }
    if (key.isAlias()) {
      equal.put("aws:ResourceTag/" + TAG, owner);
    }
    return equal;
  }

  private static Map<String, Object> conditions(
      Map<String, Object> ofKey, String owner, List<String> keysets) {
    Map<String, Object> equal = new LinkedHashMap<>(ofKey);
    equal.put("kms:EncryptionContext:" + AwsDataKeys.OWNER, owner);
    equal.put("kms:EncryptionContext:" + AwsDataKeys.KEYSET, keysets);
    return ordered(
        "StringEquals",
        equal,
        "ForAllValues:StringEquals",
        Map.of(
            "kms:EncryptionContextKeys",
            List.of(AwsDataKeys.OWNER, AwsDataKeys.KEYSET, AwsDataKeys.DOCUMENT)));
  }
}
