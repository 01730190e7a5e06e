package dev.latchkey.fields.internal.rows;

import dev.latchkey.fields.internal.rows.RowGroups.Group;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.Ranges;
import dev.latchkey.sql.internal.syntax.Filter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a table once for each tenant, to find the {@link RowGroups} of several columns. */
public final class TableGroups {

  private static final Logger logger = LoggerFactory.getLogger(TableGroups.class);

  /** The groups of a column in some rows. */
  public record Range(Filter rows, List<Group> groups) {}

  private final List<Column<?>> columns;
  private final int rangeSize;
  private final Map<Route, Map<Column<?>, List<Range>>> tenants = new HashMap<>();

  /** Takes columns of one table. Sends no query. */
  public TableGroups(List<Column<?>> columns, int rangeSize) {
    this.columns = columns;
    this.rangeSize = rangeSize;
  }

  /** Returns all ranges of a tenant's column; empty if the column has to be read alone. */
  public Optional<List<Range>> of(Column<?> column) {
    return columns.size() < 2
        ? Optional.empty()
        : Optional.ofNullable(tenants.computeIfAbsent(column.route(), this::read).get(column));
  }

  private Map<Column<?>, List<Range>> read(Route route) {
    try {
      List<RowGroups<?>> shared = new ArrayList<>();
      List<List<Range>> found = new ArrayList<>();
      Map<Column<?>, List<Range>> all = new HashMap<>();
      for (Column<?> each : columns) {
        RowGroups<?> groups = RowGroups.of(each.on(route).alongIndex());
        if (groups.areFoundInDatabase()) {
          shared.add(groups);
          found.add(new ArrayList<>());
          all.put(each.on(route), found.getLast());
        }
      }
      if (shared.size() < 2) {
        return Map.of();
      }
      Ranges<?> ranges = Ranges.ofAtMost(rangeSize, shared.get(0).column());
      while (!ranges.hasEnded()) {
        List<Range> next =
            ranges
                .next(
                    rows ->
                        RowGroups.in(rows, shared).stream().map(it -> new Range(rows, it)).toList())
                .orElse(List.of());
        for (int i = 0; i < next.size(); i++) {
          found.get(i).add(next.get(i));
        }
      }
      return Collections.unmodifiableMap(all);
    } catch (RuntimeException ex) { // one column must not fail the others
      logger.debug("The {} are counted alone: {}", columns.get(0).what(), ex.getClass().getName());
      return Map.of();
    }
  }
}
