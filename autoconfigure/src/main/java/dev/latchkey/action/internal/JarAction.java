package dev.latchkey.action.internal;

/** The actions that only the jar has. It also has each {@code KeyAction}. */
enum JarAction {
  STATUS,
  BACKUP,
  DRILL,
  DESTRUCTION_STEPS,
  PUBLIC_KEYS
}
