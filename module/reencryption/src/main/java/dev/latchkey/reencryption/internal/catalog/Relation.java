package dev.latchkey.reencryption.internal.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A table or view, with its names as the catalog has them.
 *
 * @param query the definition of a view, if this user may read it
 * @param definer the user as whom a view reads its tables; null for the current one
 */
record Relation(
    @Nullable String catalog,
    @Nullable String schema,
    String name,
    Kind kind,
    @Nullable String query,
    @Nullable String definer) {

  enum Kind {
    TABLE,
    /** Keeps the earlier versions of its rows. */
    VERSIONED_TABLE,
    VIEW,
    MATERIALIZED_VIEW
  }

  @Override
  public String toString() {
    return schema == null ? name : schema + "." + name;
  }
}
