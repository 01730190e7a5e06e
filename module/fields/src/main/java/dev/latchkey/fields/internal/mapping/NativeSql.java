package dev.latchkey.fields.internal.mapping;

import static dev.latchkey.sql.internal.syntax.Use.NONE;
import static dev.latchkey.sql.internal.syntax.Use.PASSES;

import dev.latchkey.fields.internal.mapping.Searchable.Use;
import dev.latchkey.sql.internal.syntax.ColumnAccesses;
import dev.latchkey.sql.internal.syntax.GivenValue;
import dev.latchkey.sql.internal.syntax.GivenValue.Purpose;
import dev.latchkey.sql.internal.syntax.QueryUse;
import dev.latchkey.sql.internal.syntax.Scope;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Judges what SQL of the application does with an encrypted column. Startup and the command present
 * its {@link #use}, and {@link SqlGuard} applies it to the values of each call.
 *
 * @param sql has no tokens if the text is not recognized
 */
public record NativeSql(Sql sql) {

  /** The comment by which the author of SQL says that it is written for ciphertexts. */
  public static final String DELIBERATE = "/* ciphertext */";

  private static final Pattern EXPRESSION = Pattern.compile("[:?][#$]\\{[^}]*}");

  private static final Pattern BINARY = Pattern.compile("(?i)0x|[xb]'|e?'\\\\");

  /**
   * Reads a query. Spring Data's expressions are read as parameters, a cast may have escaped
   * colons, and two question marks are an operator of PostgreSQL.
   */
  public static NativeSql of(String text) {
    String plain = EXPRESSION.matcher(text).replaceAll("?").replace("\\:", ":").replace("??", "&&");
    return new NativeSql(Sql.read(plain).orElseGet(() -> new Sql(text, List.of())));
  }

  public boolean isDeliberate() {
    return sql.source().contains(DELIBERATE);
  }

  /**
   * Returns the worst use of a column. SQL that also searches or computes the index knows of
   * ciphertexts.
   *
   * @param index the column of the blind index, if there is one
   * @param isReturned whether the caller gets a column of the result as it is, and not in an entity
   */
  public Optional<Use> use(
      String table, String column, @Nullable String index, Predicate<String> isReturned) {
    return use(it -> it.isNamed(table), column, index, () -> -1, isReturned);
  }

  Optional<Use> use(
      Predicate<Token> isTable,
      String column,
      @Nullable String index,
      IntSupplier position,
      Predicate<String> isReturned) {
    if (isDeliberate() || sql.all().noneMatch(isTable)) {
      return Optional.empty();
    }
    List<Sql> indexes = index == null ? List.of() : accesses(isTable, index).written();
    boolean computesIndex = index != null && sql.names(index) && !areNull(indexes);
    Optional<GivenValue> given =
        given(isTable, column, index, position).stream()
            .filter(it -> !computesIndex || !it.purpose().writes())
            .findFirst();
    if (given.isPresent()) {
      return given.map(it -> it.purpose().writes() ? Use.SQL_ASSIGN : Use.SQL_COMPARE);
    }
    ColumnAccesses accesses = ColumnAccesses.of(sql, isTable, column, position);
    if (!accesses.written().isEmpty() && !computesIndex) {
      if (!areNull(accesses.written())) {
        return Optional.of(Use.SQL_WRITE);
      }
      if (index != null && indexes.isEmpty() && sql.all().anyMatch(it -> it.is("update"))) {
        return Optional.of(Use.SQL_CLEAR);
      }
    }
    boolean computes = accesses.isRead();
    if (sql.isQuery() && !sql.at(0).is("with")) {
      QueryUse query = QueryUse.of(sql, new Scope(column, isTable, _ -> false, false));
      boolean passes = query.use() == PASSES;
      if (query.returnedAs().stream().anyMatch(isReturned)
          || (passes && query.returnedAs().isEmpty() && isReturned.test(column))) {
        return Optional.of(Use.SQL_SELECT);
      }
      computes = !passes && query.use() != NONE;
    }
    return computes && (index == null || !sql.names(index))
        ? Optional.of(Use.SQL)
        : Optional.empty();
  }

  /** Returns whether the SQL writes the column of a blind index, but not its next column. */
  public boolean omitsNextColumn(String table, String index, String next) {
    Predicate<Token> isTable = it -> it.isNamed(table);
    return accesses(isTable, index).written().size() > accesses(isTable, next).written().size();
  }

  /**
   * Returns the values that must not be plaintext. A search of the index can also look for the
   * plaintext of rows that a run has not reached.
   *
   * @see ColumnAccesses#of
   */
  List<GivenValue> given(
      Predicate<Token> isTable, String column, @Nullable String index, IntSupplier position) {
    if (isDeliberate()) {
      return List.of();
    }
    boolean searchesIndex =
        index != null
            && accesses(isTable, index).given().stream().anyMatch(it -> !it.purpose().writes());
    return ColumnAccesses.of(sql, isTable, column, position).given().stream()
        .filter(it -> it.purpose().writes() || !searchesIndex)
        .filter(it -> !isHarmless(it))
        .toList();
  }

  /**
   * Returns whether the literals of a value already let it pass. A test for the empty text is right
   * unless the application stores that text.
   */
  private static boolean isHarmless(GivenValue value) {
    String any = value.purpose() == Purpose.MATCHED ? "%*" : "";
    return value.parts().stream()
            .anyMatch(it -> it.isMarker() || BINARY.matcher(it.text()).lookingAt())
        || (!value.purpose().writes()
            && value.parts().stream()
                .allMatch(it -> it.kind() == Token.Kind.LITERAL && it.name().matches(any)));
  }

  private ColumnAccesses accesses(Predicate<Token> isTable, String column) {
    return ColumnAccesses.of(sql, isTable, column, () -> -1);
  }

  private static boolean areNull(List<Sql> values) {
    return values.stream().allMatch(it -> it.only().is("null"));
  }
}
