package dev.latchkey.keyset;

/**
 * What an application may do with a keyset.
 *
 * @deprecated use {@link dev.latchkey.key.KeysetAccess}
 */
@Deprecated(since = "0.1")
public enum KeysetAccess {
  OWN,
  READ,
  PUBLIC;

  /** Whether the application writes the keyset. */
  public boolean owns() {
    return this == OWN;
  }
}
