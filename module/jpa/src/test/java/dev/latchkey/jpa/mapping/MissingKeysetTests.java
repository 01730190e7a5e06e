package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Each error for a keyset that is not declared prints a line that fixes it. */
class MissingKeysetTests {

  @Entity
  static class Patient {
    @Id Long id;

    @Encrypted(
        value = "patients",
        index = @BlindIndex(keyset = "lookup"),
        formerly = @Formerly(keyset = "legacy"))
    String email;
  }

  @Test
  void startsAfterThePrintedLinesAreAdded() {
    List<String> lines = new ArrayList<>();

    for (int missing = 3; missing > 0; missing--) {
      Entities.with(Patient.class)
          .withPropertyValues(lines.toArray(String[]::new))
          .run(
              context -> {
                assertThat(context).getFailure().hasStackTraceContaining("Patient.email");
                lines.add(printedLine(context.getStartupFailure()));
              });
    }

    assertThat(lines)
        .containsExactlyInAnyOrder(
            "latchkey.keysets.patients.template=AES256_GCM",
            "latchkey.keysets.lookup.template=HMAC_SHA256_PRF",
            "latchkey.keysets.legacy.template=AES256_GCM");
    Entities.with(Patient.class)
        .withPropertyValues(lines.toArray(String[]::new))
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void callsPrintTheLineAndTheNearestName() {
    Entities.with(Note.class)
        .withPropertyValues("latchkey.keysets.customers-index.template=HMAC_SHA256_PRF")
        .run(
            context -> {
              FieldCiphers ciphers = context.getBean(FieldCiphers.class);
              BlindIndexes indexes = context.getBean(BlindIndexes.class);

              assertThat(action(() -> ciphers.of("customer")))
                  .isEqualTo(
                      "Did you mean 'customers'? If not, add the keyset: latchkey.keysets.customer.template=AES256_GCM");
              assertThat(action(() -> indexes.of("lookup")))
                  .isEqualTo("Add the keyset: latchkey.keysets.lookup.template=HMAC_SHA256_PRF");
              assertThat(action(() -> ciphers.of("cardData")))
                  .startsWith("Choose a valid name.")
                  .doesNotContain("cardData");
            });
  }

  private static String action(ThrowingCallable call) {
    return assertThatExceptionOfType(LatchkeyException.class).isThrownBy(call).actual().action();
  }

  private static String printedLine(Throwable failure) {
    return failure instanceof LatchkeyException refusal
        ? refusal.action().replace("Add the keyset: ", "")
        : printedLine(failure.getCause());
  }
}
