package dev.latchkey.fields.internal.write;

import static java.util.stream.Collectors.joining;

import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** A piece of SQL with its parameters. */
public record Term(String sql, List<Parameter> parameters) {

  /** Sets one parameter of a statement. */
  @FunctionalInterface
  public interface Parameter {
    void bind(PreparedStatement query, int position) throws SQLException;
  }

  public static Term of(String sql, Parameter... parameters) {
    return new Term(sql, List.of(parameters));
  }

  static Term of(Filter filter) {
    return new Term(
        String.join(" and ", filter.conditions()),
        filter.parameters().stream()
            .<Parameter>map(each -> (query, position) -> query.setObject(position, each))
            .toList());
  }

  /** Puts terms into a template, one for each {@code %s}. */
  static Term format(String template, Term... terms) {
    return new Term(
        template.formatted(Stream.of(terms).map(Term::sql).toArray()),
        Stream.of(terms).flatMap(each -> each.parameters.stream()).toList());
  }

  static Term join(String separator, List<Term> terms) {
    return new Term(
        terms.stream().map(Term::sql).collect(joining(separator)),
        terms.stream().flatMap(each -> each.parameters.stream()).toList());
  }

  void bind(PreparedStatement query) throws SQLException {
    for (int i = 0; i < parameters.size(); i++) {
      parameters.get(i).bind(query, i + 1);
    }
  }
}
