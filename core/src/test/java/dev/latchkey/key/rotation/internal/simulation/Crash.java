package dev.latchkey.key.rotation.internal.simulation;

/** Ends an instance in the middle of an action. Only the simulation catches it. */
final class Crash extends Error {

  Crash() {
    super("killed", null, false, false);
  }
}
