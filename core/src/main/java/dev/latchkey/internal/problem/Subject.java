package dev.latchkey.internal.problem;

/**
 * The keyset, secret or certificate that a problem concerns.
 *
 * @param name the name by which the endpoint knows it
 */
public record Subject(String type, String name) {

  public static Subject keyset(String name) {
    return new Subject("Keyset", name);
  }

  public static Subject secret(String name) {
    return new Subject("Secret", name);
  }

  public static Subject certificate(String name) {
    return new Subject("Certificate", name);
  }

  /** The words with which a message begins, such as {@code Keyset orders}. */
  public String text() {
    return type + " " + name;
  }

  /** Begins a text with this subject, which a text for several subjects leaves out. */
  public Text before(Text text) {
    return Text.detail(text() + ": ", "").plus(text);
  }
}
