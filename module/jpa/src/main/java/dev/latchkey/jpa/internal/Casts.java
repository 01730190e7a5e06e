package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.mapping.Column;
import org.jspecify.annotations.Nullable;

/**
 * A {@code @ColumnTransformer} that only casts. A cast may cut text off without an error, so the
 * database shows that it keeps a value of each new length.
 */
final class Casts {

  /** The SQL expression that applies the write cast to a parameter, and then the read cast. */
  private final String expression;

  private final AtomicLong longestKept = new AtomicLong();

  private Casts(String expression) {
    this.expression = expression;
  }

  /**
   * Returns the casts of a column; null if the column has no transformer.
   *
   * @throws LatchkeyException if its transformer does more
   */
  static @Nullable Casts of(Column column, EncryptedAttribute attribute) {
    if (column.getCustomWrite() == null && column.getCustomRead() == null) {
      return null;
    }
    String write = column.getWriteExpr();
    String read = Objects.requireNonNullElse(column.getCustomRead(), column.getName());
    Token operand = operand(read).filter(it -> it.isNamed(column.getName())).orElse(null);
    if (operand == null || operand(write).filter(it -> it.is("?")).isEmpty()) {

      throw new LatchkeyException(
          "%s cannot be encrypted: @ColumnTransformer does more than cast its ciphertext"
              .formatted(attribute),
          "Compute the value in the application. The database only sees its ciphertext.");
    }
    return new Casts(
        read.substring(0, operand.start()) + "(" + write + ")" + read.substring(operand.end()));
  }

  private static Optional<Token> operand(String expression) {
    return Sql.read(expression).map(sql -> sql.withoutCasts().only());
  }

  /** Fails if the casts would change the ciphertext of a value. */
  void require(
      EncryptedAttribute attribute, Object value, SharedSessionContractImplementor session) {
    StoredForm form = attribute.declared().form();
    ValueCipher<Object> cipher = attribute.declared().cipher();
    long size = cipher.size(value, form);
    if (size <= longestKept.get()) {
      return;
    }
    int change = firstChange(Math.toIntExact(size), form, session);
    if (change < 0) {
      longestKept.accumulateAndGet(size, Math::max);
      return;
    }
    cipher.padding().limitTo(form.longest(change));
    if (cipher.size(value, form) == size) {
      throw new LatchkeyException(
          "%s cannot be saved: @ColumnTransformer changes a ciphertext of %s %s"
              .formatted(attribute, size, form.unit()),
          "Cast to a type for text or bytes of any length, or remove @ColumnTransformer.");
    }
    require(attribute, value, session); // it now has less padding
  }

  /** Returns where the casts change or cut off a value of a size; -1 if they keep it. */
  private int firstChange(int size, StoredForm form, SharedSessionContractImplementor session) {
    String sql = "select " + expression + session.getDialect().getFromDualForSelectOnly();
    String text = "aZ+/".repeat(size / 4 + 1).substring(0, size);
    byte[] bytes = text.replace('+', '\u00ff').getBytes(StandardCharsets.ISO_8859_1);
    try (PreparedStatement query = Sessions.connection(session).prepareStatement(sql)) {
      query.setObject(1, form == StoredForm.TEXT ? text : bytes);
      try (ResultSet row = query.executeQuery()) {
        row.next();
        return form == StoredForm.TEXT
            ? Arrays.mismatch(
                text.toCharArray(), String.valueOf(row.getString(1)).stripTrailing().toCharArray())
            : Arrays.mismatch(bytes, Objects.requireNonNullElse(row.getBytes(1), new byte[0]));
      }
    } catch (SQLException ex) {
      throw session.getJdbcServices().getSqlExceptionHelper().convert(ex, "Cannot cast", sql);
    }
  }
}
