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
public record TokenSettings(Path library, String slot, Pin pin, int maxConcurrentSignatures) {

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

  /**
   * Keys that never leave the token. A private key only signs, and its ID is the label of its
   * certificate. An AES key is temporary until it gets its label.
   */
  private static final String SHARED_TEMPLATE =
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
      attributes(generate, CKO_SECRET_KEY, CKK_AES) = {
        CKA_PRIVATE = true
        CKA_SENSITIVE = true
        CKA_EXTRACTABLE = false
        CKA_ENCRYPT = true
        CKA_DECRYPT = true
      }
      """;

  /** The configuration of the provider that all keys share. */
  String sharedProvider() {
    return provider() + SHARED_TEMPLATE.formatted(hex("latchkey:sign"));
  }

  private static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(UTF_8));
  }

  /** The command with which an operator deletes the private key for the label of a certificate. */
  String commandToDeletePrivateKey(String label) {
    return command("--delete-object --type privkey --id " + hex(label));
  }

  /** The commands with which an operator deletes a private key and its certificate. */
  List<String> commandsToDeletePair(String label) {
    return List.of(commandToDeletePrivateKey(label), command("--delete-object --type cert", label));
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
    return provider() + TEMPLATE.formatted(hex(label));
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
    return command(operation + " --label " + Shell.quote(label));
  }

  private String command(String operation) {
    String chosen = slot.replace("slotListIndex = ", "--slot-index ").replace("slot = ", "--slot ");
    return "pkcs11-tool --module %s %s --login %s"
        .formatted(Shell.quote(library), chosen, operation);
  }

  @Override
  public String toString() {
    return "%s (%s)".formatted(library, slot);
  }
}
