package dev.latchkey.sql.internal.syntax;

import java.util.List;
import java.util.stream.Stream;

/** Conditions that all must hold, with the values of their parameters. */
public record Filter(List<String> conditions, List<?> parameters) {

  public static final Filter ALL = new Filter(List.of(), List.of());

  public static Filter of(String condition) {
    return of(condition, List.of());
  }

  public static Filter of(String condition, List<?> parameters) {
    return new Filter(List.of(condition), parameters);
  }

  public Filter and(Filter other) {
    return new Filter(
        Stream.concat(conditions.stream(), other.conditions.stream()).toList(),
        Stream.concat(parameters.stream(), other.parameters.stream()).toList());
  }

  /** Returns the conditions in a form that can be appended to another condition. */
  public String appended() {
    return conditions.isEmpty() ? "" : " and " + String.join(" and ", conditions);
  }
}
