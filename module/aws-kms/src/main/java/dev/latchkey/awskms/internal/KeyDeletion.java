package dev.latchkey.awskms.internal;

import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.key.document.OperatorNeededException;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kms.model.KeyMetadata;
import software.amazon.awssdk.services.kms.model.KeyState;
import software.amazon.awssdk.services.kms.model.MultiRegionConfiguration;
import software.amazon.awssdk.services.kms.model.MultiRegionKey;
import software.amazon.awssdk.services.kms.model.NotFoundException;

/**
 * The deletion of a KMS key. An operator schedules it, and can cancel it for at least seven days:
 * the key is deleted only when AWS no longer knows it.
 *
 * @param key ID of the KMS key
 * @param arns its ARNs, as the documents of the keyset name it
 */
record KeyDeletion(AwsDataKeys keys, String key, List<String> arns) {

  /** What the IDs of multi-Region keys begin with. */
  private static final String MULTI_REGION = "mrk-";

  static final String OTHER_USERS =
      "First check in CloudTrail that no other application uses a KMS key that you delete, because Latchkey cannot see that.";

  private static final String HERE =
      " in the application's Region; its replicas in other Regions were not checked";

  /**
   * @see AwsKeyEncryptionKeys#requireDeleted
   */
  String require(boolean onTrust) {
    KeyMetadata found;
    try {
      found = keys.describe(keys.key().withId(key).text());
    } catch (NotFoundException ex) {
      return absent(onTrust);
    } catch (SdkException ex) {
      if (!isDenied(ex)) {
        throw keys.error("DescribeKey", new KmsKeyName(key), ex);
      }
      return unverified("the application may not describe it", arns, onTrust);
    }
    if (found.deletionDate() != null) {
      throw new OperatorNeededException(
          "KMS key %s is scheduled for deletion, which can be canceled until %s"
              .formatted(key, found.deletionDate()),
          List.of());
    }
    if (found.keyState() == KeyState.PENDING_REPLICA_DELETION) {
      throw new OperatorNeededException(
          "KMS key %s is scheduled for deletion after its replicas".formatted(key), List.of());
    }
    throw needed(
        "KMS key %s must be deleted: it opens copies of documents that hold the destroyed key"
            .formatted(key),
        regions(found).map(region -> command(keys, key, region)).toList());
  }

  /** Asks an operator to delete a KMS key, and names the risk of that. */
  static OperatorNeededException needed(String what, List<String> commands) {
    OperatorNeededException needed = new OperatorNeededException(what, commands);
    return Remedy.of(needed).risking(OTHER_USERS).failure(fix -> needed);
  }

  static String command(AwsDataKeys keys, String key, String region) {
    return keys.command("schedule-key-deletion", key, region) + " --pending-window-in-days 7";
  }

  /** AWS reports a key of another account or Region as absent, too. */
  private String absent(boolean onTrust) {
    if (arns.isEmpty()) {
      return unverified("its account and Region are unknown", arns, onTrust);
    }
    String here = KmsKeyName.place(keys.describe().arn());
    List<String> elsewhere =
        arns.stream().filter(arn -> !KmsKeyName.place(arn).equals(here)).toList();
    return elsewhere.isEmpty()
        ? "KMS key %s is deleted%s.".formatted(key, key.startsWith(MULTI_REGION) ? HERE : "")
        : unverified(
            "it is in another account or Region (%s)".formatted(String.join(", ", elsewhere)),
            elsewhere,
            onTrust);
  }

  private String unverified(String why, List<String> where, boolean onTrust) {
    if (onTrust) {
      return "KMS key %s: reported as deleted, but not verified, since %s.".formatted(key, why);
    }
    throw needed(
        "KMS key %s must be deleted, which is not verified, since %s: once it is deleted, confirm with \"force\": true (--latchkey.force=true)"
            .formatted(key, why),
        where.isEmpty()
            ? List.of(keys.command("describe-key", key, keys.region()))
            : where.stream()
                .map(arn -> keys.command("describe-key", arn, KmsKeyName.region(arn)))
                .toList());
  }

  /** Each replica of a multi-Region key opens what the others wrapped. */
  private Stream<String> regions(KeyMetadata found) {
    MultiRegionConfiguration all = found.multiRegionConfiguration();
    return all == null
        ? Stream.of(keys.region())
        : Stream.concat(Stream.of(all.primaryKey()), all.replicaKeys().stream())
            .map(MultiRegionKey::region)
            .distinct();
  }

  /** A key that is gone has no tags, which a policy may require. */
  private static boolean isDenied(SdkException ex) {
    return ex instanceof AwsServiceException refusal
        && "AccessDeniedException".equals(refusal.awsErrorDetails().errorCode());
  }
}
