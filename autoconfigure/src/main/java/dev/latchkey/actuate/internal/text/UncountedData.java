package dev.latchkey.actuate.internal.text;

import com.google.crypto.tink.prf.PrfSet;
import dev.latchkey.annotation.internal.KeysetUsers;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Decides whether a keyset may have data that no run moves, and that no count protects. */
public record UncountedData(ConfigurableListableBeanFactory beans) {

  /** Whether a compromised key verifies nothing, so that its destruction loses nothing. */
  public static boolean onlySigns(KeysetOwner keyset) {
    return RotationPolicy.rejectsCompromised(keyset.definition().template());
  }

  /** Why an operator has to move data of the keyset; empty if nothing suggests such data. */
  public Optional<String> of(KeysetOwner keyset) {
    if (onlySigns(keyset)) {
      return Optional.empty();
    }
    if (!keyset.data().isCounted()) {
      return Optional.of("Latchkey cannot count the data of this keyset.");
    }
    // a blind index is injected for searches, and can be computed again
    boolean hashes = keyset.definition().template().family() == PrimitiveFamily.PRF;
    Set<String> users =
        new KeysetUsers(keyset.name(), hashes ? PrfSet.class : Object.class).in(beans);
    return users.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Your own code injects this keyset (%s), and may have data that Latchkey does not count."
                .formatted(String.join(", ", users)));
  }
}
