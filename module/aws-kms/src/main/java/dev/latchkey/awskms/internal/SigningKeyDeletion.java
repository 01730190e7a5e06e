package dev.latchkey.awskms.internal;

import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import java.time.Duration;
import java.util.List;
import software.amazon.awssdk.services.kms.model.KeyMetadata;

/**
 * The deletion of a signing key. An operator schedules it, and can cancel it for at least seven
 * days. The key is deleted only when AWS no longer knows its ARN: a missing alias proves nothing.
 */
record SigningKeyDeletion(SigningRequests requests, SigningKeyCatalog catalog) {

  static final Duration SHORTEST_WAIT = Duration.ofDays(7);

  Erased require(SigningKey key, boolean onTrust) {
    String arn = key.reference();
    boolean knowsAccount = catalog.findsAccount();
    if (!catalog.isHere(arn)) {
      return unverified(key, "it is in another account, Region or KMS", onTrust);
    }
    KeyMetadata found = requests.describe(arn).orElse(null);
    if (found == null && !knowsAccount) {
      return unverified(key, "it may be in another account", onTrust);
    }
    if (found == null) {
      return new Erased(
          List.of(
              "KMS key %s is deleted: DescribeKey no longer finds it. AWS KMS exports no private key."
                  .formatted(arn)),
          List.of());
    }
    if (!catalog.listed(found, key.algorithm()).is(key)) {
      return new Erased(
          List.of("KMS key %s is another key, and was not deleted.".formatted(arn)),
          List.of("the KMS that held the key"));
    }
    if (found.deletionDate() != null) {
      throw new OperatorNeededException(
          "KMS key %s is scheduled for deletion, which can be canceled until %s"
              .formatted(arn, found.deletionDate()),
          List.of());
    }
    throw KeyDeletion.needed("KMS key %s must be deleted".formatted(arn), List.of(command(arn)));
  }

  private static Erased unverified(SigningKey key, String why, boolean onTrust) {
    if (onTrust) {
      return new Erased(
          List.of("Key %s: reported as deleted, but not verified, since %s.".formatted(key, why)),
          List.of("the KMS that held " + key));
    }
    String what =
        "Key %s must be deleted, which is not verified, since %s: once it is deleted, confirm with \"force\": true (--latchkey.force=true)"
            .formatted(key, why);
    throw KmsKeyName.region(key.reference()).isEmpty()
        ? new OperatorNeededException(what, "Delete it in the KMS that holds it.")
        : KeyDeletion.needed(what, List.of(command(key.reference())));
  }

  private static String command(String arn) {
    return SigningRequests.command("schedule-key-deletion", arn)
        + " --pending-window-in-days "
        + SHORTEST_WAIT.toDays();
  }
}
