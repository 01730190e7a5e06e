package dev.latchkey.proof.advice.twin;

import org.jspecify.annotations.Nullable;

/**
 * Something that the plain twin does differently.
 *
 * @param caveat the words with which a report can announce it; null if nothing excuses it
 */
public record Difference(String subject, String plain, String actual, @Nullable String caveat) {

  private static final int SHOWN = 200;

  /** A report that has not examined the table promises nothing that a caveat would restrict. */
  public boolean isAnnouncedIn(String report) {
    return caveat != null
        && (report.contains(caveat) || report.contains("only the application knows its table"));
  }

  /** Whether Latchkey has refused the request with an explanation. */
  public boolean isRefusal() {
    return actual.startsWith(Shop.REFUSED);
  }

  @Override
  public String toString() {
    return "%s: %s, but the twin: %s%s"
        .formatted(
            subject,
            shortened(actual),
            shortened(plain),
            caveat == null ? "" : " (the report does not mention '%s')".formatted(caveat));
  }

  private static String shortened(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
