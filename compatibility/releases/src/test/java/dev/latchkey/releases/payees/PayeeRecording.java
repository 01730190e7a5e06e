package dev.latchkey.releases.payees;

import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes a converter's text beside ciphertexts, and a run that was refused for a wrong old key. */
public final class PayeeRecording {

  private PayeeRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    save(
        LongStream.rangeClosed(1, PayeeApplication.OLD),
        Map.of(
            "spring.jpa.hibernate.ddl-auto",
            "create",
            "latchkey.fields.plaintext.payee.iban",
            "write"),
        arguments);
    save(
        LongStream.rangeClosed(PayeeApplication.OLD + 1, PayeeApplication.PAYEES),
        Map.of(),
        arguments);
    try (ConfigurableApplicationContext application =
        PayeeApplication.start(Map.of("old-key", "fedcba9876543210"), arguments)) {
      application.getBean(RotationEndpoint.class).perform("payees", "reencrypt", null, null);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> PayeeApplication.jobHasRefusedTheKey(application.getBean(JdbcTemplate.class)));
    }
  }

  static void save(LongStream ids, Map<String, Object> properties, String[] arguments) {
    try (ConfigurableApplicationContext application =
        PayeeApplication.start(properties, arguments)) {
      application
          .getBean(EntityManagerFactory.class)
          .runInTransaction(entities -> ids.mapToObj(Payee::new).forEach(entities::persist));
    }
  }
}
