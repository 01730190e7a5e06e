package dev.latchkey.awskms.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.aws.internal.AwsErrors;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.Shell;
import dev.latchkey.key.KeysetId;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.KeyMetadata;

/** Sends the requests for the signing keys of one keyset, and explains their failures. */
record SigningRequests(Supplier<KmsClient> clients, KeysetId keyset, Clock clock) {

  /** How long AWS may not know a new key, or may not apply its tag. */
  static final Duration CONSISTENCY_DELAY = Duration.ofMinutes(5);

  static final String DENIED = "AccessDeniedException";
  static final String NOT_FOUND = "NotFoundException";
  static final String INVALID_STATE = "KMSInvalidStateException";
  static final String DISABLED = "DisabledException";

  String region() {
    return clients.get().serviceClientConfiguration().region().id();
  }

  /** Sends a request without a key. */
  <T> T send(String operation, Function<KmsClient, T> request) {
    try {
      return request.apply(clients.get());
    } catch (SdkException ex) {
      throw error(operation, "keyset " + keyset, ex);
    }
  }

  /** Sends a request for a key. Empty if AWS refuses it with one of the expected codes. */
  <T> Optional<T> tryToSend(
      String operation, String arn, Set<String> expected, Function<KmsClient, T> request) {
    try {
      return Optional.of(request.apply(clients.get()));
    } catch (SdkException ex) {
      if (expected.contains(code(ex))) {
        return Optional.empty();
      }
      throw error(operation, arn, ex);
    }
  }

  /**
   * Sends a request for a key that AWS may not know yet.
   *
   * @param createdAt null if it is unknown
   */
  <T> T sendFor(
      String operation, String arn, @Nullable Instant createdAt, Function<KmsClient, T> request) {
    try {
      return request.apply(clients.get());
    } catch (SdkException ex) {
      LatchkeyException error = error(operation, arn, ex);
      if (isNew(createdAt) && mayBeLag(operation, ex)) {
        throw new StoreUnavailableException(
            "The new KMS key %s is not ready for %s (%s)"
                .formatted(new KmsKeyName(arn).id(), operation, code(ex)),
            "Wait: AWS needs up to five minutes for a new key. If the error remains: "
                + error.action());
      }
      throw error;
    }
  }

  private static boolean mayBeLag(String operation, SdkException ex) {
    return switch (code(ex)) {
      case NOT_FOUND -> true;
      case DENIED -> operation.equals("Sign"); // the only right that depends on the tag
      case INVALID_STATE -> !String.valueOf(ex.getMessage()).contains("pending deletion");
      default -> false;
    };
  }

  boolean isNew(@Nullable Instant time) {
    return Durations.isWithin(CONSISTENCY_DELAY, time, clock.instant());
  }

  /** Returns the metadata of a key; empty if AWS does not know the key. */
  Optional<KeyMetadata> describe(String arn) {
    return tryToSend(
        "DescribeKey",
        arn,
        Set.of(NOT_FOUND),
        kms -> kms.describeKey(it -> it.keyId(arn)).keyMetadata());
  }

  private static String code(SdkException ex) {
    return ex instanceof AwsServiceException refusal
        ? String.valueOf(refusal.awsErrorDetails().errorCode())
        : "";
  }

  private LatchkeyException error(String operation, String subject, SdkException ex) {
    return new AwsErrors(AwsKms.SERVICE, region())
        .of(
            ex,
            (code, message) ->
                switch (code) {
                  case DENIED ->
                      denied(
                          message.contains("kms:TagResource")
                              ? "kms:TagResource"
                              : "kms:" + operation,
                          subject,
                          message);
                  case NOT_FOUND ->
                      new LatchkeyException(
                          "AWS KMS in %s has no key %s".formatted(region(), subject),
                          "Check that all instances use the same account and Region. If the key was deleted, Latchkey replaces it.");
                  case DISABLED ->
                      new LatchkeyException(
                          "KMS key %s is disabled".formatted(subject),
                          "Latchkey replaces it. To keep it, run `%s`."
                              .formatted(command("enable-key", subject)));
                  default ->
                      new LatchkeyException(
                          "AWS KMS refuses %s for %s: %s".formatted(operation, subject, code),
                          "%s\nSee the request in CloudTrail.".formatted(message).strip());
                });
  }

  private LatchkeyException denied(String action, String subject, String reason) {
    return new LatchkeyException(
        "AWS KMS denies %s for %s".formatted(action, subject),
        AwsKmsErrors.quoted(reason)
            + "Print the application's policy again, or allow this in a policy of its role:\n"
            + new SigningPolicy(List.of(keyset), region()).allowing(action));
  }

  /** A command of the AWS CLI for a key. */
  static String command(String name, String arn) {
    return Shell.command("aws kms %s --region %s --key-id %s", name, KmsKeyName.region(arn), arn);
  }
}
