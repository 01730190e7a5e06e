package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeysetStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what the replacement of compromised keys leaves to an operator. */
public final class CompromiseRisks {

  /** The steps after which a compromised master key opens no key that is in use. */
  public static final String ORDER =
      "restart every instance with both master keys, run \"rewrap\", and then run \"compromise\" again";

  private CompromiseRisks() {}

  /** Adds the risks of a keyset whose keys were just marked to the risks of the request itself. */
  public static List<Text> of(KeysetStatus keyset, List<Text> ofRequest) {
    Stream<String> own =
        Stream.of(rejected(keyset).stream(), masterKey(keyset).stream(), olderDocuments(keyset))
            .flatMap(each -> each);
    return Stream.concat(ofRequest.stream(), own.map(Text::valueOf)).toList();
  }

  /** What stops working with the compromised keys of a keyset, and that no run can move. */
  private static Optional<String> rejected(KeysetStatus keyset) {
    if (!keyset.policy().rejectCompromised()) {
      return Optional.empty();
    }
    return Optional.of(
        switch (keyset.template().family()) {
          case MAC, SIGNATURE ->
              "Stored MACs and signatures of compromised keys stop verifying permanently. With an uncompromised active key, recompute those that a trusted source confirms, and reissue the rest";
          case JWT_MAC, JWT_SIGNATURE ->
              "Tokens of compromised keys stop verifying, so long-lived tokens need reissuing";
          default ->
              "With when-compromised=reject, data of compromised keys stops decrypting, and cannot be re-encrypted";
        });
  }

  /** Only a rewrap moves a keyset to another master key, and this process may lack the new key. */
  private static Optional<String> masterKey(KeysetStatus keyset) {
    KeysetStatus.Wrapping wrapping = keyset.wrapping();
    if (wrapping == null || !wrapping.document().kms().equals("master-key")) {
      return Optional.empty();
    }
    String key = wrapping.document().key();
    return Optional.of(
        wrapping.isCurrent()
            ? "Master key %s wraps the new keys. If that master key is compromised too, replace it, and then repeat this action"
                .formatted(key)
            : "The OLD master key %s wraps the new keys. If that master key is compromised, so are the new keys: %s"
                .formatted(key, ORDER));
  }

  /** Only Transit can refuse the older documents of a keyset. */
  private static Stream<String> olderDocuments(KeysetStatus keyset) {
    return keyset.closingCommands().isEmpty()
        ? Stream.of(
            "If an older document is restored while no instance runs, its compromised keys count as valid again",
            "To refuse it, set latchkey.keysets.%s.minimum-generation=%s"
                .formatted(keyset.id().name(), keyset.generation()))
        : Stream.empty();
  }
}
