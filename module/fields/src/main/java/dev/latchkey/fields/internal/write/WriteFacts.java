package dev.latchkey.fields.internal.write;

import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.TableJudge;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.Trigger;
import dev.latchkey.sql.internal.catalog.Trigger.Effect;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a column in one database and schema, and what follows from that for a write.
 * Only a read-back shows what is not known.
 *
 * @param type null if it is not known
 * @param triggers those that may reach the column, with what they do to it
 * @param isComplete whether nothing else can change a ciphertext, or the row to which it is bound
 * @param isReadable whether this user may read the rows back
 * @param isOnlyTable whether no other schema has a table of this name
 */
record WriteFacts(
    ColumnNeeds column,
    @Nullable Type type,
    Map<Trigger, Effect> triggers,
    boolean isComplete,
    boolean isReadable,
    boolean isOnlyTable) {

  /** The most bytes that UTF-8 needs for a {@code char}. */
  private static final long BYTES_PER_CHAR = 3;

  /**
   * The type of the column.
   *
   * @param stores whether it stores ciphertexts that are short enough
   * @param dropDefault the statement that drops its default; empty if it has none
   */
  record Type(ColumnShape shape, boolean stores, List<String> dropDefault) {}

  void fitPadding(ValueCipher<Object> cipher) {
    long room = type == null ? ColumnShape.UNLIMITED : type.shape.room();
    cipher.padding().fitInto(column.table(), column.form().longest(room));
  }

  /** Why a value must not be written; null if it may. Fits its padding into the column first. */
  @Nullable Objection objectionTo(Object value, ValueCipher<Object> cipher, boolean readsBack) {
    fitPadding(cipher);
    List<Obstacle> destroying = readsBack && !isReadable ? computing() : destroying();
    if (!destroying.isEmpty()) {
      return new Objection(
          "column %s has %s".formatted(column, destroying.get(0).what()),
          "SQL cannot compute with a ciphertext. Compute the value in the application instead:",
          connection -> destroying.stream().map(Obstacle::drop).toList());
    }
    if (type == null || (type.stores && fits(value, cipher, type.shape))) {
      return null;
    }
    long size = cipher.size(value, column.form());
    String defined = "column %s is a %s".formatted(column, type.shape.type());
    return new Objection(
        type.stores
            ? "its ciphertext has %s %s, and %s".formatted(size, column.form().unit(), defined)
            : defined,
        "A ciphertext is longer than its plaintext. Alter the column:",
        connection -> TableJudge.toStore(withRoomFor(size), connection),
        column.plaintextIn(size));
  }

  /**
   * Returns the needs of the column for a value. If the value is longer than the mapping says, it
   * doubles the room, since the next value may be longer still.
   */
  private ColumnNeeds withRoomFor(long size) {
    long bytes = column.plaintextIn(size);
    return column.withRoomFor(bytes <= column.mapping().plaintextBytes() ? bytes : 2 * bytes);
  }

  /**
   * Whether the ciphertext of a value fits its column. Most text is so short that it need not be
   * encoded.
   */
  private boolean fits(Object value, ValueCipher<Object> cipher, ColumnShape shape) {
    return shape.room() == ColumnShape.UNLIMITED
        || (value instanceof String text
            && shape.kind() != ColumnShape.Kind.PADDED_BYTES
            && shape.fits(column.form().size(text.length() * BYTES_PER_CHAR + cipher.overhead())))
        || shape.fits(cipher.size(value, column.form()));
  }

  /** Why an insert must not omit the column; null if it may. */
  @Nullable Objection objectionToOmitting() {
    List<String> drop = dropDefault();
    return drop.isEmpty()
        ? null
        : new Objection(
            "it is null, so the database would store the default of %s as plaintext"
                .formatted(column),
            "Initialize the attribute in its class, remove @ColumnDefault, and drop the default:",
            connection -> drop);
  }

  /**
   * The statement that drops the column's default, which is not encrypted; empty if it has none.
   */
  List<String> dropDefault() {
    return type == null ? List.of() : type.dropDefault;
  }

  /** Whether only the written row shows that its ciphertext is intact. */
  boolean needsReadBack() {
    return !isComplete || type == null || !triggers.isEmpty();
  }

  /** The triggers that destroy every ciphertext. */
  List<Obstacle> destroying() {
    return atLeast(Effect.COMPUTES);
  }

  /** The triggers that destroy ciphertexts in any row. A write without a read-back avoids them. */
  List<Obstacle> computing() {
    return atLeast(Effect.MAY_COMPUTE);
  }

  private List<Obstacle> atLeast(Effect least) {
    return triggers.isEmpty()
        ? List.of()
        : triggers.entrySet().stream()
            .filter(it -> it.getValue().compareTo(least) >= 0)
            .map(it -> obstacle(it.getKey()))
            .toList();
  }

  private static Obstacle obstacle(Trigger trigger) {
    return new Obstacle("a trigger %s that changes it".formatted(trigger.name()), trigger.drop());
  }

  /** Returns a copy of these facts that is marked as possibly outdated. */
  WriteFacts doubted() {
    return new WriteFacts(column, type, triggers, false, isReadable, isOnlyTable);
  }

  /** Returns a copy of these facts with the column's current type. */
  WriteFacts with(WriteFacts glance) {
    Type seen = glance.type;
    Type current = seen == null ? type : new Type(seen.shape, seen.stores, dropDefault());
    return new WriteFacts(column, current, triggers, false, isReadable, isOnlyTable);
  }
}
