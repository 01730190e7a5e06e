package dev.latchkey.proof.model;

/** What operations lead to. A test that never sees one of them says nothing about it. */
enum Outcome {
  KEY_DESTROYED,
  KEY_DESTROYED_AUTOMATICALLY,
  END_REFUSED_FOR_ROWS,
  /** Only rows of an entity that the instance lacks need the key. */
  END_REFUSED_FOR_MISSING_ENTITY,
  DESTRUCTION_REFUSED_FOR_ROWS,
  /** The application updated a table between a job's read and its write. */
  JOB_OVERTAKEN,
  KILLED_JOB_COMPLETED,
  DO_NOT_RESTART,
  REENCRYPTION_REFUSED_AFTER_ROLLBACK,
  /** Rows needed a key that only the memory of an instance held. */
  RESTORE_BROUGHT_ROWS_BACK,
  /** Rows needed a key that one instance had destroyed, and the older table brought back. */
  RESTORE_REFUSED_FOR_ROWS
}
