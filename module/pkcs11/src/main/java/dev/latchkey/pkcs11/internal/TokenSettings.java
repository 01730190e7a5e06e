package dev.latchkey.pkcs11.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.internal.Shell;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * Where a token is.
 *
 * @param library the vendor's PKCS#11 library
 * @param slot the line of the provider's configuration that chooses the slot
 * @since 0.1
 */
public record TokenSettings(Path library, String slot, Pin pin) {

  /** Keys that never leave the token, and are stored there as they are generated. */
  private static final String TEMPLATE =
      """
      attributes(generate, CKO_SECRET_KEY, CKK_AES) = {
        CKA_TOKEN = true
        CKA_PRIVATE = true
        CKA_SENSITIVE = true
        CKA_EXTRACTABLE = false
        CKA_ENCRYPT = true
        CKA_DECRYPT = true
        CKA_LABEL = 0h%s
      }
      """;

  /** Private keys that only sign, and never leave the token. */
  private static final String PAIR_TEMPLATE =
      """
      attributes(generate, CKO_PRIVATE_KEY, *) = {
        CKA_TOKEN = true
        CKA_PRIVATE = true
        CKA_SENSITIVE = true
        CKA_EXTRACTABLE = false
        CKA_SIGN = true
        CKA_DECRYPT = false
        CKA_UNWRAP = false
        CKA_LABEL = 0h%s
      }
      """;

  /** The configuration of a provider whose key pair generator creates one stored private key. */
  String pairGenerator(String label) {
    return provider() + PAIR_TEMPLATE.formatted(HexFormat.of().formatHex(label.getBytes(UTF_8)));
  }

  /** The commands with which an operator deletes a private key and its certificate. */
  List<String> commandsToDeletePair(String label) {
    return List.of(
        command("--delete-object --type privkey", label),
        command("--delete-object --type cert", label));
  }

  /** The configuration of a provider. */
  String provider() {
    return "--name = latchkey\nlibrary = \"%s\"\n%s\nshowInfo = false\n"
        .formatted(escaped(library), slot);
  }

  /** In octal: the provider reads a backslash before an 'n' as a line break, even a doubled one. */
  private static String escaped(Path path) {
    return path.toString().replace("\\", "\\134").replace("\"", "\\042");
  }

  /** The configuration of a provider whose key generator creates one stored key. */
  String generator(String label) {
    return provider() + TEMPLATE.formatted(HexFormat.of().formatHex(label.getBytes(UTF_8)));
  }

  /**
   * The command with which an operator generates a key. Each run creates another label: Java opens
   * no token in which two keys have the same one.
   */
  String commandToCreate(String label) {
    return command("--keygen --key-type AES:32 --sensitive --private", label) + ".$(date +%s)";
  }

  /** The command with which an operator deletes a key. */
  String commandToDelete(String label) {
    return command("--delete-object --type secrkey", label);
  }

  private String command(String operation, String label) {
    String chosen = slot.replace("slotListIndex = ", "--slot-index ").replace("slot = ", "--slot ");
    return "pkcs11-tool --module %s %s --login %s --label %s"
        .formatted(Shell.quote(library), chosen, operation, Shell.quote(label));
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(library, slot);
  }
}
