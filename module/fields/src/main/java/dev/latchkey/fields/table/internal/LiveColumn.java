package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.table.internal.Catalog.Check;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.reencryption.internal.catalog.Dialect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A column that exists in a database: what it can store, and how to alter it. */
public final class LiveColumn {

  /** What most schemas use, and enough for every number, time and enum. */
  private static final long SMALLEST = 255;

  private final Connection connection;
  private final Catalog catalog;
  private final String table;
  private final String name;
  private final ColumnShape shape;

  private LiveColumn(
      Connection connection, Catalog catalog, String table, String name, ColumnShape shape) {
    this.connection = connection;
    this.catalog = catalog;
    this.table = table;
    this.name = name;
    this.shape = shape;
  }

  /**
   * Reads the definition of a column. The result is valid while the connection is open.
   *
   * @return empty if there is no such table or column
   */
  public static Optional<LiveColumn> find(Connection connection, String table, String name)
      throws SQLException {
    Dialect dialect = Dialect.of(connection);
    Catalog catalog =
        switch (dialect) {
          case POSTGRESQL -> new PostgresCatalog(connection, table, name);
          case MYSQL -> new MySqlCatalog(connection, table, name);
          default -> new JdbcCatalog(connection, dialect, table, name);
        };
    return catalog.shape().map(shape -> new LiveColumn(connection, catalog, table, name, shape));
  }

  /** The size of a column for the ciphertexts of so many bytes of plaintext, with any template. */
  public static long sizeFor(long plaintextBytes, StoredForm form) {
    return Math.min(
        ColumnShape.UNLIMITED,
        Math.max(SMALLEST, form.size(plaintextBytes + StoredForm.MOST_OVERHEAD)));
  }

  ColumnShape shape() {
    return shape;
  }

  boolean truncates() {
    return catalog.truncates();
  }

  /** The name of its type, for messages. */
  public String type() {
    return shape.type();
  }

  /** Whether it stores bytes, and not text or anything else. */
  public boolean isBinary() {
    return shape.stores(StoredForm.BYTES, false);
  }

  /** Whether its type stores ciphertexts of a form, if they are short enough. */
  public boolean stores(StoredForm form) {
    return shape.stores(form, catalog.takesTextAsBytes());
  }

  /** Whether a ciphertext of this size is stored unchanged. */
  public boolean fits(long size) {
    return shape.fits(size);
  }

  /** If it contains the numbers of large objects as text: the statements that fetch their text. */
  public List<String> largeObjectsAsText() throws SQLException {
    Optional<String> update =
        shape.kind() == ColumnShape.Kind.TEXT && catalog instanceof PostgresCatalog postgres
            ? postgres.largeObjectsAsText()
            : Optional.empty();
    return update.isEmpty()
        ? List.of()
        : List.of(catalog.alter(shape, StoredForm.TEXT, ColumnShape.UNLIMITED), update.get());
  }

  KeyConstraints keys() throws SQLException {
    Optional<Catalog.Location> location = catalog.location();
    return location.isEmpty()
        ? new KeyConstraints(false, List.of())
        : KeyConstraints.of(location.get(), connection.getMetaData());
  }

  /** Whether a number in it is that of a large object. */
  boolean isLargeObject(long number) throws SQLException {
    return catalog instanceof PostgresCatalog postgres && postgres.hasLargeObject(number);
  }

  /** Whether a check constraint rejects a ciphertext of this size. */
  public boolean rejects(long size) throws SQLException {
    return catalog.checks().stream().anyMatch(check -> rejects(check, size));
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
    boolean keepsBytes = isBinary() && catalog.takesTextAsBytes();
    List<String> statements = new ArrayList<>();
    for (Check check : catalog.checks()) {
      if (!keepsType || (form == StoredForm.TEXT && rejects(check, needsRoom ? size : least))) {
        if (check.drop().isEmpty()) {
          needsRoom = true;
        } else {
          statements.add(check.drop());
        }
      }
    }
    if (needsRoom) {
      statements.add(catalog.alter(shape, keepsBytes ? StoredForm.BYTES : form, size));
    }
    return statements;
  }

  String statementToDropDefault() {
    return "alter table %s alter column %s drop default".formatted(table, name);
  }

  /** Statements as a message shows them. */
  public static String indented(List<String> statements) {
    return statements.stream()
        .map(each -> "    " + each + ";")
        .collect(Collectors.joining(System.lineSeparator()));
  }
}
