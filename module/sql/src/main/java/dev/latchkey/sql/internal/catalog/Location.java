package dev.latchkey.sql.internal.catalog;

/** A column of a table, view or synonym. Its name has no quotes, and may differ in case. */
public record Location(Relation table, String name) {}
