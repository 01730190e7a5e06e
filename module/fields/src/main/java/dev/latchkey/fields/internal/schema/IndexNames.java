package dev.latchkey.fields.internal.schema;

import static java.util.stream.Collectors.joining;

import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Chooses names for the new indexes of one table. */
final class IndexNames {

  private static final String PLAINTEXT = "_plain";
  private static final String LOWER_CASE = "_lk_lower";
  private static final String NEXT = "_next";
  private static final String TEMPORARY = "_lk_new";

  private final Examination table;
  private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  IndexNames(Examination table) {
    this.table = table;
    table.indexes().forEach(each -> taken.add(each.name()));
  }

  /** Whether an index is the rest of a unique key that has moved to blind indexes. */
  static boolean isOfPlaintext(TableIndex index) {
    return !index.isUnique() && index.name().endsWith(PLAINTEXT);
  }

  /** Returns whether an index serves only the search for duplicates among plaintext rows. */
  static boolean isOfLowerCase(TableIndex index) {
    return !index.isUnique() && index.name().endsWith(LOWER_CASE);
  }

  /** Names an index of the lower case of a column. */
  TableIndex lowerCase(TableIndex index, String column) throws SQLException {
    return free(index, stem(index.withParts(List.of(TableIndex.Part.of(column)))), LOWER_CASE);
  }

  /** Whether an index was left by statements that failed before it replaced a key. */
  static boolean isTemporary(TableIndex index) {
    return index.name().endsWith(TEMPORARY);
  }

  /** The first choice for the name of the index that remains of a key. */
  static String ofPlaintext(TableIndex key) {
    return Ddl.name(key.name(), PLAINTEXT);
  }

  /** The parts of a key as an index that is not unique. */
  TableIndex plaintext(TableIndex key) throws SQLException {
    return free(key.as(TableIndex.Kind.INDEX), key.name(), PLAINTEXT);
  }

  String temporary(TableIndex key) throws SQLException {
    return free(key, key.name(), TEMPORARY).name();
  }

  /** The twin of a key with a name that no index has, not even a faulty twin. */
  TableIndex twin(TableIndex twin) throws SQLException {
    return free(twin, twin.name(), NEXT, each -> false);
  }

  /** Names a key that is missing on the first columns. */
  TableIndex original(TableIndex key) throws SQLException {
    String name = key.name();
    return name.endsWith(NEXT)
        ? free(key, name.substring(0, name.length() - NEXT.length()), "", each -> false)
        : free(key, name, "_first", each -> false);
  }

  /** An index with a name after its table and its columns. */
  TableIndex named(TableIndex index) throws SQLException {
    return free(index, stem(index), "");
  }

  /** Whether an index has the name that {@link #named} chooses first. */
  static boolean isGenerated(TableIndex index) {
    return index.name().equals(Ddl.name(stem(index), ""));
  }

  private static String stem(TableIndex index) {
    String columns =
        index.parts().stream()
            .map(TableIndex.Part::column)
            .filter(Objects::nonNull)
            .collect(joining("_"));
    String stem = (index.isUnique() ? "uk_" : "ix_") + index.table().name() + "_" + columns;
    return stem.replaceAll("[^\\p{L}\\p{N}]", "_").toLowerCase(Locale.ROOT);
  }

  /**
   * Gives an index a name that is not in use. An index that an earlier attempt has built keeps its
   * name, and is not built again.
   */
  private TableIndex free(TableIndex index, String stem, String suffix) throws SQLException {
    return free(index, stem, suffix, this::exists);
  }

  private TableIndex free(
      TableIndex index, String stem, String suffix, Predicate<TableIndex> isBuilt)
      throws SQLException {
    for (int attempt = 1; ; attempt++) {
      TableIndex named = index.named(Ddl.name(attempt == 1 ? stem : stem + attempt, suffix));
      if (isBuilt.test(named)
          || (taken.add(named.name()) && !table.ddl().isTaken(index.table(), named.name()))) {
        return named;
      }
    }
  }

  boolean exists(TableIndex index) {
    return table.indexes().stream()
        .anyMatch(
            each ->
                each.name().equals(index.name())
                    && each.state() != TableIndex.State.INVALID
                    && each.isUnique() == index.isUnique()
                    && KeyMeaning.of(each).comparesLike(KeyMeaning.of(index)));
  }
}
