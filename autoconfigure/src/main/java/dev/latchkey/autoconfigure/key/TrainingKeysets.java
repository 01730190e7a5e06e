package dev.latchkey.autoconfigure.key;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOpener;
import dev.latchkey.key.rotation.internal.RotationService;
import java.util.List;
import java.util.Set;

/**
 * Gives each keyset of a training run new keys, even if it is imported or has another owner. They
 * only sign and verify: any other output could reach a real database, and outlive its key.
 */
final class TrainingKeysets {

  private static final Set<PrimitiveFamily> SIGNING =
      Set.of(PrimitiveFamily.SIGNATURE, PrimitiveFamily.JWT_SIGNATURE, PrimitiveFamily.JWT_MAC);

  private TrainingKeysets() {}

  static RotationService open(KeysetOpener opener, List<KeysetDefinition> keysets) {
    keysets.forEach(opener::addStandIn);
    RotationService rotation = opener.open(keysets, _ -> false);
    keysets.stream()
        .filter(each -> !SIGNING.contains(each.template().family()))
        .map(each -> each.id().name())
        .forEach(name -> rotation.registry().refuseUse(name, refusal(name)));
    return rotation;
  }

  private static LatchkeyException refusal(String keyset) {
    return new LatchkeyException(
        "Keyset %s cannot encrypt, decrypt, or compute an index or a MAC in a training run"
            .formatted(keyset),
        "The keys of this run are lost when it ends, so the deployment could not use what they protect. Move the code that uses the keyset during startup into an ApplicationRunner, which a training run does not call.");
  }
}
