package dev.latchkey.internal.problem;

import java.util.Locale;

/** How soon a person has to act on a problem, from the most to the least urgent. */
public enum Severity {

  /** Operations fail, or data or a key is at risk. Worth waking an operator. */
  CRITICAL,

  /** The application works, but something fails later or stays unprotected unless a person acts. */
  WARNING,

  /** A procedure waits for its next step. Nothing is wrong. */
  INFO;

  /** The name in meters, in health and on the page. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
