package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keysets and secrets of an application, as a backup file contains them. Never printed.
 *
 * @param owner the name of the application; null if it has none
 * @param secrets the fields of each path
 * @param versions the fields of the versions that the application pins, by path and number
 * @param leftOut the secrets that the store may hold and the file lacks, each with the reason
 */
public record Backup(
    Instant createdAt,
    @Nullable String owner,
    List<Keyset> keysets,
    Map<String, Map<String, @Nullable Object>> secrets,
    Map<String, Map<Long, Map<String, @Nullable Object>>> versions,
    List<String> leftOut) {

  /**
   * One keyset.
   *
   * @param keys with the receipts of destroyed keys
   * @param data the names of its counted data
   */
  public record Keyset(KeysetSnapshot keys, Map<String, Kind> data) {

    public KeysetId id() {
      return new KeysetId(keys.metadata().owner(), keys.metadata().name());
    }
  }

  @Override
  public String toString() {
    return "Backup[owner=%s, createdAt=%s]".formatted(owner, createdAt);
  }
}
