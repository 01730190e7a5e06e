package dev.latchkey.secret;

/**
 * The former name of {@link SecretValue.Kind}. It offers the same constants.
 *
 * @deprecated use {@link SecretValue.Kind}
 */
@Deprecated(since = "0.1")
public interface SecretKind {

  SecretValue.Kind KV = SecretValue.Kind.KV;
  SecretValue.Kind LEASE = SecretValue.Kind.LEASE;
  SecretValue.Kind STATIC_ROLE = SecretValue.Kind.STATIC_ROLE;

  /** Returns the name of the constant. */
  String name();

  /** Returns the position of the constant. */
  int ordinal();

  /** Returns all constants. */
  static SecretValue.Kind[] values() {
    return SecretValue.Kind.values();
  }

  /** Returns the constant with this name. */
  static SecretValue.Kind valueOf(String name) {
    return SecretValue.Kind.valueOf(name);
  }
}
