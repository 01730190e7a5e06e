package dev.latchkey.key.rotation.internal;

import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The finished parts of an erasure, and those that need an operator. Joining the parts gives the
 * operator all commands in one round.
 */
record PartialErasure(Erased erased, @Nullable OperatorNeededException left) {

  static final PartialErasure NOTHING = new PartialErasure(new Erased(List.of(), List.of()), null);

  static PartialErasure of(Supplier<Erased> part) {
    try {
      return new PartialErasure(part.get(), null);
    } catch (OperatorNeededException ex) {
      return new PartialErasure(NOTHING.erased, ex);
    }
  }

  PartialErasure and(PartialErasure other) {
    Erased both = erased.and(other.erased);
    if (left == null) {
      return new PartialErasure(both, other.left);
    }
    return new PartialErasure(both, other.left == null ? left : left.and(other.left));
  }

  Erased requireComplete() {
    if (left != null) {
      throw left;
    }
    return erased;
  }
}
