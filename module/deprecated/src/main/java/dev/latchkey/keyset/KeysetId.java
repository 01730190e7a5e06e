package dev.latchkey.keyset;

/**
 * The owner and the name of a keyset.
 *
 * @deprecated use {@link dev.latchkey.key.KeysetId}
 */
@Deprecated(since = "0.1")
public record KeysetId(String owner, String name) {

  public KeysetId {
    requireOwner(owner);
    requireName(name);
  }

  /** Throws a {@code LatchkeyException} unless this is a valid owner of keysets. */
  public static void requireOwner(String owner) {
    dev.latchkey.key.KeysetId.requireOwner(owner);
  }

  /** Throws a {@code LatchkeyException} unless this is a valid name for a keyset. */
  public static void requireName(String name) {
    dev.latchkey.key.KeysetId.requireName(name);
  }

  @Override
  public String toString() {
    return owner + "/" + name;
  }
}
