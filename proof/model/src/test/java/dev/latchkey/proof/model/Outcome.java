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
  KEY_KEPT_FOR_ROWS,
  /** Such a key was erased again, after its rows were re-encrypted. */
  KEPT_KEY_ERASED,
  STALE_WRITE,
  /** A row did not decrypt, and the error and the status named the action that helps. */
  ENDED_KEY_SHOWN,
  /** An instance that was cut off wrote rows with a destroyed key, and then that key back. */
  KEY_WRITTEN_BACK,
  /** No status reported a key as missing from the last backup file. */
  BACKUP_CURRENT,
  /** Rows needed a key that the last backup file lacked, and a status said so. */
  BACKUP_LACKED_ROWS,
  /** New instances started with only the keys of a backup file. */
  RECOVERED,
  /** The rows alone were restored, and a count started a run. */
  RESTORED_ROWS_MOVED,
  /** The rows alone were restored, and their key could not end although its run was complete. */
  RESTORED_ROWS_KEPT_THEIR_KEY,
  /** A pause outlasted a restart, a rotation and a week, and its rows kept their keys. */
  PAUSED_ROWS_KEPT_THEIR_KEYS
}
