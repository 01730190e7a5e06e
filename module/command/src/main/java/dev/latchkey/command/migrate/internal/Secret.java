package dev.latchkey.command.migrate.internal;

import dev.latchkey.secret.SecretReference;

/**
 * A secret to move.
 *
 * @param path where it belongs in the store, such as {@code secret/shop}
 * @param location file and line where it is now
 * @param isVariable whether that file lists environment variables
 */
record Secret(String path, String field, String value, String location, boolean isVariable) {

  Secret(String path, String field, String value, String location) {
    this(path, field, value, location, false);
  }

  String reference() {
    return "${%s}".formatted(SecretReference.ofPath(path).at(field));
  }

  /** The value is not part of the text. */
  @Override
  public String toString() {
    return path + "#" + field;
  }
}
