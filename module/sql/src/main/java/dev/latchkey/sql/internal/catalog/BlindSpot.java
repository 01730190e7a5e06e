package dev.latchkey.sql.internal.catalog;

/**
 * Why a query may not show all rows of a table.
 *
 * @param cause a clause without a full stop
 * @param fix whole sentences
 */
public record BlindSpot(String cause, String fix) {}
