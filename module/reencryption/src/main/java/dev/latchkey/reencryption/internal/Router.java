package dev.latchkey.reencryption.internal;

import java.util.Map;
import javax.sql.DataSource;

/**
 * A data source that chooses among databases.
 *
 * @param targets those that are known, by the name of their route
 */
public record Router(Class<?> type, Map<String, DataSource> targets) {}
