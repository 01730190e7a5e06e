package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.secret.SecretSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one secret that references name with {@code ?version}. A store numbers versions
 * itself, so each must be written in its turn.
 *
 * @param saved the fields of the versions that the backup has
 * @param configured the versions that the project's configuration names
 */
record PinnedVersions(Map<Long, Map<String, @Nullable Object>> saved, Set<Long> configured) {

  /** How many versions the embedded store keeps, and Vault by default. */
  private static final int KEPT = 10;

  /** A forged file must not cause endless writes. */
  private static final int MAX_WRITES = 10_000;

  /**
   * The versions to write after the store's newest. Those between the pinned ones have no fields.
   */
  List<Map<String, @Nullable Object>> after(long newest) {
    long last = saved.keySet().stream().reduce(newest, Math::max);
    if (last - newest > MAX_WRITES) {
      throw new LatchkeyException(
          "Its version %s needs more than %s writes".formatted(last, MAX_WRITES),
          "Read its values with Tink, as the manual's page on backups shows.");
    }
    return LongStream.rangeClosed(newest + 1, last)
        .mapToObj(it -> saved.getOrDefault(it, Map.of()))
        .toList();
  }

  /** Whether the backup has a version with this number and these fields. */
  boolean has(long version, Map<String, @Nullable Object> fields) {
    Map<String, @Nullable Object> pinned = saved.get(version);
    return pinned != null && areSame(pinned, fields);
  }

  /** Compares as text, since a store may change the type of a number. */
  static boolean areSame(Map<String, @Nullable Object> one, Map<String, @Nullable Object> other) {
    return one.keySet().equals(other.keySet())
        && one.keySet().stream()
            .allMatch(it -> String.valueOf(one.get(it)).equals(String.valueOf(other.get(it))));
  }

  /**
   * A pinned version that does not get its old values back.
   *
   * @param changesMeaning whether the application is known to start with other values
   */
  record Caution(String text, boolean changesMeaning) {}

  /** The cautions for a recovery that takes a path from one newest version to another. */
  List<Caution> cautions(SecretSource store, String path, long before, long after) {
    List<Caution> cautions = new ArrayList<>();
    for (long version : saved.keySet()) {
      if (version <= before) {
        cautions.addAll(compare(store, path, version));
      }
      if (after > before && after - version >= KEPT) {
        cautions.add(
            new Caution(
                "The pinned version %s is only kept in Vault with a max_versions above %s."
                    .formatted(version, after - version),
                false));
      }
    }
    for (long version : configured) {
      if (!saved.containsKey(version)) {
        boolean isWritten = version > before && version <= after;
        cautions.add(
            new Caution(
                "The file lacks version %s, which the application pins.".formatted(version)
                    + (isWritten
                        ? " The recovery writes that number, which is right only if it was the newest version. Otherwise, the application starts with a wrong value: remove the reference, or write the old version into an empty path before you recover."
                        : ""),
                false));
      }
    }
    return cautions;
  }

  private List<Caution> compare(SecretSource store, String path, long version) {
    String cure =
        " To get it back, save the store's newer values, delete the path with all its versions, and recover again.";
    try {
      return store
              .read(path, String.valueOf(version))
              .filter(it -> has(version, it.values()))
              .isPresent()
          ? List.of()
          : List.of(
              new Caution(
                  "The pinned version %s has other values in the store, and --force leaves them."
                          .formatted(version)
                      + cure,
                  true));
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      return List.of(
          new Caution(
              "The pinned version %s cannot be read (%s).".formatted(version, ex.getMessage())
                  + cure,
              false));
    }
  }
}
