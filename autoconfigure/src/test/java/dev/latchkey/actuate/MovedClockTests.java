package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.actuate.internal.SecretMetrics;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.LatchkeyTest;
import dev.latchkey.test.LatchkeyTester;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;

/** What the actuator shows after a test has moved the application's clock. */
@SpringBootTest(
    webEnvironment = WebEnvironment.NONE,
    properties = {
      "spring.application.name=shop",
      "latchkey.keysets.orders.template=AES256_GCM",
      "latchkey.secrets.payments.reference=vault@secret/payments",
      "management.endpoints.web.exposure.include=rotation"
    })
@LatchkeyTest(secrets = "vault@secret/payments#api-key=first")
class MovedClockTests {

  @Autowired LatchkeyTester latchkey;

  @RotatingKey("payments")
  RotatingSecret payments;

  @Test
  void metersUseTheMovedClock(
      @Autowired RotationMetrics keysets, @Autowired SecretMetrics secrets) {
    payments.current();
    MeterRegistry meters = new SimpleMeterRegistry();
    keysets.bindTo(meters);
    secrets.bindTo(meters);
    latchkey.rotate("orders");

    latchkey.advance(Duration.ofDays(2));

    assertThat(meters.get("latchkey.key.age").timeGauge().value(TimeUnit.DAYS)).isBetween(2.0, 2.1);
    assertThat(meters.get("latchkey.secret.age").timeGauge().value(TimeUnit.DAYS))
        .isBetween(0.0, 0.1);
  }

  @Test
  void pageUsesTheMovedClock(@Autowired RotationEndpointWebExtension web) {
    latchkey.advance(Duration.ofDays(2));

    String page = (String) web.rotation(RotationFormat.PAGE).getBody();

    Instant shown = Instant.parse(page.split("<time datetime=\"")[1].split("\"")[0]);
    assertThat(shown).isCloseTo(latchkey.clock().instant(), within(1, ChronoUnit.HOURS));
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
