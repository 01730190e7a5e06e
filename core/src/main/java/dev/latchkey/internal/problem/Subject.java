package dev.latchkey.internal.problem;

import java.util.List;
import java.util.stream.Stream;

/**
 * The keyset, secret or certificate that a problem concerns.
 *
 * @param name the name by which the endpoint knows it
 */
public record Subject(String type, String name) {

  /** The end of a finding that applies to several keysets, of which the first is its subject. */
  public record Shared(List<String> keysets) {
    @Override
    public String toString() {
      return "; this concerns the keysets " + String.join(", ", keysets);
    }
  }

  /** Returns the subjects of a finding, with all keysets that share it. */
  public static List<Subject> withShared(List<Subject> subjects, Text finding) {
    Stream<String> shared = finding.all(Shared.class).flatMap(it -> it.keysets().stream());
    return Stream.concat(subjects.stream(), shared.map(Subject::keyset)).distinct().toList();
  }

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

  /** Returns whether a finding, such as the message of an exception, names this subject first. */
  public boolean begins(Text finding) {
    return finding.toString().startsWith(text());
  }

  /** Begins a text with this subject, which a text for several subjects leaves out. */
  public Text before(Text text) {
    return Text.detail(text() + ": ", "").plus(text);
  }
}
