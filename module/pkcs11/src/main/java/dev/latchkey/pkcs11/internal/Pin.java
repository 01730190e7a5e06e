package dev.latchkey.pkcs11.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.CredentialFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The PIN of a token's user. A token locks after a few wrong ones, so Latchkey tries each of them
 * once.
 *
 * @since 0.1
 */
public final class Pin {

  private static final String LOCKED = "CKR_PIN_LOCKED";
  private static final String FILE_PROPERTY = "latchkey.kms.pkcs11.pin-file";

  private final String origin;
  private final Supplier<String> content;
  private volatile String rejected = "";

  private Pin(String origin, Supplier<String> content) {
    this.origin = origin;
    this.content = content;
  }

  /** The PIN in a property. */
  public static Pin of(String pin, String property) {
    return new Pin(property, () -> pin);
  }

  /** The PIN in a file, which is read for each login. */
  public static Pin in(Path file) {
    CredentialFile checked = new CredentialFile(file, "PIN");
    return new Pin(
        file.toString(),
        () -> {
          String pin = content(checked, file);
          checked.warnIfOpenToOthers();
          return pin;
        });
  }

  /** Reads the PIN. */
  String read() {
    String pin = content.get();
    if (pin.isEmpty()) {
      throw new LatchkeyException(
          "The HSM's PIN in %s is empty".formatted(origin),
          "Write the PIN of the token's user there.");
    }
    if (pin.equals(rejected)) {
      throw reject(pin, "tried before");
    }
    return pin;
  }

  /** Remembers a PIN that the token does not accept. */
  LatchkeyException reject(String pin, String why) {
    // a locked PIN has no attempts to lose, and may be unlocked unchanged
    if (!why.equals(LOCKED)) {
      rejected = pin;
    }
    return new LatchkeyException(
        "The HSM does not accept the PIN in %s (%s)".formatted(origin, why),
        "Write the PIN of the token's user there before the next start. Latchkey tries each PIN"
            + " once per start, because a token locks after a few wrong ones. The token's security"
            + " officer can unlock it.");
  }

  private static String content(CredentialFile checked, Path file) {
    if (!CredentialFile.mayShow(file)) {
      throw new LatchkeyException(
          "The PIN file in %s does not exist".formatted(FILE_PROPERTY),
          CredentialFile.adviceOnHiddenPath(FILE_PROPERTY, "PIN"));
    }
    try {
      return checked.read().strip();
    } catch (IOException ex) {
      throw new LatchkeyException(
          "Cannot read the HSM's PIN file %s (%s)".formatted(file, ex.getClass().getSimpleName()),
          "Set %s to a file that the application can read.".formatted(FILE_PROPERTY));
    }
  }
}
