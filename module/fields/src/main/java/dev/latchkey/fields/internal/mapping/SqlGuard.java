package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.syntax.GivenValue;
import dev.latchkey.sql.internal.syntax.GivenValue.Purpose;
import dev.latchkey.sql.internal.syntax.GivenValues;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.data.repository.core.RepositoryInformation;
import org.springframework.util.CollectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Refuses the call of a repository method whose SQL certainly compares an encrypted column with
 * plaintext, or assigns plaintext to it. The arguments decide, so the same method still works with
 * null and with ciphertexts. {@link MethodUses} finds the uses that are less certain.
 */
public final class SqlGuard implements MethodInterceptor {

  private final Class<?> repository;
  private final Map<Method, Supplier<List<Check>>> checks;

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

    /** A table of the same name in another schema may have plaintext. */
    private boolean isInTable(Token name) {
      return name.isName()
          && name.isNamed(table.name())
          && (name.text().startsWith("{h-")
              || schema(name.qualifier())
                  .equals(schema(Objects.toString(table.schema(it -> it), ""))));
    }

    private static String schema(String name) {
      return name.toLowerCase(Locale.ROOT).replaceFirst("^(public|dbo)$", "");
    }
  }

  private SqlGuard(Class<?> repository, Map<Method, Supplier<List<Check>>> checks) {
    this.repository = repository;
    this.checks = checks;
  }

  /**
   * Guards the methods of a repository that have SQL. A repository without any gets no advice.
   *
   * @param sql returns the statements of a method
   * @param columns is asked at the first call of such a method, when all entities are known
   */
  public static void addTo(
      ProxyFactory proxy,
      RepositoryInformation repository,
      Function<Method, List<String>> sql,
      Supplier<List<Column>> columns) {
    Map<Method, Supplier<List<Check>>> checks = new HashMap<>();
    for (Method method : repository.getQueryMethods()) {
      List<String> statements = sql.apply(method);
      if (!statements.isEmpty()
          && statements.stream().noneMatch(it -> it.contains(MethodUses.DELIBERATE))) {
        checks.put(
            method,
            SingletonSupplier.of(
                () ->
                    statements.stream()
                        .map(each -> new MethodSql(each, repository, method))
                        .flatMap(each -> checks(each, columns.get()))
                        .toList()));
      }
    }
    if (!checks.isEmpty()) {
      proxy.addAdvice(new SqlGuard(repository.getRepositoryInterface(), Map.copyOf(checks)));
    }
  }

  private static Stream<Check> checks(MethodSql statement, List<Column> columns) {
    List<Check> checks = new ArrayList<>();
    Sql sql = statement.sql();
    for (Column column : columns) {
      if (!column.declared.cipher().writesPlaintext()) {
        // a search of the index can also look for the plaintext of rows that a run has not reached
        boolean searchesIndex =
            column.index != null
                && GivenValues.of(sql, column::isInTable, column.index).stream()
                    .anyMatch(it -> it.purpose() != Purpose.ASSIGNED);
        GivenValues.of(sql, column::isInTable, column.name).stream()
            .filter(it -> !searchesIndex || it.purpose() == Purpose.ASSIGNED)
            .forEach(it -> checks.add(new Check(column, it, statement)));
      }
    }
    return checks.stream();
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Throwable {
    for (Check check : checks.getOrDefault(call.getMethod(), List::of).get()) {
      if (check.hasPlaintext(call.getArguments())) {
        throw refusal(check, call.getMethod());
      }
    }
    return call.proceed();
  }

  private LatchkeyException refusal(Check check, Method method) {
    boolean assigns = check.value.purpose() == Purpose.ASSIGNED;
    String use =
        assigns ? "would store plaintext in its column" : "compares its ciphertexts with plaintext";
    String search =
        check.column.index != null
            ? "Write the query in JPQL, which searches the blind index."
            : "Give the attribute a blind index and search that index, or filter the rows in the application.";
    String fix =
        assigns ? "Save the entity instead, or pass a ciphertext of a FieldCipher." : search;
    return new LatchkeyException(
        "%s is encrypted: the SQL of %s.%s %s"
            .formatted(
                check.column.declared.attribute(),
                repository.getSimpleName(),
                method.getName(),
                use),
        "%s If the SQL is meant for the stored text, add the comment %s to it."
            .formatted(fix, MethodUses.DELIBERATE));
  }

  private record Check(Column column, GivenValue value, MethodSql statement) {

    /** A concatenation is plaintext only if each of its parts is. */
    boolean hasPlaintext(@Nullable Object[] arguments) {
      List<@Nullable Object> parts = new ArrayList<>();
      value.parts().forEach(each -> parts.add(statement.valueOf(each, arguments)));
      boolean matchesAll =
          value.purpose() == Purpose.MATCHED
              && parts.stream().allMatch(it -> it instanceof String text && text.matches("%*"));
      return !matchesAll && parts.stream().allMatch(this::isPlaintext);
    }

    /** A converter may turn any other object into a ciphertext. */
    private boolean isPlaintext(@Nullable Object given) {
      return switch (given) {
        case null -> false;
        case Collection<?> members -> members.stream().anyMatch(this::isPlaintext);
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
  }
}
