package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The names of all data that any instance has registered for a keyset, such as {@code rows of
 * customer.iban}. Stored in plaintext, in a document next to that of the keyset: anyone who removes
 * a name lets an instance without that data end keys that the data needs.
 */
public final class ReferenceNames {

  private static final String CONVERTER = "former converter of the ";

  private final SharedDocument<Names> document;

  /**
   * @param keysets a store that serves no read from an earlier poll
   */
  public ReferenceNames(KeysetStore keysets) {
    this.document =
        new SharedDocument<>(
            new ProvenReads(new CompanionDocuments(keysets, "references")),
            Names.class,
            "a list of encrypted data",
            "Restore it from a backup, or remove it and start every variant of the application once.");
  }

  /**
   * Reads the names.
   *
   * @throws dev.latchkey.LatchkeyException if they cannot be read, or the read is not proven
   */
  public Names load(KeysetId keyset) {
    return document.load(keyset).orElse(Names.NONE);
  }

  /**
   * Changes the names, and writes them if that makes a difference.
   *
   * @param create whether to create the document even if it holds no name
   * @return what is stored now
   * @throws dev.latchkey.LatchkeyException if they cannot be read or written
   */
  public Names change(KeysetId keyset, boolean create, UnaryOperator<Names> change) {
    boolean needed = create || !change.apply(Names.NONE).equals(Names.NONE);
    return document
        .change(keyset, needed ? Optional.of(Names.NONE) : Optional.empty(), change)
        .orElse(Names.NONE);
  }

  /**
   * Returns the name that records a column's former converter, until the rows have moved. It has
   * the kind {@link Kind#COUNTED}, and is a note about the column, not further data.
   */
  public static String converterOf(String column) {
    return CONVERTER + column;
  }

  /** Returns whether a name is a result of {@link #converterOf}. */
  public static boolean isConverter(String name) {
    return name.startsWith(CONVERTER) && !name.contains(" (bean ");
  }

  /** What an instance can do with data. */
  public enum Kind {
    /** The instance can count the data. */
    COUNTED,
    /** The instance can count and re-encrypt the data. */
    REENCRYPTED,
    /** The instance can re-encrypt the column, which had a unique constraint when last checked. */
    UNIQUE
  }

  /**
   * The content of the document.
   *
   * @param forgotten the names that an operator removed. Any other name that is gone was lost with
   *     a restore from backup
   */
  public record Names(int format, Map<String, Kind> data, Set<String> forgotten) {

    public static final Names NONE = new Names(1, Map.of(), Set.of());

    public Names {
      if (format != 1) {
        throw new IllegalArgumentException("unknown format");
      }
      data = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(data)));
      forgotten = Collections.unmodifiableSet(new TreeSet<>(forgotten));
    }

    /** Adds the names that an instance has now, even if they were forgotten. */
    public Names registering(Map<String, Kind> present) {
      Map<String, Kind> all = new TreeMap<>(data);
      all.putAll(present);
      Set<String> still = new TreeSet<>(forgotten);
      still.removeAll(present.keySet());
      return new Names(format, all, still);
    }

    /** Adds the names that were stored earlier, unless they were forgotten. */
    public Names keeping(Names earlier) {
      Map<String, Kind> all = new TreeMap<>(earlier.data);
      all.keySet().removeAll(forgotten);
      all.putAll(data);
      return new Names(format, all, forgotten);
    }

    public Names forgetting(String name) {
      Map<String, Kind> rest = new TreeMap<>(data);
      rest.remove(name);
      Set<String> more = new TreeSet<>(forgotten);
      more.add(name);
      return new Names(format, rest, more);
    }
  }
}
