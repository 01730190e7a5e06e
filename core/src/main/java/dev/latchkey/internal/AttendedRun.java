package dev.latchkey.internal;

/**
 * A re-encryption that the caller drives, in a process that does not follow it in the background.
 */
public interface AttendedRun {

  /**
   * Reads the stored progress, and neither starts nor resumes a run.
   *
   * @throws dev.latchkey.LatchkeyException if the progress cannot be read
   */
  void look();

  /** Whether a run continues without an operator: it has neither ended nor failed. */
  boolean isUnderWay();

  /**
   * Waits for a few seconds or the end of the work, and stores the progress. If another instance
   * has the run, reads its progress, and takes over once that instance has stopped.
   *
   * @throws dev.latchkey.LatchkeyException if the progress cannot be read or stored
   */
  void advance() throws InterruptedException;

  /** Stops after the current batch, so that any instance can resume immediately. */
  void leave();
}
