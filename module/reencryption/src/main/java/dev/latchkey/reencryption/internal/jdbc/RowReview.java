package dev.latchkey.reencryption.internal.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Corrects what a pass has read, with knowledge that no single row has. */
public interface RowReview {

  /**
   * Returns the same rows, some of them {@linkplain StoredRow#failing failed} or {@linkplain
   * StoredRow#obsolete obsolete}. The caller holds no connection.
   */
  <I> List<StoredRow<I>> of(Column<I> column, List<StoredRow<I>> page);

  /** Returns a reader whose pages pass this review. */
  default Pages.AssociatedData after(Pages.AssociatedData reader) {
    return new Pages.AssociatedData() {
      @Override
      public byte[] of(ResultSet row) throws SQLException {
        return reader.of(row);
      }

      @Override
      public <I> List<StoredRow<I>> reviewed(Column<I> column, List<StoredRow<I>> page) {
        return RowReview.this.of(column, page);
      }
    };
  }
}
