package dev.latchkey.autoconfigure.key;

import dev.latchkey.autoconfigure.internal.EventRelay;
import dev.latchkey.key.rotation.internal.RefreshSchedule;
import dev.latchkey.property.internal.ActionLifecycle;

/** Refreshes the keysets for as long as the application context runs. */
record RefreshLifecycle(RefreshSchedule schedule) implements ActionLifecycle {

  /**
   * Starts before and stops after everything that may use a key, such as web servers that still
   * answer accepted requests, listeners and executors.
   */
  private static final int PHASE = EventRelay.PHASE + 1;

  @Override
  public void start() {
    schedule.start();
  }

  @Override
  public void stop() {
    schedule.stop();
  }

  @Override
  public boolean isRunning() {
    return schedule.isRunning();
  }

  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
