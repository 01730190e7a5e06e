package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.test.LatchkeyTest;
import dev.latchkey.test.LatchkeyTester;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** What an operator sees during the life of a key. */
@SpringBootTest(
    webEnvironment = WebEnvironment.NONE,
    properties = {
      "spring.application.name=shop",
      "latchkey.keysets.orders.template=AES256_GCM",
      "management.endpoints.web.exposure.include=rotation"
    })
@LatchkeyTest
final class OperatorPageTests {

  @Autowired RotationEndpoint endpoint;
  @Autowired RotationEndpointWebExtension web;
  @Autowired LatchkeyTester latchkey;
  @Autowired Cards cards;

  @Test
  void leadsFromAYoungKeyToItsDestruction() {
    assertThat(page())
        .contains("not counted on this instance", "<summary>To count the rows of each key")
        .doesNotContain("class=\"axis", "class=\"entries");
    long generation = latchkey.keyset("orders").generation();
    cards.rows.set(3);
    endpoint.perform("orders", "count", null, null);
    assertThat(page()).contains("<b>3</b>").doesNotContain("not counted", "class=\"action");
    assertThat(web.policy("destruction", "orders").getBody())
        .containsSubsequence(
            "your own code encrypts, tokens or other applications",
            "schedule-destroy",
            "After 7d",
            "--latchkey.action=destroy",
            "receipt");
    assertThat(web.policy("destruction", "typo").getStatus()).isEqualTo(404);
    assertThat(latchkey.keyset("orders").generation()).isEqualTo(generation);

    String key = String.valueOf(latchkey.keyset("orders").metadata().active().id());
    latchkey.rotate("orders");
    cards.rows.set(0);
    endpoint.perform("orders", "schedule-destroy", key, true);
    latchkey.advance(Duration.ofHours(12));
    assertThat(page())
        .contains("can be destroyed from", "(in 6 days)")
        .doesNotContain("Destroy key");

    latchkey.advance(Duration.ofDays(7));
    assertThat(page())
        .contains("Destroy key " + key + "</b>", "class=\"axis", "action=destroy", "key=" + key)
        .doesNotContain("KEY_ID");

    cards.rows.set(3);
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> endpoint.perform("orders", "destroy", key, null))
        .satisfies(refusal -> assertThat(refusal.action()).contains("\"cancel-destroy\""));
    endpoint.perform("orders", "cancel-destroy", key, null);
    assertThat(page()).doesNotContain("can be destroyed from");
  }

  private String page() {
    return String.valueOf(web.rotation(RotationFormat.PAGE).getBody());
  }

  static class Cards implements KeyReferences {

    final AtomicLong rows = new AtomicLong();

    @Override
    public long count(KeysetId keyset, long keyId) {
      return rows.get();
    }

    @Override
    public boolean covers(KeysetId keyset) {
      return true;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Cards.class)
  static class Application {}
}
