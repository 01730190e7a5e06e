package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sql.internal.catalog.Location;
import dev.latchkey.sql.internal.catalog.Relation;
import dev.latchkey.sql.internal.catalog.Trigger;
import dev.latchkey.sql.internal.syntax.Assignments;
import dev.latchkey.sql.internal.syntax.Expressions;
import dev.latchkey.sql.internal.syntax.PlainView;
import dev.latchkey.sql.internal.syntax.Scope;
import dev.latchkey.sql.internal.syntax.SessionCondition;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import dev.latchkey.sql.internal.syntax.Use;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tokenizer and its readers. Comments between tokens must not change what a reader finds. */
final class SqlTarget implements Target {

  private static final Scope MAIL =
      new Scope("mail", table -> table.isNamed("firm"), token -> token.isNamed("mail"), false);

  private static final Location COLUMN = new Location(Relation.table(null, null, "firm"), "mail");

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "expression", reading(SqlTarget::use),
        "order", reading(sql -> Expressions.in(MAIL).ofOrder(sql)),
        "statement",
            reading(
                sql ->
                    Assignments.to("mail", sql).stream()
                        .map(value -> Assignments.keeps(value, MAIL.isColumn()))
                        .toList()),
        "view",
            reading(
                sql ->
                    PlainView.of(sql.source(), "mail")
                        .map(it -> List.of(it.table(), it.condition() == null, it.functions()))),
        "policy",
            reading(
                sql ->
                    List.of(
                        new SessionCondition(List.of("own")).selectsByTenant(sql.source()),
                        SessionCondition.settings(sql).toList())),
        "trigger", reading(sql -> new Trigger("t", true, sql.source(), "").effectOn(COLUMN)));
  }

  private static Use use(Sql sql) {
    Use use = Expressions.in(MAIL).of(sql);
    if (!sql.names("mail") && !sql.names("firm")) {
      assertThat(use).isEqualTo(Use.NONE);
    }
    return use;
  }

  private static Parser reading(Function<Sql, Object> reader) {
    return content -> {
      Sql sql = Sql.read(new String(content, UTF_8)).orElse(null);
      if (sql == null) {
        return false;
      }
      assertThat(sql.all()).allMatch(token -> sql.source().startsWith(token.text(), token.start()));
      Object found = reader.apply(sql);
      if (!sql.source().contains("\\")) { // whose meaning depends on the quotes that follow
        assertThat(Sql.read(commented(sql.tokens())).map(reader)).contains(found);
      }
      return true;
    };
  }

  /** Space before a bracket makes it a quote. */
  private static String commented(List<Token> tokens) {
    return tokens.stream()
        .map(
            token ->
                token.isGroup() && token.text().startsWith("[")
                    ? token.text()
                    : " /* mail = 'lk: ( */"
                        + (token.isGroup() ? "(" + commented(token.inner()) + ")" : token.text()))
        .collect(Collectors.joining());
  }
}
