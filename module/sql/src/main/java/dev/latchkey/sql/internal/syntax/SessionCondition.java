package dev.latchkey.sql.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the condition of a view or a policy. A condition that is not recognized hides rows.
 *
 * @param functions the application's functions that may read the session
 */
public record SessionCondition(List<String> functions) {

  /** The prefixes of functions that take no argument, and do not read the session. */
  private static final List<String> CLOCKS =
      List.of(
          "now", "curdate", "curtime", "current_date", "current_time", "utc_", "sysdate", "rand");

  /**
   * Whether each part of a condition depends on the session, so that the sessions of all tenants
   * can show all rows. With {@code and not deleted}, they cannot. An alternative that does not
   * depend on the session only shows more rows.
   */
  public boolean selectsByTenant(String condition) {
    return Sql.read(condition).filter(this::selectsByTenant).isPresent();
  }

  private boolean selectsByTenant(Sql whole) {
    Sql condition = whole.unwrapped();
    List<Sql> alternatives = condition.split("or");
    if (alternatives.size() > 1) {
      return readsSession(condition)
          && alternatives.stream().filter(this::readsSession).allMatch(this::selectsByTenant);
    }
    List<Sql> parts = condition.split("and");
    return parts.size() > 1
        ? parts.stream().allMatch(this::selectsByTenant)
        : readsSession(condition);
  }

  private boolean readsSession(Sql condition) {
    return condition
        .sequences()
        .anyMatch(sql -> IntStream.range(0, sql.size()).anyMatch(i -> readsSession(sql, i)));
  }

  private boolean readsSession(Sql sql, int index) {
    Token token = sql.at(index);
    if (!sql.isCall(index)) {
      return token.kind() == Token.Kind.VARIABLE
          || token.is("current_user", "session_user", "current_role");
    }
    String name = token.name().toLowerCase(Locale.ROOT);
    return name.equals("current_setting")
        || functions.stream().anyMatch(token::isNamed)
        || (sql.inside(index + 1).isEmpty()
            && !name.contains("timestamp")
            && CLOCKS.stream().noneMatch(name::startsWith));
  }

  /** The settings of PostgreSQL that code reads. */
  public static Stream<String> settings(Sql code) {
    return code.sequences()
        .flatMap(
            sql ->
                IntStream.range(0, sql.size())
                    .filter(i -> sql.isCall(i) && sql.at(i).isNamed("current_setting"))
                    .mapToObj(i -> sql.inside(i + 1).split(",").get(0).withoutCasts().only()))
        .filter(argument -> argument.kind() == Token.Kind.LITERAL)
        .map(Token::name);
  }
}
