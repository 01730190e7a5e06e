package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.Reencryptor;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A column that is registered for re-encryption.
 *
 * @param data its name in the status of its keyset
 * @param direct the column as its data source shows it without a tenant
 * @param parts the rows of each tenant that exists now; without tenants, all of them
 * @param failedRows how many of its rows runs have reported as failed, and are not fixed
 * @param openRun reads from the store whether a run has yet to finish the column
 */
public record RegisteredColumn(
    String data,
    Reencryptor reencryptor,
    Column<?> direct,
    Pages.AssociatedData associatedData,
    Supplier<List<Part>> parts,
    LongSupplier failedRows,
    Supplier<Optional<OpenRun>> openRun) {

  /**
   * A run that has yet to finish the column.
   *
   * @param fills whether the column is an index that could not be searched when the run began
   */
  public record OpenRun(boolean fills) {}

  /**
   * The rows of one tenant.
   *
   * @param hidden asks the database why there may be further rows
   */
  public record Part(Column<?> column, Supplier<Optional<LatchkeyException>> hidden) {}

  /** Plural noun for messages, such as {@code rows of customer.iban}. */
  public String what() {
    return direct.what();
  }

  public String keyset() {
    return reencryptor.keyset();
  }
}
