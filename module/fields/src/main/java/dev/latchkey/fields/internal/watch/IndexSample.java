package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.RowGroups;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.sql.internal.syntax.Filter;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes some indexes again in each pass, since only that shows whether an index belongs to its
 * value. The next pass takes the following rows, or the same rows as long as one of them is wrong.
 */
final class IndexSample {

  static final int ROWS = 500;

  private final RegisteredColumn index;

  /** The ID after which the next sample begins, for each tenant and order of the rows. */
  private final Map<String, Object> positions = new ConcurrentHashMap<>();

  IndexSample(RegisteredColumn index) {
    this.index = index;
  }

  /** The sample of one pass through the rows of one tenant. */
  final class Draw<I> {

    private final RowGroups<I> rows;

    private final String what;

    private int left = ROWS;

    private @Nullable I last;
    private @Nullable I beforeStale;

    private boolean isClean = true;

    @SuppressWarnings("unchecked") // read from the same column
    Draw(RowGroups<I> rows, String what) {
      this.rows = rows;
      this.what = what;
      this.last = (I) positions.get(what);
    }

    /** The ID after which the sample begins; null for the first row. */
    @Nullable I position() {
      return last;
    }

    /** Each part of a large table has a sample of its own. */
    void beginPart() {
      left = ROWS;
      last = null;
    }

    /** Samples a range of such a part. The next pass begins at a row that is wrong. */
    SomeRows staleInPart(Filter range) {
      SomeRows stale = staleIn(range);
      last = null;
      if (beforeStale != null) {
        positions.put(what, beforeStale);
      }
      return stale;
    }

    /** The sampled rows in a range whose index differs from their value. */
    SomeRows staleIn(Filter range) {
      List<String> stale = new ArrayList<>();
      Iterator<StoredRow<I>> sample = rows.ciphertexts(range, last, index.associatedData());
      for (; left > 0 && sample.hasNext(); left--) {
        StoredRow<I> row = sample.next();
        if (isStale(row)) {
          stale.add(rows.text(row.id()));
          beforeStale = isClean ? last : beforeStale;
          isClean = false;
        }
        last = row.id();
      }
      return SomeRows.of(stale);
    }

    void end() {
      if (isClean) {
        positions.compute(what, (name, before) -> left == 0 ? last : null);
      }
    }
  }

  /** An index of an older key waits for a run in any case. */
  private boolean isStale(StoredRow<?> row) {
    Reencryptor indexes = index.reencryptor();
    try {
      return indexes.usesPrimaryKey(row.bytes())
          && !Arrays.equals(row.bytes(), indexes.reencrypt(row.bytes(), row.associatedData()));
    } catch (GeneralSecurityException ex) {
      return false; // its value cannot be read, which is not the fault of the index
    }
  }
}
