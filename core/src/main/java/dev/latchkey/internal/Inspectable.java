package dev.latchkey.internal;

/** A bean that finds problems in the background, which a short-lived process cannot wait for. */
@FunctionalInterface
public interface Inspectable {

  /** Examines now what has not been examined yet, however long that takes. Changes nothing. */
  void inspect();

  /** The same, but may leave out what does not concern the keyset or secret of a name. */
  default void inspect(String name) {
    inspect();
  }
}
