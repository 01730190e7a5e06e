package dev.latchkey.sql.internal.catalog;

import java.util.List;

/**
 * A foreign key that has a column on one of its two sides.
 *
 * @param table the table that declares it
 * @param isIncoming whether it refers to the column; otherwise, the column refers to another one
 * @param cascades whether the rows that refer to a value follow when it changes
 * @param actions what it does to the rows of its table, such as {@code on delete cascade}
 */
public record ForeignKey(
    String name, SqlName table, boolean isIncoming, boolean cascades, List<String> actions) {}
