package dev.latchkey.awsparameterstore;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Repeats a throttled request for longer than the SDK does. By default, all applications of an
 * account share 40 requests a second, which a deployment exceeds for a while.
 */
record Throttling(Clock clock) {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  <T> T retry(Supplier<T> request) {
    Instant end = clock.instant().plus(TIMEOUT);
    RetryPolicy policy =
        RetryPolicy.builder()
            .predicate(
                ex ->
                    ex instanceof AwsServiceException refused
                        && refused.isThrottlingException()
                        && !clock.instant().isAfter(end))
            .maxRetries(Long.MAX_VALUE)
            .delay(Duration.ofMillis(200))
            .jitter(Duration.ofMillis(200))
            .multiplier(2)
            .maxDelay(Duration.ofSeconds(4))
            .build();
    return new RetryTemplate(policy).invoke(request);
  }
}
