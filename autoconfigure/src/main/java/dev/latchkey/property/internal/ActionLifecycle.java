package dev.latchkey.property.internal;

import org.springframework.context.SmartLifecycle;

/** A lifecycle that also runs during an action from the command line. No other lifecycle does. */
public interface ActionLifecycle extends SmartLifecycle {

  /**
   * Whether the bean writes to the store, so that it must not run during an action that only looks.
   */
  default boolean writes() {
    return false;
  }
}
