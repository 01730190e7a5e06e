package dev.latchkey.awsparameterstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Clock;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

class ThrottlingTests {

  @Test
  void endsWithTheRefusalWhenItsThreadIsInterrupted() {
    AwsServiceException throttled = AwsServiceException.builder().statusCode(429).build();

    Throwable failure =
        catchThrowable(
            () ->
                new Throttling(Clock.systemUTC())
                    .retry(
                        () -> {
                          Thread.currentThread().interrupt();
                          throw throttled;
                        }));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).isSameAs(throttled);
  }
}
