package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the rows in which any of several columns has a value. A page has room for all of them. */
public final class TablePages<I> {

  private static final int ROWS = 1000;

  /**
   * One of the columns.
   *
   * @param isOfAttribute whether it is an {@linkplain AttributeData attribute} or its index
   */
  public record Source<I>(Column<I> column, Pages.AssociatedData data, boolean isOfAttribute) {}

  /**
   * A row of the table.
   *
   * @param values one for each column, in their order; null if the column was not selected
   */
  public record Row<I>(I id, List<@Nullable StoredRow<I>> values) {}

  private final List<Source<I>> columns;
  private final List<Source<I>> selected;
  private final Column<I> table;
  private final Pages<I> pages;

  /**
   * Selects the first column, and with an attribute the other attributes. An application's code
   * receives exactly the columns that it has declared, so its values need {@link Pages#withIds}.
   */
  public TablePages(List<Source<I>> columns, @Nullable I after, Filter filter) {
    Source<I> first = columns.get(0);
    List<Source<I>> attributes =
        columns.stream()
            .filter(it -> it.isOfAttribute && it.column.sql().otherSources().isEmpty())
            .toList();
    boolean isShared =
        first.isOfAttribute
            && names(attributes).map(JdbcColumnSql::label).distinct().count()
                == names(attributes).count();
    JdbcColumnSql<I> sql = first.column.sql();
    if (isShared) {
      sql = sql.with(names(attributes).skip(1).toArray(String[]::new));
    }
    List<JdbcColumnSql<?>> others =
        columns.stream().skip(1).<JdbcColumnSql<?>>map(it -> it.column.sql()).toList();
    this.columns = columns;
    this.selected = isShared ? attributes : List.of(first);
    this.table = new Column<>(sql.along(others), first.column.encoding(), first.column.route());
    this.pages =
        new Pages<>(table, after, ROWS, /* associatedData= */ null, filter).reading(this::reader);
  }

  private Stream<String> names(List<Source<I>> columns) {
    return columns.stream().flatMap(each -> each.column.sql().selected().stream()).distinct();
  }

  /** Returns the next page, without its {@link RowReview}; empty at the end. */
  @SuppressWarnings("unchecked") // as the reader has stored it
  public List<Row<I>> next() throws SQLException {
    return table.route().read(pages::read).stream()
        .map(each -> (Row<I>) Objects.requireNonNull(each.stored()))
        .toList();
  }

  private Pages.Reader<I> reader(ResultSet result) throws SQLException {
    List<Pages.Reader<I>> readers = new ArrayList<>();
    for (Source<I> each : selected) {
      readers.add(Pages.reader(each.column, table.sql(), result, each.data));
    }
    int[] places = selected.stream().mapToInt(columns::indexOf).toArray();
    return id -> {
      List<@Nullable StoredRow<I>> values =
          new ArrayList<>(Collections.nCopies(columns.size(), null));
      for (int i = 0; i < places.length; i++) {
        values.set(places[i], readers.get(i).read(id));
      }
      return StoredRow.empty(id, new Row<>(id, values));
    };
  }
}
