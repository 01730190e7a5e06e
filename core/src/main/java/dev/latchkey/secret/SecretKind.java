package dev.latchkey.secret;

/**
 * The former name of {@link SecretValue.Kind}, whose constants these are.
 *
 * @deprecated use {@link SecretValue.Kind}
 */
@Deprecated(since = "0.1")
public interface SecretKind {

  SecretValue.Kind KV = SecretValue.Kind.KV;
  SecretValue.Kind LEASE = SecretValue.Kind.LEASE;
  SecretValue.Kind STATIC_ROLE = SecretValue.Kind.STATIC_ROLE;

  /** The name of the constant. */
  String name();

  /** The position of the constant. */
  int ordinal();

  /** All constants. */
  static SecretValue.Kind[] values() {
    return SecretValue.Kind.values();
  }

  /** The constant with this name. */
  static SecretValue.Kind valueOf(String name) {
    return SecretValue.Kind.valueOf(name);
  }
}
