package dev.latchkey.pkcs11;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.pkcs11.internal.Pin;
import dev.latchkey.pkcs11.internal.TokenSettings;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Key-encryption keys in a hardware security module (HSM).
 *
 * @param library Absolute path of the vendor's PKCS#11 library.
 * @param slot ID of the slot that contains the token. An alternative to 'slot-list-index'.
 * @param slotListIndex Index of the slot that contains the token, in the library's list of slots.
 * @param pin PIN of the token's user, preferably set in the environment or with 'pin-file'.
 * @param pinFile File that contains the PIN of the token's user.
 * @param keyLabel Prefix of the labels of the keys. '{owner}' and '{keyset}' are replaced by the
 *     owner and the name of the keyset.
 * @param maxConcurrentSignatures Maximum number of signatures that an instance requests at the same
 *     time. Each needs a session of the token. Further callers wait.
 */
@ConfigurationProperties(Pkcs11Properties.PREFIX)
record Pkcs11Properties(
    @Nullable Path library,
    @DefaultValue("0") int slotListIndex,
    @Nullable Long slot,
    @Nullable String pin,
    @Nullable Path pinFile,
    @DefaultValue("latchkey.{owner}.{keyset}") String keyLabel,
    @DefaultValue("8") int maxConcurrentSignatures) {

  static final String PREFIX = "latchkey.kms.pkcs11";

  /**
   * Owners and keysets contain no dot. Without one between them, the keyset {@code orders} of
   * {@code shop-eu} would have the label of {@code eu-orders} of {@code shop}.
   */
  private static final Pattern LABEL =
      Pattern.compile(
          "[A-Za-z0-9._-]*(\\{owner}[A-Za-z0-9_-]*\\.[A-Za-z0-9._-]*\\{keyset}"
              + "|\\{keyset}[A-Za-z0-9_-]*\\.[A-Za-z0-9._-]*\\{owner})[A-Za-z0-9._-]*");

  Pkcs11Properties {
    if (maxConcurrentSignatures < 1) {
      throw new LatchkeyException(
          "Invalid latchkey.kms.pkcs11.max-concurrent-signatures '%s': expected 1 or more"
              .formatted(maxConcurrentSignatures),
          "Set it to the number of sessions that an instance may use for signatures, or remove it.");
    }
    if (!LABEL.matcher(keyLabel).matches()) {
      throw new LatchkeyException(
          "Invalid latchkey.kms.pkcs11.key-label '%s': each keyset needs a label of its own"
              .formatted(keyLabel),
          "Use letters, digits, '.', '-' and '_' around '{owner}' and '{keyset}', and a '.' between"
              + " them, such as latchkey.{owner}.{keyset}.");
    }
  }

  TokenSettings settings() {
    return new TokenSettings(
        required("library", library, "/usr/lib/softhsm/libsofthsm2.so"),
        slot != null ? "slot = " + slot : "slotListIndex = " + slotListIndex,
        userPin(),
        maxConcurrentSignatures);
  }

  private Pin userPin() {
    if (pin == null) {
      return Pin.in(required("pin-file", pinFile, "/run/secrets/hsm-pin"));
    }
    if (pinFile != null) {
      throw new LatchkeyException(
          "Both latchkey.kms.pkcs11.pin and latchkey.kms.pkcs11.pin-file are set",
          "Remove one of them, preferably the property without a file.");
    }
    return Pin.of(pin, PREFIX + ".pin");
  }

  private static Path required(String name, @Nullable Path given, String example) {
    Path path = given == null ? null : UserPaths.of(given.toString());
    if (path == null || !path.isAbsolute()) {
      throw new LatchkeyException(
          "latchkey.kms.pkcs11.%s is %s, but latchkey.kms.type=pkcs11 requires it"
              .formatted(name, path == null ? "not set" : "not an absolute path"),
          "Set it to an absolute path, such as %s.".formatted(example));
    }
    return path;
  }

  /** Without the PIN. */
  @Override
  public String toString() {
    return PREFIX;
  }
}
