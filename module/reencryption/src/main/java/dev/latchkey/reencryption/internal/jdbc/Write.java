package dev.latchkey.reencryption.internal.jdbc;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row and the value to store in one of its columns.
 *
 * @param later what the same statement stores in other columns of the row
 */
public record Write<I>(
    Column<I> column, StoredRow<I> row, @Nullable Object value, List<Write<I>> later) {

  public Write(Column<I> column, StoredRow<I> row, @Nullable Object value) {
    this(column, row, value, List.of());
  }

  Write<I> with(List<Write<I>> others) {
    return new Write<>(column, row, value, others);
  }

  String name() {
    return column.sql().column();
  }

  /** How many columns the statement sets. */
  int width() {
    return 1 + later.size();
  }

  /** This write for 0, followed by the later ones. */
  Write<I> part(int index) {
    return index == 0 ? this : later.get(index - 1);
  }

  boolean hasLaterColumnsOf(Write<I> other) {
    boolean areSame = later.size() == other.later.size();
    for (int i = 0; areSame && i < later.size(); i++) {
      areSame = later.get(i).name().equals(other.later.get(i).name());
    }
    return areSame;
  }

  @Override
  public String toString() {
    return "Write[%s]".formatted(name());
  }
}
