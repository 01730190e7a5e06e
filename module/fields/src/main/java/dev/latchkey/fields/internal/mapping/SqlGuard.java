package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.syntax.GivenValue;
import dev.latchkey.sql.internal.syntax.GivenValue.Purpose;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.function.ThrowingFunction;
import org.springframework.util.function.ThrowingSupplier;

/**
 * Refuses a call of SQL that certainly compares an encrypted column with plaintext, or writes
 * plaintext to it. {@link NativeSql} judges each statement once. The values then decide, so the
 * same statement still works with null and with ciphertexts. Any other use of a column is logged
 * once.
 */
public final class SqlGuard {

  private static final Logger logger = LoggerFactory.getLogger(SqlGuard.class);

  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private final Supplier<List<Column>> columns;
  private final BooleanSupplier acceptsSeeds;
  private final ConcurrentLruCache<String, AtomicReference<List<Check>>> statements =
      new ConcurrentLruCache<>(1024, _ -> new AtomicReference<>());

  /**
   * An encrypted column, with the names that SQL uses.
   *
   * @param index the column of its blind index, if there is one
   */
  public record Column(
      DeclaredEncryption declared, SqlName table, String name, @Nullable String index) {

    public static Column of(AttributeColumn column) {
      AttributeColumn.Index index = column.index();
      return new Column(
          column.declared(),
          SqlName.of(column.table()),
          SqlName.of(column.name()).name(),
          index == null ? null : SqlName.of(index.name()).name());
    }

    /** Returns the worst use that SQL makes of this column. */
    public Optional<Searchable.Use> useIn(NativeSql sql, Predicate<String> isReturned) {
      return sql.use(table.name(), name, index, isReturned);
    }

    /** A table of the same name in another schema may have plaintext. */
    private Predicate<Token> isTable(Supplier<String> currentSchema) {
      String schema = Objects.toString(table.schema(it -> it), "");
      return given ->
          given.isName()
              && given.isNamed(table.name())
              && (schema.equalsIgnoreCase(given.qualifier())
                  || ((schema.isEmpty() || given.qualifier().isEmpty())
                      && (schema + given.qualifier()).equalsIgnoreCase(currentSchema.get())));
    }

    private int position(Token given, Connection connection) throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet none =
              statement.executeQuery("select * from %s where 1 = 0".formatted(given.text()))) {
        return none.findColumn(name) - 1;
      }
    }
  }

  /** One execution of a statement, as its framework is about to send it. */
  public interface Call {

    /**
     * Returns the value of a parameter; null if it is null or unknown.
     *
     * @param position its place among the parameters of the statement, from 0
     */
    @Nullable Object valueOf(String name, int position);

    /** Returns whether the SQL is that of a repository method, which startup has examined. */
    boolean isDeclared();

    /** Asks the connection on which the statement will run. */
    <T> T ask(ThrowingFunction<Connection, T> question);
  }

  /**
   * Creates a guard that reads nothing yet.
   *
   * @param columns is asked at the first call of a statement, when all entities are known
   * @param acceptsSeeds whether SQL may insert plaintext into the columns that can read it
   */
  public SqlGuard(Supplier<List<Column>> columns, BooleanSupplier acceptsSeeds) {
    this.columns = columns;
    this.acceptsSeeds = acceptsSeeds;
  }

  /**
   * Fails if a call gives plaintext to an encrypted column.
   *
   * @param subject names the statement in the error, since its text may contain a value
   */
  public void check(String sql, String subject, Call call) {
    AtomicReference<List<Check>> known = statements.get(sql);
    List<Check> checks = known.get();
    if (checks == null) {
      checks = checks(NativeSql.of(sql), call);
      known.set(checks);
    }
    for (Check check : checks) {
      if (check.hasPlaintext(call)) {
        throw check.refusal(subject);
      }
    }
  }

  private List<Check> checks(NativeSql statement, Call call) {
    Supplier<String> schema =
        SingletonSupplier.of(
            () ->
                call.ask(it -> Objects.toString(it.getSchema(), String.valueOf(it.getCatalog()))));
    Parameters parameters = Parameters.of(statement.sql());
    List<Check> checks = new ArrayList<>();
    for (Column column : columns.get()) {
      Predicate<Token> isTable = column.isTable(schema);
      Token table = statement.sql().all().filter(isTable).findFirst().orElse(null);
      if (table != null && !column.declared.cipher().writesPlaintext()) {
        boolean isSeeded =
            acceptsSeeds.getAsBoolean() && column.declared.cipher().acceptsPlaintext();
        Supplier<Integer> position =
            SingletonSupplier.of(() -> call.ask(it -> column.position(table, it)));
        statement.given(isTable, column.name, column.index, position::get).stream()
            .filter(it -> !isSeeded || it.purpose() != Purpose.INSERTED)
            .forEach(it -> checks.add(new Check(column, it, parameters)));
        statement
            .use(isTable, column.name, column.index, position::get, _ -> false)
            .filter(use -> !use.isRefused() && !call.isDeclared())
            .map(use -> use.of(column.declared.attribute()))
            .filter(logged::add)
            .ifPresent(
                use ->
                    logger.warn(
                        "A native query {}. If the SQL is meant for ciphertexts, add the comment {} to it",
                        use,
                        NativeSql.DELIBERATE));
      }
    }
    return List.copyOf(checks);
  }

  /**
   * The parameters of a statement.
   *
   * @param starts where each parameter begins in the text, in order
   */
  private record Parameters(List<Integer> starts, Map<Token, String> textsForNone) {

    static Parameters of(Sql sql) {
      return new Parameters(
          sql.all()
              .filter(it -> it.kind() == Token.Kind.PARAMETER)
              .map(Token::start)
              .sorted()
              .toList(),
          GivenValue.textsForNone(sql));
    }

    /** Returns the value of a parameter or a literal; null if the statement takes it for none. */
    @Nullable Object valueOf(Token token, Call call) {
      if (token.kind() != Token.Kind.PARAMETER) {
        return token.kind() == Token.Kind.LITERAL ? token.name() : token.text();
      }
      Object value = bound(token, call);
      for (Map.Entry<Token, String> none : textsForNone.entrySet()) {
        Token tested = none.getKey();
        if (none.getValue().equals(value)
            && tested.is(token.text())
            && none.getValue().equals(bound(tested, call))) {
          return null;
        }
      }
      return value;
    }

    private @Nullable Object bound(Token parameter, Call call) {
      return call.valueOf(
          parameter.text().substring(1), Collections.binarySearch(starts, parameter.start()));
    }
  }

  private record Check(Column column, GivenValue value, Parameters parameters) {

    /** A concatenation is plaintext only if each of its parts is. */
    boolean hasPlaintext(Call call) {
      List<@Nullable Object> parts = new ArrayList<>();
      value.parts().forEach(each -> parts.add(parameters.valueOf(each, call)));
      boolean matchesAll =
          value.purpose() == Purpose.MATCHED
              && parts.stream().allMatch(it -> it instanceof String text && text.matches("%*"));
      return !matchesAll && parts.stream().allMatch(this::isPlaintext);
    }

    /** Any other object, such as a stream, may hold a ciphertext. */
    private boolean isPlaintext(@Nullable Object given) {
      return switch (given) {
        case null -> false;
        case Collection<?> members -> members.stream().anyMatch(this::isPlaintext);
        case Array members -> isPlaintext(ThrowingSupplier.of(members::getArray).get());
        case byte[] bytes -> column.declared.cipher().isPlaintext(bytes, StoredForm.BYTES);
        case CharSequence text -> {
          byte[] bytes = text.toString().replaceFirst("^\\^", "").getBytes(UTF_8);
          yield column.declared.cipher().isPlaintext(bytes, StoredForm.TEXT);
        }
        default ->
            given.getClass().isArray()
                ? isPlaintext(CollectionUtils.arrayToList(given))
                : BeanUtils.isSimpleValueType(given.getClass());
      };
    }

    LatchkeyException refusal(String subject) {
      boolean writes = value.purpose().writes();
      String use =
          writes
              ? "would store plaintext in its column"
              : "compares its ciphertexts with plaintext";
      String search =
          column.index != null
              ? "Write the query in JPQL, which searches the blind index."
              : "Give the attribute a blind index and search that index, or filter the rows in the application.";
      String fix =
          writes ? "Save the entity instead, or pass a ciphertext of a FieldCipher." : search;
      return new LatchkeyException(
          "%s is encrypted: %s %s".formatted(column.declared.attribute(), subject, use),
          "%s If the SQL is meant for the stored text, add the comment %s to it."
              .formatted(fix, NativeSql.DELIBERATE));
    }
  }
}
