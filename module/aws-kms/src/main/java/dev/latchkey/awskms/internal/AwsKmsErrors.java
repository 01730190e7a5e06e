package dev.latchkey.awskms.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.aws.internal.AwsErrors;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.Shell;
import dev.latchkey.key.KeysetId;
import java.util.List;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kms.model.KeyState;

/**
 * Turns a failed request into an error that names the fix.
 *
 * @param operation the request, such as {@code Decrypt}
 * @param key the key as the request named it
 * @param wrapping ARN of the key that wrapped what is decrypted; empty for other requests
 * @param policy the policy that the application needs
 */
record AwsKmsErrors(
    String operation, KeysetId keyset, KmsKeyName key, String wrapping, IamPolicy policy) {

  private static final String DESCRIBE = "describe-key";

  LatchkeyException of(SdkException ex) {
    return new AwsErrors(AwsKms.SERVICE, policy.region()).of(ex, this::refused);
  }

  private LatchkeyException refused(String code, String message) {
    // KMS denies access to a key that does not exist, too
    if (code.equals("AccessDeniedException")
        && message.contains("does not exist")
        && isInAnotherRegion()) {
      return missing();
    }
    return switch (code) {
      case "NotFoundException" -> missing();
      case "DisabledException" -> unusable(KeyState.DISABLED);
      case "KMSInvalidStateException" ->
          message.contains("pending deletion")
              ? unusable(KeyState.PENDING_DELETION)
              : inAnotherState(message + "\n");
      case "InvalidKeyUsageException", "ValidationException" ->
          refusal(
              "does not support %s (%s)".formatted(operation, code),
              "Use a symmetric encryption key, which `aws kms create-key` creates by default.");
      case "AccessDeniedException" ->
          refusal(
              "denies kms:%s to the application".formatted(operation),
              quoted(message) + howToAllow());
      default ->
          refusal(
              "refuses %s: %s".formatted(operation, code),
              "%s\nSee `aws kms describe-key`.".formatted(message));
    };
  }

  /** What is wrong with a key in a state in which it neither wraps nor unwraps. */
  LatchkeyException unusable(KeyState state) {
    return switch (state) {
      case DISABLED -> refusal("is disabled", "Enable it:\n  " + command("enable-key"));
      case PENDING_DELETION ->
          refusal(
              "is scheduled for deletion",
              ("Once the KMS key is deleted, the keysets that it wrapped are lost. To keep"
                      + " the key, run:\n  %s\n  %s")
                  .formatted(command("cancel-key-deletion"), command("enable-key")));
      default -> inAnotherState("");
    };
  }

  /**
   * @param reason what KMS said: for a key in a custom key store, nothing else names the cause
   */
  private LatchkeyException inAnotherState(String reason) {
    return refusal(
        "is in a state that does not allow %s".formatted(operation),
        "%sSee its state:\n  %s".formatted(reason, command(DESCRIBE)));
  }

  /** AWS's own reason for a denial, as a line. Only it says which kind of policy denies. */
  static String quoted(String reason) {
    return reason.isBlank() ? "" : "AWS reports: " + reason.strip() + "\n";
  }

  /**
   * The statement is for the role alone: AWS accepts no {@code aws:ResourceTag} in a key policy.
   */
  private String howToAllow() {
    boolean isByTag = policy.key().isAlias() || !key.id().equals(policy.key().id());
    return "Allow it in a policy of the application's role:\n"
        + (isByTag ? policy.byTag() : policy).statement(operation, keyset)
        + "\nThe key's policy must allow the role or its account, as the default key"
        + " policy does for the key's own account."
        + (isByTag
            ? "\nThe key needs this tag, which takes up to five minutes to apply:\n  " + tag()
            : "");
  }

  private LatchkeyException missing() {
    if (isInAnotherRegion()) {
      String home = KmsKeyName.region(wrapping);
      return new LatchkeyException(
          "Keyset %s is wrapped by a KMS key in %s, but the application uses %s"
              .formatted(keyset, home, policy.region()),
          "Set latchkey.kms.aws.region=%s, or replicate the key if it is a multi-Region key."
              .formatted(home));
    }
    if (!wrapping.isEmpty()) {
      return refusal(
          "does not exist in this account: it wrapped keyset %s".formatted(keyset),
          "Use the account of %s. If the key was deleted, %s"
              .formatted(wrapping, LostKeys.WARNING));
    }
    return key.isAlias()
        ? refusal(
            "does not exist",
            "Create a key and the alias, or correct latchkey.kms.aws.key-id and"
                + " latchkey.kms.aws.region:\n"
                + String.join("\n", commandsToCreate()).indent(2).stripTrailing())
        : refusal("does not exist", "Correct latchkey.kms.aws.key-id or latchkey.kms.aws.region.");
  }

  private boolean isInAnotherRegion() {
    return !wrapping.isEmpty() && !KmsKeyName.region(wrapping).equals(policy.region());
  }

  /** The commands with which an operator creates the KMS key that wraps the keyset. */
  List<String> commandsToCreate() {
    return commands("create-alias");
  }

  /**
   * The commands with which another KMS key wraps the keyset from then on. The policy for the new
   * ID allows the old key by its tag.
   */
  List<String> commandsToReplace() {
    List<String> commands = commands("update-alias");
    return key.isAlias() ? commands : Stream.concat(Stream.of(tag()), commands.stream()).toList();
  }

  private List<String> commands(String alias) {
    return List.of(createKey(), key.isAlias() ? alias(alias) : "echo latchkey.kms.aws.key-id=$key");
  }

  private String createKey() {
    return """
    key=$(aws kms create-key --region %s --query KeyMetadata.KeyId --output text \\
        --description %s %s)\
    """
        .formatted(Shell.quote(policy.region()), Shell.quote("Latchkey keyset " + keyset), tags());
  }

  private String tag() {
    return command("tag-resource") + " " + tags();
  }

  private String tags() {
    return Shell.command("--tags TagKey=%s,TagValue=%s", IamPolicy.TAG, keyset.owner());
  }

  private String alias(String command) {
    return Shell.command(
        "aws kms %s --region %s --alias-name %s --target-key-id $key",
        command, policy.region(), key.resource());
  }

  /** A command for the key. What changes a key accepts its ID only, not an alias. */
  String command(String name) {
    String id =
        key.isAlias() && !name.equals(DESCRIBE)
            ? "$(%s --query KeyMetadata.KeyId --output text)".formatted(command(DESCRIBE))
            : Shell.quote(key.text());
    return Shell.command("aws kms %s --region %s --key-id ", name, policy.region()) + id;
  }

  private LatchkeyException refusal(String what, String action) {
    return new LatchkeyException(
        "KMS key %s in %s %s".formatted(key.resource(), policy.region(), what), action);
  }
}
