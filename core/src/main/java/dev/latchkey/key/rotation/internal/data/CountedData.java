package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.key.rotation.KeysetStatus;
import java.util.List;
import java.util.Map;

/** What a process knows about the data that is encrypted with a keyset. */
public interface CountedData extends DataReencryption.Keyset {

  /** Lists the data, for the status. */
  List<KeysetStatus.Data> status();

  /** Returns the last count of each key that this process has counted, by key ID. */
  Map<Long, KeysetStatus.References> lastCounts();

  /** Returns the runs; {@link DataReencryption#NONE} if there is no data to re-encrypt. */
  DataReencryption runs();

  default boolean isReencrypted() {
    return !DataReencryption.NONE.equals(runs());
  }
}
