package dev.latchkey.releases.payees;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotationEndpointWebExtension;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Writes a converter's text for null, and a paused run with a rate. */
public final class PauseRecording {

  /** The limit of the run, in rows per second. */
  public static final long RATE = 10;

  private PauseRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    PayeeRecording.save(
        LongStream.rangeClosed(1, PayeeApplication.OLD),
        Map.of(
            "spring.jpa.hibernate.ddl-auto",
            "create",
            "latchkey.fields.plaintext.payee.iban",
            "write"),
        arguments);
    try (ConfigurableApplicationContext application = PayeeApplication.start(Map.of(), arguments)) {
      perform(application, "reencrypt", Long.toString(RATE));
      perform(application, "pause", null);
    }
    // the run may have moved the earlier rows before it noticed the pause
    PayeeRecording.save(
        LongStream.rangeClosed(PayeeApplication.OLD + 1, PayeeApplication.PAYEES + 1),
        Map.of("latchkey.fields.plaintext.payee.iban", "write"),
        arguments);
  }

  private static void perform(
      ApplicationContext application, String action, @Nullable String rate) {
    assertThat(
            application
                .getBean(RotationEndpointWebExtension.class)
                .perform("payees", action, null, null, null, rate, SecurityContext.NONE)
                .getStatus())
        .isBetween(200, 202);
  }
}
