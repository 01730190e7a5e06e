package dev.latchkey.fields.internal.value;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Which columns an application encrypts with its own code, and which of them something counts. */
public final class FieldCipherUses {

  /**
   * The maximum number of columns to track. An application with more columns derives their names
   * from its data.
   */
  private static final int MOST_COLUMNS = 1_000;

  private final Consumer<String> onFirstUse;
  private final Map<String, Set<String>> used = new ConcurrentHashMap<>();
  private final Set<List<String>> counted = ConcurrentHashMap.newKeySet();
  private final Set<String> reencrypted = ConcurrentHashMap.newKeySet();

  /**
   * Creates an empty list.
   *
   * @param onFirstUse receives each keyset when its first column is used
   */
  public FieldCipherUses(Consumer<String> onFirstUse) {
    this.onFirstUse = onFirstUse;
  }

  /** Notes a column of a {@code FieldCipher}. */
  public void use(String keyset, String column) {
    boolean isFirst =
        !used.containsKey(keyset)
            && used.putIfAbsent(keyset, ConcurrentHashMap.newKeySet()) == null;
    Set<String> columns = requireNonNull(used.get(keyset));
    if (columns.size() < MOST_COLUMNS) {
      columns.add(column.toLowerCase(Locale.ROOT));
    }
    if (isFirst) {
      onFirstUse.accept(keyset);
    }
  }

  /** Notes the column of an attribute, whose rows are always counted. */
  public void count(String keyset, String column) {
    counted.add(List.of(keyset, column.toLowerCase(Locale.ROOT)));
  }

  /** Notes a column that has a re-encryption. Its rows are counted only if that is a bean. */
  public void reencrypt(String column) {
    reencrypted.add(column.toLowerCase(Locale.ROOT));
  }

  /** Returns whether a column belongs to an attribute, or has a re-encryption. */
  public boolean isCounted(String column) {
    return reencrypted.contains(column.toLowerCase(Locale.ROOT))
        || counted.stream().anyMatch(each -> each.get(1).equalsIgnoreCase(column));
  }

  /** Returns the columns of a keyset that are used, and belong to no attribute. */
  public List<String> withoutAttribute(String keyset) {
    return used.getOrDefault(keyset, Set.of()).stream()
        .filter(column -> !counted.contains(List.of(keyset, column)))
        .sorted()
        .toList();
  }
}
