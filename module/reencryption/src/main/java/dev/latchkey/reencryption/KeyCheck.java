package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.internal.data.StoredDataCheck;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares each value of some data with the keys in use. The count for the status asks for the rows
 * of each known key, so it cannot name a key that is missing.
 */
final class KeyCheck {

  /** How many values of each key are decrypted, for each tenant. */
  private static final int SAMPLE = 1000;

  private static final int BATCH = 500;

  /** Damaged values can name any number of keys. */
  private static final int NAMED_KEYS = 20;

  /** A blind index has a key prefix and a digest. Other values are hashes of the application. */
  private static final int INDEX_SIZE = 5 + 16;

  private final Reencryption<?> data;
  private final KeysetRegistry registry;
  private final List<String> otherKeysets;
  private final boolean mayHaveUnavailableKeys;
  private final Map<Long, Long> failed = new TreeMap<>();
  private final List<String> absent = new ArrayList<>();
  private long read;
  private long usable;
  private long skipped;

  /**
   * Prepares one check.
   *
   * @param all the application's data, which has a column once for each of its former keysets
   */
  KeyCheck(
      Reencryption<?> data,
      List<Reencryption<?>> all,
      KeysetRegistry registry,
      Set<String> unavailable) {
    this.data = data;
    this.registry = registry;
    this.otherKeysets =
        all.stream()
            .filter(it -> it.what().equals(data.what()))
            .map(Reencryption::keyset)
            .filter(it -> !it.equals(data.keyset()))
            .toList();
    this.mayHaveUnavailableKeys = otherKeysets.stream().anyMatch(unavailable::contains);
  }

  StoredDataCheck.Result run() {
    List<String> problems = new ArrayList<>();
    String database = null;
    try {
      database = data.database().flatMap(DatabaseName::get).orElse(null);
      data.rows().forEach(this::read);
    } catch (Exception ex) {
      problems.add(
          "The %s were not all counted: %s.".formatted(data.what(), FailureCauses.reasonOf(ex)));
    }
    failed.forEach(
        (key, rows) -> problems.add("%s of the %s %s.".formatted(rows, data.what(), why(key))));
    return new StoredDataCheck.Result(
        data.keyset(),
        data.what(),
        database,
        read == 0 ? List.of(data.what()) : absent,
        usable,
        skipped,
        problems);
  }

  private void read(Rows<?> rows) {
    Optional<LatchkeyException> hidden = rows.hidden("counted");
    if (hidden.isPresent()) {
      throw hidden.get();
    }
    long before = read;
    if (registry.encrypts(data.keyset())) {
      Reencryptor values = rows.routed(data.reencryptor());
      Map<Long, Long> seen = new HashMap<>();
      rows.alongIndex().after(null, BATCH).forEachRemaining(row -> takeValue(row, values, seen));
    } else {
      rows.alongIndex().toCount(BATCH).forEachRemaining(row -> takeIndex(row.bytes()));
    }
    if (read == before) {
      absent.add(rows.what());
    }
  }

  private void takeValue(StoredRow<?> row, Reencryptor values, Map<Long, Long> seen) {
    read++;
    if (values instanceof RoutedReencryptor column && column.isForeign(row.bytes())) {
      return; // plaintext, or the text of a converter
    }
    long key =
        values instanceof RoutedReencryptor column
            ? column.keyNamedBy(row.bytes())
            : KeyIds.ofPrefix(row.bytes());
    if (otherKeysets.stream().anyMatch(it -> has(it, key))) {
      return;
    }
    boolean isKnown = has(data.keyset(), key);
    boolean isSampled =
        !isKnown || failed.containsKey(key) || seen.merge(key, 1L, Long::sum) <= SAMPLE;
    if (!isSampled || decrypts(row, values)) {
      usable++;
    } else if (!isKnown && mayHaveUnavailableKeys) {
      skipped++;
    } else {
      fail(key);
    }
  }

  private void takeIndex(byte[] index) {
    read++;
    long key = index.length == INDEX_SIZE ? KeyIds.ofPrefix(index) : KeyIds.NONE;
    if (has(data.keyset(), key)) {
      usable++;
    } else if (key != KeyIds.NONE) {
      fail(key);
    }
  }

  private static boolean decrypts(StoredRow<?> row, Reencryptor values) {
    try {
      byte[] ignored = values.reencrypt(row.bytes(), row.associatedData());
      return row.failure() == null;
    } catch (GeneralSecurityException ex) {
      return false;
    }
  }

  private void fail(long key) {
    failed.merge(
        failed.size() < NAMED_KEYS || failed.containsKey(key) ? key : KeyIds.NONE, 1L, Long::sum);
  }

  private boolean has(String keyset, long key) {
    return registry.snapshot(keyset).metadata().state(key).orElse(KeyState.DESTROYED)
        != KeyState.DESTROYED;
  }

  private String why(long key) {
    if (key == KeyIds.NONE) {
      return "cannot be decrypted";
    }
    if (!has(data.keyset(), key)) {
      return "cannot be used without key %s, which the file lacks".formatted(key);
    }
    return "cannot be decrypted with key %s%s"
        .formatted(
            key,
            registry.snapshot(data.keyset()).isEnabled(key)
                ? ""
                : ", which is in the file, but is disabled, rejected or scheduled for destruction");
  }
}
