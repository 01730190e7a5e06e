package dev.latchkey.proof.advice.twin;

import dev.latchkey.proof.advice.schema.Blueprint;
import org.jspecify.annotations.Nullable;

/**
 * Something that the plain twin does differently.
 *
 * @param caveat what a report must have announced; null if nothing excuses it
 */
public record Difference(String subject, String plain, String actual, @Nullable Caveat caveat) {

  private static final int SHOWN = 200;

  public boolean isAnnouncedIn(String report, Blueprint blueprint) {
    return caveat != null && caveat.isIn(report, blueprint);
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
            caveat == null ? "" : " (the report lacks the caveat %s)".formatted(caveat));
  }

  private static String shortened(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
