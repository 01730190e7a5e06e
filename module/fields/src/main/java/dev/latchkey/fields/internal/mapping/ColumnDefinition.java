package dev.latchkey.fields.internal.mapping;

import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** A column as its database defines it, and which ciphertexts it can store. */
public final class ColumnDefinition {

  /**
   * The smallest length to suggest. Most schemas use it, and it holds every number, time and enum.
   */
  private static final long SMALLEST = 255;

  private final CatalogEntry entry;

  private final ColumnShape shape;

  private ColumnDefinition(CatalogEntry entry, ColumnShape shape) {

    this.entry = entry;

    this.shape = shape;
  }

  /**
   * Reads the definition of a column. The result is valid while the connection is open.
   *
   * @return empty if there is no such table or column
   */
  public static Optional<ColumnDefinition> find(Connection connection, String table, String name)
      throws SQLException {
    CatalogEntry entry = CatalogEntry.of(Dialects.of(connection), table, name);
    return Optional.ofNullable(entry.shape()).map(shape -> new ColumnDefinition(entry, shape));
  }

  /** The size of a column for the ciphertexts of so many bytes of plaintext, with any template. */
  public static long sizeFor(long plaintextBytes, StoredForm form) {
    return Math.clamp(
        form.size(plaintextBytes + StoredForm.MOST_OVERHEAD), SMALLEST, ColumnShape.UNLIMITED);
  }

  public ColumnShape shape() {
    return shape;
  }

  public CatalogEntry entry() {
    return entry;
  }

  /** The name of its type, for messages. */
  public String type() {
    return shape.type();
  }

  /** Whether the column stores bytes, and not text or anything else. */
  public boolean isBinary() {
    return shape.isBinary();
  }

  /** Whether the column's type stores ciphertexts of a form, if they are short enough. */
  public boolean stores(StoredForm form) {
    return stores(shape, entry.syntax(), form);
  }

  public static boolean stores(ColumnShape shape, Syntax syntax, StoredForm form) {
    return form == StoredForm.BYTES
        ? shape.isBinary()
        : shape.isText() || (shape.kind() == ColumnShape.Kind.BYTES && syntax.takesTextAsBytes());
  }

  /** Whether a ciphertext of this size is stored unchanged. */
  public boolean fits(long size) {
    return shape.fits(size);
  }
}
