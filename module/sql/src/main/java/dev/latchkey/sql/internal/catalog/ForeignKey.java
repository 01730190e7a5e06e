package dev.latchkey.sql.internal.catalog;

/**
 * A foreign key that has a column on one of its two sides.
 *
 * @param table the table that declares it
 * @param isIncoming whether it refers to the column; otherwise, the column refers to another one
 * @param cascades whether the rows that refer to a value follow when it changes
 */
public record ForeignKey(String name, SqlName table, boolean isIncoming, boolean cascades) {}
