package dev.latchkey.key.rotation.internal;

import dev.latchkey.key.rotation.KeyAction;
import org.jspecify.annotations.Nullable;

/**
 * What an operator requests for a keyset.
 *
 * @param key the ID of the key that the action concerns; null if it needs none
 * @param data the name of the data to forget
 * @param rate for a run, the most rows per second; 0 for no limit, and null to keep the rate
 * @param force whether to override what prevents the action, as far as no data can be lost
 * @param by who requests the action
 */
public record RequestedAction(
    KeyAction action,
    @Nullable Long key,
    @Nullable String data,
    @Nullable Long rate,
    boolean force,
    String by) {

  /** Returns this action for one key. */
  public RequestedAction withKey(long key) {
    return new RequestedAction(action, key, data, rate, force, by);
  }
}
