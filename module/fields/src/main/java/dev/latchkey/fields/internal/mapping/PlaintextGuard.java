package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.StoredValues;
import dev.latchkey.reencryption.internal.Route;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps a job from replacing text that is not the plaintext itself. Startup reports such columns,
 * but may not have reached the database.
 *
 * @param wasLargeObject whether the database stored the plaintext as a large object
 */
record PlaintextGuard(
    String table, String column, StoredForm form, boolean wasLargeObject, Route route)
    implements StoredValues.Guard {

  private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");

  /** The character that a driver returns for bytes that are not text. */
  private static final char REPLACEMENT = 0xFFFD;

  @Override
  public PlaintextGuard on(Route tenant) {
    return new PlaintextGuard(table, column, form, wasLargeObject, tenant);
  }

  @Override
  public void check(byte[] stored) {
    if (form == StoredForm.BYTES) {
      return;
    }
    String text = new String(stored, UTF_8);
    boolean isNumber = wasLargeObject && NUMBER.matcher(text).matches();
    boolean isReplaced = text.indexOf(REPLACEMENT) >= 0;
    if (!isNumber && !isReplaced) {
      return;
    }
    try {
      route.read(
          connection -> {
            Optional<ColumnDefinition> live = ColumnDefinition.find(connection, table, column);
            if (isReplaced && live.map(ColumnDefinition::isBinary).orElse(true)) {
              throw refused("is bytes that are not text");
            }
            if (isNumber
                && (live.isEmpty() || live.get().entry().isLargeObject(Long.parseLong(text)))) {
              throw refused("is the number of a large object");
            }
            return true;
          });
    } catch (SQLException ex) {
      throw refused("cannot be checked (SQL state %s)".formatted(ex.getSQLState()));
    }
  }

  private IllegalStateException refused(String reason) {
    return new IllegalStateException("The plaintext of %s.%s %s".formatted(table, column, reason));
  }
}
