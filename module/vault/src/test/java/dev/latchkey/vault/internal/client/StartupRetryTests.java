package dev.latchkey.vault.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.http.HttpHeaders;

class StartupRetryTests {

  @ParameterizedTest
  @CsvSource({"0, 200", "60, 429"})
  void retriesOnlyWhenRetryAfterIsWithinTheTotal(String seconds, int status) {
    HttpHeaders headers = new HttpHeaders();
    headers.set(HttpHeaders.RETRY_AFTER, seconds);
    Iterator<VaultAnswer> answers =
        List.of(VaultAnswer.of(429, headers, new byte[0]), VaultAnswer.of(200, null, new byte[0]))
            .iterator();
    StartupRetry retry =
        new StartupRetry(
            RetryPolicy.builder().delay(Duration.ZERO).timeout(Duration.ofSeconds(50)).build(),
            VaultAddress.parse("https://vault.example.org", false, null),
            () -> 0);

    assertThat(retry.execute(answers::next).status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"0, 200", "31, 429"})
  void repeatsARequestOverAQuotaForThirtySecondsWhateverTheAttempts(long seconds, int status) {
    Iterator<Integer> statuses = List.of(429, 429, 200).iterator();
    AtomicLong nanos = new AtomicLong();
    StartupRetry retry =
        new StartupRetry(
            RetryPolicy.builder().maxRetries(1).delay(Duration.ZERO).build(),
            VaultAddress.parse("https://vault.example.org", false, null),
            nanos::get);

    VaultAnswer answer =
        retry.execute(
            () -> {
              nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
              return VaultAnswer.of(statuses.next(), null, new byte[0]);
            });

    assertThat(answer.status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"429, 200", "503, 503"})
  void waitsOnlyForAQuotaDuringACheck(int first, int status) {
    Iterator<Integer> statuses = List.of(first, 200).iterator();
    StartupRetry retry =
        new StartupRetry(
            RetryPolicy.builder().delay(Duration.ZERO).build(),
            VaultAddress.parse("https://vault.example.org", false, null),
            () -> 0);
    retry.startupIsOver();

    retry.waitOnlyForQuotas();

    assertThat(retry.execute(() -> VaultAnswer.of(statuses.next(), null, new byte[0])).status())
        .isEqualTo(status);
  }
}
