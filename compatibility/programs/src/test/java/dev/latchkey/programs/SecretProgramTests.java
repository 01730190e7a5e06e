package dev.latchkey.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.keyset.Reencryptor;
import dev.latchkey.secret.LoginFields;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretEvent;
import dev.latchkey.secret.SecretKind;
import dev.latchkey.secret.SecretVersion;
import dev.latchkey.test.LatchkeyTest;
import dev.latchkey.test.LatchkeyTester;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** An application that uses a rotating secret as the documentation of a4345fa describes. */
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "latchkey.secrets.payments.reference=vault@secret/payments",
      "latchkey.secrets.payments.max-age=1h"
    })
@LatchkeyTest(secrets = "vault@secret/payments#password=first")
@Import(SecretProgramTests.Listeners.class)
@SuppressWarnings("deprecation")
class SecretProgramTests {

  @RotatingKey("payments")
  private RotatingSecret payments;

  @MockitoBean
  @RotatingKey("orders")
  private Reencryptor mock;

  @Autowired private LatchkeyTester latchkey;
  @Autowired private Listeners listeners;
  @Autowired private ApplicationContext context;

  @Test
  void followsVersions() {
    List<SecretVersion> seen = new CopyOnWriteArrayList<>();
    payments.onRotation(seen::add);
    SecretVersion first = payments.current();

    latchkey.advance(Duration.ofMinutes(5));
    latchkey.write("secret/payments", Map.of("password", "second"));

    SecretVersion second = payments.current();
    assertThat(seen).containsExactly(second);
    assertThat(new LoginFields("username", "password").password(second)).isEqualTo("second");
    assertThat(new LoginFields("username", "password").username(second)).isEmpty();
    assertThat(second.readAt())
        .isEqualTo(latchkey.secret("payments").readAt())
        .isAfter(first.readAt());
    assertThat(latchkey.secret("payments").withheld()).isFalse();
    assertThat(listeners.kinds).containsExactly(SecretKind.KV);
  }

  @Test
  void listenersOfFormerEventsReceiveTheirSuccessors() {
    context.publishEvent(new SecretEvent.SecretExpired("payments"));
    context.publishEvent(new SecretEvent.SecretConfirmed("payments"));

    assertThat(listeners.told).containsExactly("withheld payments", "given again payments");
  }

  @Test
  void mockReplacesTheReencryptor() {
    assertThat(context.getBeansOfType(dev.latchkey.key.live.Reencryptor.class))
        .containsExactly(Map.entry("ordersReencryptor", mock));
  }

  static class Listeners {

    final List<SecretKind> kinds = new CopyOnWriteArrayList<>();
    final List<String> told = new CopyOnWriteArrayList<>();

    @EventListener
    void rotated(SecretEvent.SecretRotated event) {
      kinds.add(event.kind());
    }

    @EventListener
    void withheld(SecretEvent.SecretWithheld event) {
      told.add("withheld " + event.secret());
    }

    @EventListener
    void any(SecretEvent event) {
      if (event instanceof SecretEvent.SecretGivenAgain again) {
        told.add("given again " + again.secret());
      }
    }
  }
}
