package dev.latchkey.fields.internal.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.value.CiphertextCondition;
import dev.latchkey.fields.internal.value.StoredForm;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

  private static final int PAGE = 100;
  private static final int FEW = 10;

  /** What a row stores. */
  public enum Content {
    NULL,
    PLAINTEXT,
    CIPHERTEXT
  }

  /**
   * Rows with the same content and key.
   *
   * @param key {@link KeyIds#NONE} if they do not name a key
   * @param ids finds the IDs of at most so many of them, as text
   */
  public record Group(Content content, long key, long rows, IntFunction<List<String>> ids) {}

  /**
   * The texts that begin like most ciphertexts of an earlier range, and so name the same key. A key
   * has four heads in Base64, so without this group, the database would sort and send up to 4^n
   * combinations for n columns.
   */
  private record Usual(long key, Filter rows) {}

  private final Column<I> column;

  private final JdbcColumnSql<I> sql;

  private final Syntax syntax;

  private final Filter isCiphertext;

  private final StoredForm form;

  private @Nullable Usual usual;

  private RowGroups(Column<I> column, Syntax syntax, StoredForm form) {
    this.column = column;
    this.sql = column.sql();
    this.syntax = syntax;
    this.form = form;
    this.isCiphertext = CiphertextCondition.of(sql.source(), form, syntax);
  }

  /** Asks the database for the type of the column. */
  public static <I> RowGroups<I> of(Column<I> column) {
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
                      StoredForm.BYTES;
                  default -> StoredForm.TEXT;
                });
          }
        });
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
    return areFoundInDatabase() ? in(range, List.of(this)).get(0) : read(range);
  }

  /** Finds the groups of each of several columns with one statement. */
  static List<List<Group>> in(Filter range, List<RowGroups<?>> columns) {
    return columns.get(0).column.counted(connection -> query(range, columns, connection));
  }

  boolean areFoundInDatabase() {
    boolean hasOwnEncoding = column.encoding().isText() && column.encoding().marker() == null;
    return syntax.comparesBytes() && !hasOwnEncoding;
  }

  /**
   * What the rows of a group have in common. The head is in hexadecimal; the usual rows have none.
   */
  private record Kind(Content content, @Nullable String head) {}

  /** The database sends a row for each combination of groups, and no beginning of a plaintext. */
  private static List<List<Group>> query(
      Filter range, List<RowGroups<?>> columns, Connection connection) throws SQLException {
    StringJoiner names = new StringJoiner(", ");
    StringJoiner kinds = new StringJoiner(", ");
    StringJoiner hasValue = new StringJoiner(" or ", "(", ")");
    List<Object> parameters = new ArrayList<>();
    List<Map<Kind, Long>> counts = new ArrayList<>();
    for (RowGroups<?> each : columns) {
      names.add("c%1$s, h%1$s".formatted(counts.size()));
      kinds.add(each.kind(counts.size(), parameters));
      hasValue.add(each.sql.hasValue());
      counts.add(new LinkedHashMap<>());
    }
    parameters.addAll(range.parameters());
    String query =
        "select count(*), %1$s from (select %2$s from %3$s where %4$s%5$s) heads group by %1$s"
            .formatted(names, kinds, columns.get(0).sql.table(), hasValue, range.appended());
    try (PreparedStatement statement = connection.prepareStatement(query)) {
      IdColumns.set(statement, 1, parameters);
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          for (int i = 0; i < counts.size(); i++) {
            String content = row.getString(2 * i + 2);
            byte[] head = row.getBytes(2 * i + 3);
            if (content != null) {
              Kind kind =
                  new Kind(
                      Content.valueOf(content),
                      head == null ? null : HexFormat.of().formatHex(head));
              counts.get(i).merge(kind, row.getLong(1), Long::sum);
            }
          }
        }
      }
    }
    return IntStream.range(0, counts.size())
        .mapToObj(i -> columns.get(i).groups(range, counts.get(i)))
        .toList();
  }

  /** Selects the content and the head of a row. The content is null if the row stores nothing. */
  private String kind(int number, List<Object> parameters) {
    Filter quick =
        form == StoredForm.TEXT
            ? syntax.beginsWith(sql.source(), List.of(StoredForm.MARKER))
            : isCiphertext;
    String condition = quick.conditions().get(0);
    parameters.addAll(quick.parameters());
    String head = head();
    if (!sql.isComputed()) {
      String ifUsual = "";
      if (usual != null) {
        ifUsual = "when %s then null ".formatted(usual.rows.conditions().get(0));
        parameters.addAll(usual.rows.parameters());
      }
      head = "case %swhen %s then %s end".formatted(ifUsual, condition, head);
      parameters.addAll(quick.parameters());
    }
    return ("case when %2$s is not null and %1$s then 'CIPHERTEXT' when %2$s is not null then 'PLAINTEXT'"
            + " when %3$s then 'NULL' end as c%5$s, %4$s as h%5$s")
        .formatted(condition, sql.source(), sql.hasValue(), head, number);
  }

  private List<Group> groups(Filter range, Map<Kind, Long> counts) {
    List<Group> groups = new ArrayList<>();
    counts.forEach(
        (kind, count) -> {
          byte[] head = kind.head == null ? null : HexFormat.of().parseHex(kind.head);
          Usual known = head == null && kind.content == Content.CIPHERTEXT ? usual : null;
          Filter rows =
              range.and(with(kind.content)).and(known == null ? beginningWith(head) : known.rows);
          long key = known != null ? known.key : head == null ? KeyIds.NONE : keyOf(head);
          groups.add(new Group(kind.content, key, count, most -> firstIds(rows, most)));
        });
    learnUsual(groups, counts.keySet());
    return groups;
  }

  private void learnUsual(List<Group> groups, Set<Kind> kinds) {
    if (usual == null
        && form == StoredForm.TEXT
        && column.encoding().isText()
        && !sql.isComputed()) {
      usual =
          groups.stream()
              .filter(each -> each.key != KeyIds.NONE)
              .max(Comparator.comparingLong(Group::rows))
              .map(largest -> usualAmong(kinds, largest.key))
              .orElse(null);
    }
  }

  private Usual usualAmong(Set<Kind> kinds, long key) {
    List<String> heads =
        kinds.stream()
            .flatMap(each -> Stream.ofNullable(each.head))
            .map(HexFormat.of()::parseHex)
            .filter(head -> keyOf(head) == key)
            .map(head -> new String(head, UTF_8))
            .toList();
    return new Usual(key, syntax.beginsWith(sql.column(), heads));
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
    return ids(query, named, most, /* seconds= */ 0);
  }

  /** Runs a query that selects IDs, and returns the first ones as text. */
  List<String> ids(String query, Filter rows, int most, int seconds) {
    return column.query(
        "counted",
        connection -> {
          List<String> ids = new ArrayList<>();
          new RowQueries(connection)
              .first(
                  query,
                  rows.parameters(),
                  most,
                  seconds,
                  row -> ids.add(text(sql.id().read(row))));
          return ids;
        });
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

  /**
   * The rows with a ciphertext in a range that follow an ID. Values can be large, so pages are not.
   */
  public Iterator<StoredRow<I>> ciphertexts(
      Filter range, @Nullable I after, Pages.AssociatedData associatedData) {
    // a planner takes an equality for rare, and would read and sort the whole range for each page
    Filter most =
        Filter.of(
            "case when %s then 1 else 0 end <> 0".formatted(isCiphertext.conditions().get(0)),
            isCiphertext.parameters());
    return new Pages<>(column, after, FEW, associatedData, range.and(most));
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
