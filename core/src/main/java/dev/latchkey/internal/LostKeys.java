package dev.latchkey.internal;

/** The advice of every message about lost keys. It precedes any advice that creates new keys. */
public final class LostKeys {

  private static final String CURE =
      " instances that still run: their log shows how to restore the keys. If no instance runs, use `latchkey backup recover`.";

  /** For a failure that may also have a harmless cause, such as a wrong name. */
  public static final String ADVICE = "If the keys are lost, do not restart" + CURE;

  /** For a loss that is certain. Its capitals make the problem of a running instance critical. */
  public static final String WARNING = "DO NOT RESTART" + CURE;

  private LostKeys() {}
}
