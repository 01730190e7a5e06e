package dev.latchkey.internal;

import dev.latchkey.LatchkeyException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Vault refused a request because of who sent it. Other credentials may succeed. */
public final class AccessRefusedException extends LatchkeyException {

  /** The kind of refusal. */
  public enum Kind {
    /** The credentials of an authentication method. */
    LOGIN,

    /** A token that is mistyped, expired or revoked. */
    TOKEN,

    /** A path that the policies of a valid token do not allow. */
    PATH,

    /** A whole mount. Vault responds in the same way if the mount does not exist. */
    MOUNT
  }

  private final Kind kind;

  public AccessRefusedException(Kind kind, String description, String action) {
    this(kind, description, action, null);
  }

  public AccessRefusedException(
      Kind kind, String description, String action, @Nullable Throwable cause) {
    super(description, action, cause);
    this.kind = kind;
  }

  /** The kind of the refusal that caused a failure, or empty if it has another cause. */
  public static Optional<Kind> kindOf(Throwable failure) {
    return Causes.of(failure)
        .filter(AccessRefusedException.class::isInstance)
        .map(each -> ((AccessRefusedException) each).kind)
        .findFirst();
  }
}
