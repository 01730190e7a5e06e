package dev.latchkey.key.rotation.internal.data;

/** What the counts since the last run say about the rows of a column that have an older key. */
public enum OlderRows {
  SEEN,
  /** A count of the whole column has found none. */
  NONE,
  /** A count of a part has found only rows of the active key. */
  NONE_SO_FAR,
  UNCOUNTED
}
