package dev.latchkey.imports.internal.format;

import dev.latchkey.key.internal.KeysetOrigin;
import java.util.Set;

/** Keys from outside Latchkey that a keyset can start with. */
public interface ExistingKeys extends KeysetOrigin {

  /** The IDs that these keys have in a keyset. */
  Set<Long> keyIds();
}
