package dev.latchkey.fields.table.internal;

import java.util.List;

/**
 * What the database may do to a column in a bulk statement, whose rows cannot be read back.
 *
 * @param dropDefault the statement that drops its default; empty if it has none
 * @param triggers those that compute the column in some rows
 */
public record BulkRisk(TableColumn column, List<String> dropDefault, List<Obstacle> triggers) {}
