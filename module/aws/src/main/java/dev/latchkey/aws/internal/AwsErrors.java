package dev.latchkey.aws.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.property.internal.AwsCredentialErrors;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.springframework.core.NestedExceptionUtils;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.retry.RetryUtils;

/**
 * Turns a failed request into an error that names the fix, as far as that is the same for every
 * service: credentials, the clock, quotas and the network.
 */
public record AwsErrors(AwsService service, String region) {

  private static final Set<String> CREDENTIALS =
      Set.of(
          "UnrecognizedClientException",
          "InvalidClientTokenId",
          "InvalidSignatureException",
          "SignatureDoesNotMatch",
          "IncompleteSignature",
          "MissingAuthenticationToken");

  /** The services that the SDK calls to renew credentials, in the middle of another request. */
  private static final Set<String> ISSUERS = Set.of("Sts", "Sso", "SsoOidc");

  /**
   * The error for a failed request.
   *
   * @param refusal the error for a refusal that only the service explains, by its code and message:
   *     most refusals have no exception type of their own
   */
  public LatchkeyException of(
      SdkException ex, BiFunction<String, String, LatchkeyException> refusal) {
    return ex instanceof AwsServiceException refused ? refused(refused, refusal) : unanswered(ex);
  }

  private LatchkeyException refused(
      AwsServiceException ex, BiFunction<String, String, LatchkeyException> refusal) {
    // a proxy that refuses the request answers without a code
    String code =
        Objects.requireNonNullElse(ex.awsErrorDetails().errorCode(), "HTTP " + ex.statusCode());
    String message = Objects.requireNonNullElse(ex.awsErrorDetails().errorMessage(), "");
    if (RetryUtils.isThrottlingException(ex)) {
      return unavailable(
          "throttled (%s)".formatted(code),
          "If it persists, raise the account's quota:"
              + " `aws service-quotas list-service-quotas --service-code %s`."
                  .formatted(service.id()));
    }
    if (ex.statusCode() >= 500) {
      return unavailable(
          code, "%s\nIf it persists, see the AWS Health Dashboard.".formatted(message).strip());
    }
    if (ISSUERS.contains(String.valueOf(ex.awsErrorDetails().serviceName()))) {
      return noCredentials(
          "  %s: %s (%s)".formatted(ex.awsErrorDetails().serviceName(), message, code));
    }
    if (code.equals("ExpiredTokenException") || code.equals("ExpiredToken")) {
      return new LatchkeyException(
          "The AWS credentials of the application have expired",
          "Renew them. On AWS, remove credentials from the environment and let the SDK use the"
              + " role of the instance, task or service account: it renews them itself.");
    }
    if (isClockSkew(code, message)) {
      return new LatchkeyException(
          "AWS rejects the time of the request: the clock of this machine is wrong",
          "Synchronize it, for example with chrony and the Amazon Time Sync Service.");
    }
    // the message of a rejected signature may contain a session token
    return CREDENTIALS.contains(code)
        ? new LatchkeyException(
            "AWS does not accept the credentials of the application (%s)".formatted(code),
            "Check them with `aws sts get-caller-identity`, as the application's user.")
        : refusal.apply(code, message);
  }

  private static boolean isClockSkew(String code, String message) {
    return code.equals("RequestTimeTooSkewed")
        || code.equals("RequestExpired")
        || message.startsWith("Signature expired")
        || message.startsWith("Signature not yet current");
  }

  private LatchkeyException unanswered(SdkException ex) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
    if (ex instanceof ApiCallTimeoutException
        || ex instanceof ApiCallAttemptTimeoutException
        || ex instanceof AbortedException) {
      return unavailable("timed out", reachable());
    }
    if (cause instanceof IOException) {
      return unavailable(
          "%s: %s".formatted(cause.getClass().getSimpleName(), cause.getMessage()), reachable());
    }
    return AwsCredentialErrors.reasons(ex)
        .map(AwsErrors::noCredentials)
        .orElseGet(
            () ->
                new LatchkeyException(
                    "The AWS SDK cannot send a request",
                    "%s\nSee `aws configure list`, as the application's user."
                        .formatted(ex.getMessage())));
  }

  private static LatchkeyException noCredentials(String reasons) {
    return new LatchkeyException(
        "The application has no AWS credentials",
        """
        On AWS, give the instance, task, pod or function a role. Elsewhere, set AWS_PROFILE, or \
        AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the environment of the application.
        Check them with `aws sts get-caller-identity`, as the application's user. The AWS SDK reports:
        """
            + reasons);
  }

  private String reachable() {
    return "Check the region, and the route to %s.%s.amazonaws.com, or to %s.endpoint if that is set: security groups, proxy, or a VPC endpoint."
        .formatted(service.id(), region, service.properties());
  }

  private StoreUnavailableException unavailable(String why, String action) {
    return Outage.unavailable(service.name() + " in " + region, why).failure(action);
  }
}
