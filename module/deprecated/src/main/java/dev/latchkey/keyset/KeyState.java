package dev.latchkey.keyset;

/**
 * The state of a key.
 *
 * @deprecated use {@link dev.latchkey.key.KeyState}
 */
@Deprecated(since = "0.1")
public enum KeyState {
  PENDING,
  ACTIVE,
  RETIRED,
  DISABLED,
  COMPROMISED,
  DESTROY_SCHEDULED,
  DESTROYED
}
