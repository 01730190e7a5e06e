package dev.latchkey.sql.internal.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A table, view or other source of rows, with its names as the catalog has them.
 *
 * @param detail the definition of a view or the target of a synonym, if this user may read it; what
 *     any other object is, such as {@code a foreign table}
 * @param definer the user as whom a view reads its tables; null for the current one
 */
public record Relation(
    @Nullable String catalog,
    @Nullable String schema,
    String name,
    Kind kind,
    @Nullable String detail,
    @Nullable String definer) {

  /** The kinds of relations. Only a table is known to show all rows that were written to it. */
  public enum Kind {
    TABLE,
    /** Keeps the earlier versions of its rows, which {@link Syntax#HISTORY} shows. */
    VERSIONED_TABLE,
    VIEW,
    SYNONYM,
    OTHER
  }

  public static Relation table(@Nullable String catalog, @Nullable String schema, String name) {
    return new Relation(catalog, schema, name, Kind.TABLE, /* detail= */ null, /* definer= */ null);
  }

  public Relation asVersioned() {
    return new Relation(
        catalog, schema, name, Kind.VERSIONED_TABLE, /* detail= */ null, /* definer= */ null);
  }

  public Relation asView(@Nullable String query, @Nullable String reader) {
    return new Relation(catalog, schema, name, Kind.VIEW, query, reader);
  }

  public Relation asSynonym(@Nullable SqlName target) {
    return new Relation(
        catalog, schema, name, Kind.SYNONYM, target == null ? null : target.text(), null);
  }

  public Relation asOther(String what) {
    return new Relation(catalog, schema, name, Kind.OTHER, what, null);
  }

  @Override
  public String toString() {
    return schema == null ? name : schema + "." + name;
  }
}
