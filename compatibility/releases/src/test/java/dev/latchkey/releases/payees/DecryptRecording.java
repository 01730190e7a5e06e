package dev.latchkey.releases.payees;

import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.members.MemberApplication;
import java.util.Map;
import java.util.stream.LongStream;
import org.springframework.context.ConfigurableApplicationContext;

/** Decrypts a column for a converter that encrypts null, so that NULL becomes its ciphertext. */
public final class DecryptRecording {

  private DecryptRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    PayeeRecording.save(
        LongStream.rangeClosed(PayeeApplication.OLD + 1, PayeeApplication.PAYEES + 1),
        Map.of("encrypts-null", true, "spring.jpa.hibernate.ddl-auto", "create"),
        arguments);
    Map<String, Object> writing =
        Map.of("encrypts-null", true, "latchkey.fields.plaintext.payee.iban", "write");
    PayeeRecording.save(LongStream.rangeClosed(1, PayeeApplication.OLD), writing, arguments);
    try (ConfigurableApplicationContext application = PayeeApplication.start(writing, arguments)) {
      application.getBean(RotationEndpoint.class).perform("payees", "decrypt", null, true);
      await()
          .until(
              () -> MemberApplication.job(application, "payees").path("complete").asBoolean(false));
    }
  }
}
