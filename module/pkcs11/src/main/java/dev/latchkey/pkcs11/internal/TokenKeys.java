package dev.latchkey.pkcs11.internal;

import static java.util.Comparator.comparingInt;
import static java.util.Comparator.naturalOrder;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a token has for one keyset: usually one.
 *
 * @param prefix what their labels begin with
 */
@AccessesKeyMaterial
record TokenKeys(Token token, TokenSettings settings, KeysetId keyset, String prefix) {

  /** Java reveals the length of a token's key in its text only, and there in bytes. */
  private static final Pattern TOO_SHORT = Pattern.compile(" (16|24|128|192) bits");

  private static final Pattern SUFFIX = Pattern.compile("([1-9][0-9]{0,8})(\\..*)?");

  /**
   * The label of the newest key that an operator, another instance or an earlier start created.
   *
   * @throws OperatorNeededException if it is too short to wrap keysets
   */
  Optional<String> find() {
    Optional<String> newest =
        labels().stream().min(comparingInt(this::number).reversed().thenComparing(naturalOrder()));
    newest.ifPresent(this::check);
    return newest;
  }

  private void check(String label) {
    String key = token.withKeys(keys -> String.valueOf(keys.getKey(label, null)));
    String replacement = settings.commandToCreate(prefix + (number(label) + 1));
    if (TOO_SHORT.matcher(key).find()) {
      throw new OperatorNeededException(
          "Key %s in the HSM is shorter than 256 bits, so Latchkey wraps no keyset with it"
              .formatted(label),
          List.of(replacement));
    }
    token.protection().warnIfWeak(label, key, replacement);
  }

  boolean has(String label) {
    return labels().contains(label);
  }

  private List<String> labels() {
    return token.withKeys(
        keys ->
            Collections.list(keys.aliases()).stream()
                .filter(label -> label.startsWith(prefix))
                .toList());
  }

  /** Labels count the keys of a keyset: {@code latchkey.shop.orders.2}, and a random part. */
  int number(String label) {
    Matcher suffix = SUFFIX.matcher(label.substring(prefix.length()));
    return suffix.matches() ? Integer.parseInt(suffix.group(1)) : 0;
  }

  /**
   * Generates a key that is stored in the token and never leaves it.
   *
   * @param number its number
   */
  String create(int number) {
    try {
      return token.changingKeys(keys -> token.secretKeys().generate(prefix + number + ".", keys));
    } catch (LatchkeyException ex) {
      throw new OperatorNeededException(
          "The HSM does not generate a key for keyset %s. %s".formatted(keyset, ex.getMessage()),
          List.of(settings.commandToCreate(prefix + number)));
    }
  }

  /** The commands with which an operator creates the first key. */
  List<String> commandsToCreate() {
    return List.of(settings.commandToCreate(prefix + 1));
  }

  /**
   * Verifies that a key is gone.
   *
   * @throws OperatorNeededException if it is not: Latchkey deletes no key that wrapped a document
   * @throws LatchkeyException if the key that replaced it is gone, too: this may be another token
   */
  String requireDeleted(String label) {
    List<String> labels = labels();
    if (labels.isEmpty()) {
      throw new LatchkeyException(
          "The HSM has no key of keyset %s, so it does not prove that %s was deleted"
              .formatted(keyset, label),
          "Check that %s is the right token (latchkey.kms.pkcs11.*).".formatted(settings));
    }
    if (labels.contains(label)) {
      throw new OperatorNeededException(
          "Key %s must be deleted: it opens copies of documents that hold the destroyed key"
              .formatted(label),
          List.of(settings.commandToDelete(label)));
    }
    return "The HSM no longer has a key %s.".formatted(label);
  }

  void delete(String label) {
    token.changingKeys(
        keys -> {
          keys.deleteEntry(label);
          return label;
        });
  }

  /**
   * There is no key to wrap with.
   *
   * @param gone the key that wrapped the newest document, or null. While an instance runs, it can
   *     wrap the keyset with a newer key
   */
  LatchkeyException missing(@Nullable String gone) {
    return gone == null
        ? new OperatorNeededException(
            "The HSM has no key for keyset %s".formatted(keyset), commandsToCreate())
        : new OperatorNeededException(
            "The HSM no longer has key %s, which wraps keyset %s. DO NOT RESTART: running instances rewrap the keyset once you create a new key"
                .formatted(gone, keyset),
            List.of(settings.commandToCreate(prefix + (number(gone) + 1))));
  }
}
