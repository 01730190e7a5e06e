package dev.latchkey.reencryption.internal.sql;

import java.util.List;
import java.util.stream.Stream;

/** Conditions that all must hold, with the values of their parameters. */
record Filter(List<String> conditions, List<?> parameters) {

  static final Filter ALL = new Filter(List.of(), List.of());

  static Filter of(String condition) {
    return of(condition, List.of());
  }

  static Filter of(String condition, List<?> parameters) {
    return new Filter(List.of(condition), parameters);
  }

  Filter and(Filter other) {
    return new Filter(
        Stream.concat(conditions.stream(), other.conditions.stream()).toList(),
        Stream.concat(parameters.stream(), other.parameters.stream()).toList());
  }

  /** The conditions, to append to another one. */
  String appended() {
    return conditions.isEmpty() ? "" : " and " + String.join(" and ", conditions);
  }
}
