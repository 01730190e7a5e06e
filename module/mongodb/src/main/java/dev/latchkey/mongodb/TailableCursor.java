package dev.latchkey.mongodb;

import com.mongodb.CursorType;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoIterable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A tailable cursor of a capped collection. It has no resume token, so it continues by skipping the
 * documents up to the {@code _id} that it has read last.
 */
final class TailableCursor<T> extends MovingCursor<T> {

  private boolean hasRead;
  private @Nullable Object last;

  TailableCursor(Attempt first) {
    super(first);
  }

  /** Returns whether an attempt opens a tailable cursor whose query can be repeated. */
  static boolean isOpenedBy(Attempt attempt) {
    return !attempt.hasSession()
        && !attempt.hasCall("limit")
        && attempt.calls().stream()
            .map(Call::arguments)
            .flatMap(List::stream)
            .anyMatch(it -> it instanceof CursorType type && type.isTailable());
  }

  @Override
  @SuppressWarnings("unchecked")
  MongoCursor<T> open(Attempt attempt) {
    MongoIterable<T> query = (MongoIterable<T>) attempt.target();
    MongoCursor<T> cursor = query.iterator();
    if (!hasRead) {
      return cursor;
    }
    for (T each = cursor.tryNext(); each != null; each = cursor.tryNext()) {
      if (Objects.equals(idOf(each), last)) {
        return cursor;
      }
    }
    cursor.close();
    return query.iterator(); // the collection has dropped that document, so all others are newer
  }

  @Override
  void passed(MongoCursor<T> cursor, @Nullable T document) {
    if (document != null) {
      hasRead = true;
      last = idOf(document);
    }
  }

  private static @Nullable Object idOf(Object document) {
    return document instanceof Map<?, ?> fields ? fields.get("_id") : null;
  }

  @Override
  boolean hasPosition() {
    return !hasRead || last != null;
  }
}
