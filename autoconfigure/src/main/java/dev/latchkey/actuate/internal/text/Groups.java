package dev.latchkey.actuate.internal.text;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Groups the items of a report that say the same. */
public final class Groups {

  /** Up to this many items are shown one by one. */
  public static final int FEW = 2;

  private Groups() {}

  /** The groups, in the order of their first items. */
  public static <T> Collection<List<T>> of(Collection<T> items, Function<T, Object> common) {
    return items.stream()
        .collect(Collectors.groupingBy(common, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
