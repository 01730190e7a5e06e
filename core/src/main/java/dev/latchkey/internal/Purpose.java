package dev.latchkey.internal;

/** What a process of the application was started for. */
public enum Purpose {
  /** An instance of the application: it creates keysets, and takes the steps that are due. */
  SERVICE,

  /** One action of an operator: the process creates no keyset, and takes no other step. */
  ACTION,

  /** An action that only looks: the process writes nothing to the store. */
  INSPECTION,

  /** A startup that only writes the JVM's cache of classes: its keys and secrets are invented. */
  TRAINING
}
