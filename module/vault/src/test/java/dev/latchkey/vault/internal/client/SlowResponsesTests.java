package dev.latchkey.vault.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

class SlowResponsesTests {

  @ParameterizedTest
  @EnumSource(names = {"NEW_RSA_KEY", "RSA_KEY"})
  void waitsForAnRsaKeyBeyondTheReadTimeout(ResponseLimit limit) throws IOException {
    HttpRequests impatient = new HttpRequests(HttpClient.newHttpClient(), Duration.ofNanos(1));
    try (FakeVault vault = new FakeVault().answers("transit/keys/rsa", 200, "{}");
        HttpRequests.Response response =
            impatient.send(
                HttpMethod.GET,
                vault.uri().resolve("/v1/transit/keys/rsa"),
                new HttpHeaders(),
                new byte[0],
                limit)) {
      assertThat(response.answer().status()).isEqualTo(200);
    }
  }

  @Test
  void keepsALongerTimeoutAndThatOfOtherRequests() {
    assertThat(ResponseLimit.NEW_RSA_KEY.timeout(Duration.ofMinutes(5))).hasMinutes(5);
    assertThat(ResponseLimit.METADATA.timeout(Duration.ofSeconds(3))).hasSeconds(3);
  }
}
