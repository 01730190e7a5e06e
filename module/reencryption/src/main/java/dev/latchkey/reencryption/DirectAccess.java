package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.Ciphertexts.Replacement;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.ColumnWriter;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Spliterators;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A column for callers of {@link Ciphertexts}, which cannot report single rows or do a part: what a
 * run would count as failed or hidden is an exception here.
 */
final class DirectAccess<I> {

  /** A {@link Ciphertext} has no place for the source of a computed value. */
  private final Map<Ciphertext<I>, StoredRow<I>> computed =
      Collections.synchronizedMap(new WeakHashMap<>());

  Iterator<Ciphertext<I>> after(Rows.OfColumn<I> rows, @Nullable I position, int batch) {
    LatchkeyException hidden = rows.hidden("read").orElse(null);
    if (hidden != null) {
      throw hidden;
    }
    return StreamSupport.stream(
            Spliterators.spliteratorUnknownSize(rows.after(position, batch), 0), false)
        .filter(row -> !row.isObsolete())
        .map(this::ciphertext)
        .iterator();
  }

  private Ciphertext<I> ciphertext(StoredRow<I> row) {
    if (row.failure() != null) {
      throw row.failure();
    }
    String text = row.stored() instanceof String stored ? stored : null;
    Ciphertext<I> ciphertext = new Ciphertext<>(row.id(), row.bytes(), row.associatedData(), text);
    if (row.source() != null) {
      computed.put(ciphertext, row);
    }
    return ciphertext;
  }

  int replace(Rows.OfColumn<I> rows, List<Replacement<I>> replacements) {
    Column<I> column = rows.column();
    List<Change<I>> withSource = new ArrayList<>();
    List<Change<I>> others = new ArrayList<>();
    for (Replacement<I> each : replacements) {
      StoredRow<I> known = computed.get(each.old());
      (known == null ? others : withSource)
          .add(new Change<>(known == null ? row(each.old(), column) : known, each.bytes()));
    }
    List<String> failures = new ArrayList<>();
    BiConsumer<I, String> failed =
        (id, reason) ->
            failures.add(
                "ID %s of the %s cannot be written: %s"
                    .formatted(rows.text(id), rows.what(), reason));
    Column<I> alone =
        new Column<>(
            column.sql().computedFrom(column.sql().column()), column.encoding(), column.route());
    int replaced =
        rows.replace(withSource, failed) + new ColumnWriter<>(alone).replace(others, failed);
    if (!failures.isEmpty()) {
      throw new LatchkeyException(
          failures.get(0), "Fix the row or the column. Rows without such a problem are written.");
    }
    return replaced;
  }

  private static <I> StoredRow<I> row(Ciphertext<I> old, Column<I> column) {
    Object stored = null;
    if (old.bytes().length > 0 || !column.sql().isComputed()) {
      boolean isText = old.text() != null && column.encoding().isText();
      stored = isText ? old.text() : column.encoding().encode(old.bytes());
    }
    return StoredRow.of(old.id(), old.bytes(), old.associatedData(), stored);
  }
}
