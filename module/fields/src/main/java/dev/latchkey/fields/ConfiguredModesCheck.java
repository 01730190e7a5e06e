package dev.latchkey.fields;

import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.property.internal.ActionLifecycle;

/**
 * Fails startup if a property sets the mode of an unknown column. It runs when all mappings are
 * known, and before a server or a listener lets the application write in the wrong mode.
 */
final class ConfiguredModesCheck implements ActionLifecycle {

  private final ColumnCiphers ciphers;

  ConfiguredModesCheck(ColumnCiphers ciphers) {
    this.ciphers = ciphers;
  }

  @Override
  public void start() {
    ciphers.plaintext().requireKnownColumns();
    ciphers
        .plaintext()
        .warnOfWrites(
            column -> ciphers.keysets().problemsAreListed() && ciphers.uses().isCounted(column));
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
