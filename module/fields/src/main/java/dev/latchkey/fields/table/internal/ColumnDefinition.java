package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.CatalogEntry;
import dev.latchkey.reencryption.internal.catalog.ColumnShape;
import dev.latchkey.reencryption.internal.catalog.Dialect.Check;
import dev.latchkey.reencryption.internal.catalog.Syntax;
import dev.latchkey.reencryption.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A column on an open connection, with the statements that make it store ciphertexts. */
public final class ColumnDefinition {

  /** What most schemas use, and enough for every number, time and enum. */
  private static final long SMALLEST = 255;

  private final Connection connection;
  private final CatalogEntry entry;
  private final String name;
  private final ColumnShape shape;

  private ColumnDefinition(
      Connection connection, CatalogEntry entry, String name, ColumnShape shape) {
    this.connection = connection;
    this.entry = entry;
    this.name = name;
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
    return Optional.ofNullable(entry.shape())
        .map(shape -> new ColumnDefinition(connection, entry, name, shape));
  }

  /** The size of a column for the ciphertexts of so many bytes of plaintext, with any template. */
  public static long sizeFor(long plaintextBytes, StoredForm form) {
    return Math.min(
        ColumnShape.UNLIMITED,
        Math.max(SMALLEST, form.size(plaintextBytes + StoredForm.MOST_OVERHEAD)));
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

  /** Whether it stores bytes, and not text or anything else. */
  public boolean isBinary() {
    return shape.isBinary();
  }

  /** Whether its type stores ciphertexts of a form, if they are short enough. */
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

  /** If it contains the numbers of large objects as text: the statements that fetch their text. */
  public List<String> largeObjectsAsText() throws SQLException {
    String update = shape.isText() ? entry.largeObjectsAsText(StoredForm.MARKER) : null;
    if (update == null) {
      return List.of();
    }
    List<String> statements =
        new ArrayList<>(entry.statementsToAlter(shape, true, ColumnShape.UNLIMITED));
    statements.add(update);
    return statements;
  }

  /** Whether a check constraint rejects a ciphertext of this size. */
  public boolean rejects(long size) throws SQLException {
    return entry.checks().stream().anyMatch(check -> rejects(check, size));
  }

  /** Lets the database evaluate the condition, since it may be anything. */
  private boolean rejects(Check check, long size) {
    String sql =
        "select case when not (%s) then 1 else 0 end from (select concat(?, '') as %s) ciphertext"
            .formatted(check.condition(), name);
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      query.setString(1, example(size));
      try (ResultSet row = query.executeQuery()) {
        return (row.next() && row.getInt(1) == 1) || query.getWarnings() != null;
      }
    } catch (SQLException ex) {
      // a data exception: it compares the text with a number, for example
      return String.valueOf(ex.getSQLState()).startsWith("22");
    }
  }

  private static String example(long size) {
    int characters = (int) Math.min(size, 10_000) - StoredForm.MARKER.length();
    return StoredForm.MARKER + "AZ9+k/".repeat(characters).substring(0, characters);
  }

  /**
   * The statements after which it stores the ciphertext of whatever it stores now.
   *
   * @param least the size that it needs in any case
   */
  public List<String> statementsToStore(StoredForm form, long least) throws SQLException {
    boolean keepsType = stores(form);
    boolean needsRoom = !keepsType || !fits(least) || shape.kind() == ColumnShape.Kind.PADDED_BYTES;
    long size = Math.max(least, sizeFor(shape.plaintextBytes(), form));
    // such a database would replace bytes that are not text, without an error
    boolean keepsBytes = isBinary() && entry.syntax().takesTextAsBytes();
    List<String> statements = new ArrayList<>();
    for (Check check : entry.checks()) {
      if (!keepsType || (form == StoredForm.TEXT && rejects(check, needsRoom ? size : least))) {
        if (check.drop().isEmpty()) {
          needsRoom = true;
        } else {
          statements.add(check.drop());
        }
      }
    }
    if (needsRoom) {
      statements.addAll(
          entry.statementsToAlter(shape, form == StoredForm.TEXT && !keepsBytes, size));
    }
    return statements;
  }

  /** What the statements that alter it do to a running application, in sentences. */
  public List<String> effectsOfAltering() {
    return entry.effectsOfAltering(shape);
  }

  /** Statements as a message shows them. */
  public static String indented(List<String> statements) {
    return statements.stream()
        .map(each -> "    " + each + ";")
        .collect(Collectors.joining(System.lineSeparator()));
  }
}
