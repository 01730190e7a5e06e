package dev.latchkey.jpa.index.internal;

import dev.latchkey.fields.internal.value.StoredForm;
import java.io.Serializable;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.usertype.UserType;
import org.jspecify.annotations.Nullable;

/**
 * The type of a {@link HiddenIndex}. An entity does not hold its value, so the index never counts
 * as a change, and is never cached.
 */
public final class HiddenIndexType implements UserType<byte[]> {

  @Override
  public int getSqlType() {
    return SqlTypes.VARBINARY;
  }

  @Override
  public long getDefaultSqlLength() {
    return StoredForm.INDEX_SIZE;
  }

  @Override
  public Class<byte[]> returnedClass() {
    return byte[].class;
  }

  @Override
  public byte @Nullable [] nullSafeGet(ResultSet row, int position, WrapperOptions options)
      throws SQLException {
    return row.getBytes(position);
  }

  @Override
  public void nullSafeSet(
      PreparedStatement statement, byte @Nullable [] index, int position, WrapperOptions options)
      throws SQLException {
    if (index == null) {
      statement.setNull(position, SqlTypes.VARBINARY);
    } else {
      statement.setBytes(position, index);
    }
  }

  @Override
  public boolean equals(byte @Nullable [] one, byte @Nullable [] other) {
    return true;
  }

  @Override
  public int hashCode(byte @Nullable [] index) {
    return 0;
  }

  @Override
  public byte @Nullable [] deepCopy(byte @Nullable [] index) {
    return index;
  }

  @Override
  public boolean isMutable() {
    return false;
  }

  @Override
  public @Nullable Serializable disassemble(byte @Nullable [] index) {
    return null;
  }

  @Override
  public byte @Nullable [] assemble(@Nullable Serializable cached, @Nullable Object owner) {
    return null;
  }
}
