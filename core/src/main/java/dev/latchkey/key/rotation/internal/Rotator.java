package dev.latchkey.key.rotation.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one keyset current on this instance, as its {@link KeysetOwner owner} or as a {@link
 * KeysetReader reader}. If something fails after startup, the last good keys stay in use and {@link
 * #status()} shows why.
 */
public interface Rotator {

  KeysetDefinition definition();

  default String name() {
    return definition().id().name();
  }

  /**
   * Loads the keyset and brings it into use. Writes nothing.
   *
   * @return false if it never existed, and {@link KeysetOwner#open()} would create it
   * @throws dev.latchkey.LatchkeyException if it can be neither opened nor created
   */
  boolean openExisting();

  /**
   * Loads the newest generation and brings it into use. An owner then takes the step that is due,
   * and waits for the application's databases if it depends on them. Never throws because of the
   * store.
   */
  void refresh();

  /** The same without the steps that depend on a database. */
  void refreshKeys();

  /** Whether the store was not asked for this long although it answers, as in a paused process. */
  boolean isIdleFor(Duration time);

  /**
   * Performs what an operator requests.
   *
   * @param key the id of the key that it concerns; null if the action needs none
   * @param force whether to override what prevents it, as far as no data can be lost
   * @param by who requests it
   * @return the risk that was taken, or what an operator should know, if anything
   * @throws dev.latchkey.key.rotation.RotationRefusedException if it is not allowed, or not yet
   * @throws dev.latchkey.StoreUnavailableException if the store does not respond, or its response
   *     is not proven to be its newest
   */
  Optional<String> perform(KeyAction action, @Nullable Long key, boolean force, String by);

  KeysetStatus status();

  /** What requires a person. Does not access the store. */
  List<Problem> problems();

  /** Refreshes the keys, and returns whether nothing suggests that the store has newer ones. */
  boolean confirmKeys();
}
