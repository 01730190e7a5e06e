package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.value.ValueCipher;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * A value in the state of an entity while it is bound to its row: converters see one value at a
 * time, and not the row.
 */
sealed interface RowValue {

  /**
   * A value that is about to be written.
   *
   * @param row the cipher of its row
   */
  record Open(Object value, ValueCipher<Object> row) implements RowValue {

    /** Hibernate logs what it binds. */
    @Override
    public String toString() {
      return "(encrypted)";
    }
  }

  /** What was read from the column, until the rest of the row is known. */
  final class Stored implements RowValue {

    private final Object stored;
    private final SharedSessionContractImplementor session;
    private @Nullable Object value;

    Stored(Object stored, SharedSessionContractImplementor session) {
      this.stored = stored;
      this.session = session;
    }

    Object stored() {
      return stored;
    }

    SharedSessionContractImplementor session() {
      return session;
    }

    /** Notes its value, for a state that Latchkey cannot reach and that Hibernate may cache. */
    void opened(Object plain) {
      value = plain;
    }

    @Override
    public String toString() {
      return "(encrypted)";
    }
  }

  /** The value itself. */
  static @Nullable Object unwrap(@Nullable Object value) {
    if (value instanceof Stored read && read.value != null) {
      return read.value;
    }
    return value instanceof Open open ? open.value() : value;
  }
}
