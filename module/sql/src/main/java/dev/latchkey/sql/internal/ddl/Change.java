package dev.latchkey.sql.internal.ddl;

import dev.latchkey.sql.internal.catalog.SqlName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change to a table, which {@link Ddl#script} turns into statements.
 *
 * @param table set if the text is a clause of {@code alter table} that can share its statement
 * @param effects what it does to a running application, in sentences
 */
public record Change(Phase phase, @Nullable SqlName table, String text, List<String> effects) {

  /** The order of changes. The locks of one phase are released before the next phase begins. */
  public enum Phase {
    /** Fails before anything is dropped if the rows are not ready. */
    VERIFY,
    /** Fails before an index is built if the rows are not ready. */
    VERIFY_BUILD,
    /** Drops what would reject ciphertexts, or would prevent a later change. */
    CLEAR,
    ALTER,
    /** Builds indexes, which takes long but does not block reads. */
    BUILD,
    /** Builds the indexes of a partitioned table, which cannot be done concurrently. */
    BUILD_PARTITIONS,
    /** Replaces keys with the indexes that were built. */
    SWAP
  }

  public static Change statement(Phase phase, String sql) {
    return new Change(phase, null, sql, List.of());
  }

  public static Change clause(Phase phase, SqlName table, String clause) {
    return new Change(phase, table, clause, List.of());
  }

  /** Whether this only verifies the rows. */
  public boolean isCheck() {
    return phase == Phase.VERIFY || phase == Phase.VERIFY_BUILD;
  }

  public Change withEffects(List<String> sentences) {
    return new Change(phase, table, text, sentences);
  }
}
