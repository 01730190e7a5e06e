package dev.latchkey.releases.payees;

import java.util.Map;
import java.util.stream.LongStream;

/** Saves null in the mode {@code write}, for a converter that cannot read NULL. */
public final class NullRecording {

  private NullRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    PayeeRecording.save(
        LongStream.rangeClosed(1, PayeeApplication.PAYEES + 1),
        Map.of(
            "encrypts-null", true,
            "spring.jpa.hibernate.ddl-auto", "create",
            "latchkey.fields.plaintext.payee.iban", "write"),
        arguments);
  }
}
