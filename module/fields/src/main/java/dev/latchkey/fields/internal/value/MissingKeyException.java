package dev.latchkey.fields.internal.value;

import dev.latchkey.internal.problem.MissingKeys;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;

/** The cause of a failure to decrypt a value whose key the keyset has never had. */
public final class MissingKeyException extends GeneralSecurityException {

  MissingKeyException(@Nullable GeneralSecurityException cause) {
    super(MissingKeys.REASON, cause);
  }
}
