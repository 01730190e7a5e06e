package dev.latchkey.proof.model;

/** What happens to the application. */
enum Operation {
  SAVE,
  /** Saves more rows than one batch of a re-encryption has. */
  IMPORT,
  UPDATE,
  DELETE,
  /** One instance polls the store. The other one lags until it does so, too. */
  REFRESH,
  /** Minutes or days pass. */
  WAIT,
  ROTATE,
  COMPROMISE,
  REENCRYPT,
  /** The next job of an instance stops between reading a batch and writing it. */
  HOLD_JOB,
  RELEASE_JOB,
  /** Kills an instance whose job is held, and starts it again. */
  KILL_JOB,
  DISABLE,
  SCHEDULE_DESTROY,
  /** Sends {@code cancel-destroy} or {@code enable}. */
  UNDO_END,
  DESTROY,
  RESTART,
  START_WITHOUT_ENTITY,
  /** Copies the table of the keysets, and writes a backup file. */
  BACK_UP,
  /** Replaces the table of the keysets by an older copy. */
  ROLL_BACK,
  /** Follows the instructions that come with DO NOT RESTART. */
  RESTORE,
  /** An instance reaches its rows, but not the table of the keysets. */
  CUT_OFF,
  RECONNECT,
  /** The file of the key-encryption key is gone for one refresh. */
  REMOVE_KEY_FILE
}
