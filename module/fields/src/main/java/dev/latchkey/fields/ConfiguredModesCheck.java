package dev.latchkey.fields;

import dev.latchkey.fields.internal.value.PlaintextPolicy;
import dev.latchkey.property.internal.ActionLifecycle;

/**
 * Fails startup if a property sets the mode of an unknown column. It runs when all mappings are
 * known, and before a server or a listener lets the application write in the wrong mode.
 */
final class ConfiguredModesCheck implements ActionLifecycle {

  private final PlaintextPolicy policy;

  ConfiguredModesCheck(PlaintextPolicy policy) {
    this.policy = policy;
  }

  @Override
  public void start() {
    policy.requireKnownColumns();
  }

  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return false;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
