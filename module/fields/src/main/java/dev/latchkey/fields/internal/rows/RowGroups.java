package dev.latchkey.fields.internal.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.internal.Printable;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.reencryption.internal.RowIdText;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the rows of a column by their content and their key, in the database where it can compare
 * bytes. For a computed column, the content is that of its source.
 */
public final class RowGroups<I> {

  /** The bytes with which a ciphertext or an index names its key. */
  private static final int PREFIX = 5;

  /** The characters of Base64 that contain the key prefix. */
  private static final int ENCODED_PREFIX = 7;

  private static final int PAGE = 500;

  /** What a row stores. */
  public enum Content {
    NULL,
    PLAINTEXT,
    CIPHERTEXT
  }

  /**
   * What distinguishes a ciphertext from plaintext.
   *
   * @param marker what it begins with as text
   * @param leastBytes its least length as bytes
   */
  public record Format(String marker, int leastBytes) {}

  /**
   * Rows with the same content and key.
   *
   * @param key {@link KeyIds#NONE} if they do not name a key
   * @param ids finds the IDs of at most so many of them, as text
   */
  public record Group(Content content, long key, long rows, IntFunction<List<String>> ids) {}

  private final Column<I> column;

  private final JdbcColumnSql<I> sql;

  private final Syntax syntax;

  private final Filter isCiphertext;

  private RowGroups(Column<I> column, Syntax syntax, Filter isCiphertext) {
    this.column = column;
    this.sql = column.sql();
    this.syntax = syntax;
    this.isCiphertext = isCiphertext;
  }

  /** Asks the database for the type of the column. */
  public static <I> RowGroups<I> of(Column<I> column, Format format) {
    String source = column.sql().source();
    String query = "select %s from %s where 1 = 0".formatted(source, column.sql().table());
    return column.query(
        "counted",
        connection -> {
          Syntax syntax = Dialects.of(connection);
          try (PreparedStatement statement = connection.prepareStatement(query);
              ResultSet none = statement.executeQuery()) {
            return new RowGroups<>(
                column,
                syntax,
                switch (none.getMetaData().getColumnType(1)) {
                  case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB ->
                      inBytes(source, format, syntax);
                  default -> inText(source, format.marker(), syntax);
                });
          }
        });
  }

  private static Filter inText(String name, String marker, Syntax syntax) {
    return syntax.comparesBytes()
        ? Filter.of(syntax.head(name, marker.length()) + " = ?", List.of(marker.getBytes(UTF_8)))
        : Filter.of(name + " like ?", List.of(marker + "%"));
  }

  private static Filter inBytes(String name, Format format, Syntax syntax) {
    if (!syntax.comparesBytes()) {
      return Filter.of(
          "(%1$s >= ? and %1$s < ?)".formatted(name), List.of(new byte[] {1}, new byte[] {2}));
    }
    return Filter.of(
        "(substring(%1$s, 1, 1) = ? and octet_length(%1$s) >= %2$s or substring(%1$s, 1, %3$s) = ?)"
            .formatted(name, format.leastBytes(), format.marker().length()),
        List.of(new byte[] {1}, format.marker().getBytes(UTF_8)));
  }

  /** Selects the rows with a content. */
  Filter with(Content content) {
    return switch (content) {
      case NULL -> Filter.of(sql.source() + " is null");
      case CIPHERTEXT -> isCiphertext;
      case PLAINTEXT ->
          Filter.of(
              "%s is not null and not (%s)"
                  .formatted(sql.source(), isCiphertext.conditions().get(0)),
              isCiphertext.parameters());
    };
  }

  /** The groups in a range, without rows that store nothing. */
  public List<Group> in(Filter range) {
    boolean hasOwnEncoding = column.encoding().isText() && column.encoding().marker() == null;
    return syntax.comparesBytes() && !hasOwnEncoding
        ? column.counted(connection -> query(range, connection))
        : read(range);
  }

  private List<Group> query(Filter range, Connection connection) throws SQLException {
    String query =
        ("select c, h, count(*) from (select c, %s as h from (select case when %s is null then"
                + " 'NULL' when %s then 'CIPHERTEXT' else 'PLAINTEXT' end as c, %s as h from %s"
                + " where %s%s) contents) heads group by c, h")
            .formatted(
                sql.isComputed() ? "h" : "case when c = 'CIPHERTEXT' then h end",
                sql.source(),
                isCiphertext.conditions().get(0),
                head(),
                sql.table(),
                sql.hasValue(),
                range.appended());
    List<Group> groups = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, isCiphertext.and(range).parameters());
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          Content content = Content.valueOf(row.getString(1));
          byte[] head = row.getBytes(2);
          Filter rows = range.and(with(content)).and(beginningWith(head));
          long key = head == null ? KeyIds.NONE : keyOf(head);
          groups.add(new Group(content, key, row.getLong(3), most -> firstIds(rows, most)));
        }
      }
    }
    return groups;
  }

  private String head() {
    String marker = column.encoding().marker();
    return marker == null
        ? "substring(%s, 1, %s)".formatted(sql.column(), PREFIX)
        : syntax.head(sql.column(), marker.length() + ENCODED_PREFIX);
  }

  private Filter beginningWith(byte @Nullable [] head) {
    if (head != null) {
      return Filter.of(head() + " = ?", List.of(head));
    }
    return sql.isComputed() ? Filter.of(sql.column() + " is null") : Filter.ALL;
  }

  private long keyOf(byte[] stored) {
    String marker = column.encoding().marker();
    if (marker == null) {
      return KeyIds.ofPrefix(stored);
    }
    try {
      int start = marker.length();
      byte[] prefix =
          Base64.getDecoder().decode(Arrays.copyOfRange(stored, start, start + ENCODED_PREFIX));
      prefix[0] |= 1; // an imported key may have Tink's legacy prefix, which begins with 0
      return KeyIds.ofPrefix(prefix);
    } catch (IllegalArgumentException ex) {
      return KeyIds.NONE; // cut off or changed
    }
  }

  private List<String> firstIds(Filter rows, int most) {
    Filter named = rows.and(Filter.of("not " + sql.id().missing()));
    String query =
        "select %1$s from %2$s where %3$s%4$s order by %1$s %5$s"
            .formatted(sql.id(), sql.table(), sql.hasValue(), named.appended(), syntax.limit(most));
    return column.query(
        "counted",
        connection -> {
          try (PreparedStatement statement = connection.prepareStatement(query)) {
            return ids(statement, named);
          }
        });
  }

  /** Runs a query that selects IDs, and returns them as text. */
  List<String> ids(PreparedStatement statement, Filter rows) throws SQLException {
    IdColumns.set(statement, 1, rows.parameters());
    List<String> ids = new ArrayList<>();
    try (ResultSet row = statement.executeQuery()) {
      while (row.next()) {
        ids.add(text(sql.id().read(row)));
      }
    }
    return ids;
  }

  /** Reads and groups the rows of a range, for a database that cannot group them. */
  List<Group> read(Filter range) {
    List<Group> groups = new ArrayList<>();
    for (Content content : Content.values()) {
      boolean hasKey = sql.isComputed() || content == Content.CIPHERTEXT;
      Map<Long, List<I>> byKey = new HashMap<>();
      new Pages<>(
              column, /* after= */ null, PAGE, /* associatedData= */ null, range.and(with(content)))
          .forEachRemaining(
              row ->
                  byKey
                      .computeIfAbsent(
                          hasKey ? keyOf(row.bytes()) : KeyIds.NONE, key -> new ArrayList<>())
                      .add(row.id()));
      byKey.forEach(
          (key, ids) ->
              groups.add(
                  new Group(
                      content,
                      key,
                      ids.size(),
                      most -> ids.stream().limit(most).map(this::text).toList())));
    }
    return groups;
  }

  /** The first rows with a ciphertext in a range that follow an ID, as a run would read them. */
  public List<StoredRow<I>> sample(
      Filter range, @Nullable I after, int most, Pages.AssociatedData associatedData) {
    List<StoredRow<I>> rows = new ArrayList<>();
    Pages<I> pages = new Pages<>(column, after, most, associatedData, range.and(isCiphertext));
    while (rows.size() < most && pages.hasNext()) {
      rows.add(pages.next());
    }
    return rows;
  }

  /** Whether the database keeps earlier versions of rows, which are in no group. */
  public boolean omitsHistory() {
    return column.query("counted", connection -> column.entry(connection).hasHistory());
  }

  /** An ID for messages, with its tenant. */
  public String text(I id) {
    String tenant = column.route().tenant();
    return RowIdText.of(column.printable(id))
        + (tenant == null ? "" : " of tenant " + Printable.name(tenant));
  }

  Column<I> column() {
    return column;
  }
}
