package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.rows.RowGroups;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A number of rows, and the IDs of the first ones.
 *
 * @param ids as messages show them
 */
record SomeRows(long count, List<String> ids) {

  /** How many rows a message names. */
  static final int NAMED = 10;

  static final SomeRows NONE = new SomeRows(0, List.of());

  static SomeRows of(List<String> ids) {
    return NONE.plus(new SomeRows(ids.size(), ids));
  }

  SomeRows plus(SomeRows more) {
    return new SomeRows(
        count + more.count, Stream.concat(ids.stream(), more.ids.stream()).limit(NAMED).toList());
  }

  /** Adds a group of rows. Asks the database for their IDs only while the list has room. */
  SomeRows plus(RowGroups.Group more) {
    int room = NAMED - ids.size();
    return plus(new SomeRows(more.rows(), room == 0 ? List.of() : more.ids().apply(room)));
  }

  SomeRows atLeast(SomeRows other) {
    return other.count > count ? other : this;
  }

  boolean exist() {
    return count > 0;
  }

  /** Whether rows are exceptions: few enough to be named, and no more than the sound ones. */
  static boolean areStrays(long rows, long sound) {
    return rows <= NAMED && rows <= sound;
  }

  /** Describes these rows, as in {@code 2 of the rows of customer.iban (ID 7, ID 9)}. */
  String among(String what) {
    String named = ids.stream().map(id -> "ID " + id).collect(Collectors.joining(", "));
    return "%s of the %s%s"
        .formatted(
            count,
            what,
            ids.isEmpty()
                ? ""
                : " (%s%s)".formatted(named, count > ids.size() ? ", and more" : ""));
  }
}
