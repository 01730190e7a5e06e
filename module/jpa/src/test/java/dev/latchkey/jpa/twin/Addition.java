package dev.latchkey.jpa.twin;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What Latchkey may send on the application's connection. The reference lists each. */
enum Addition {
  READ_BACK(
      "`select <columns> from <table> where <id> in (…)`",
      "select \\w+(, \\w+)* from \\S+ where (\\w+ in \\(|\\(\\w+ = )\\?.*"),
  SCHEMA("`Connection.getSchema()`", "getSchema\\(\\)|select database\\(\\)"),
  SHAPE("`select <columns> from <table> where 1 = 0`", "select .* where 1 = 0"),
  SPELLING(
      "`select <id> from <table> where <id> = ?`",
      "select (\\w+) from \\S+ where \\1 = \\?( for update)?"),
  CAST("`select <cast>`", "select \\(?cast\\(\\?.*"),
  BINDING(
      "`select <bindTo> from <table> where <id> = ?`", "select t\\.serial from .* where .*\\?.*");

  final String inTheReference;
  private final String pattern;

  Addition(String inTheReference, String pattern) {
    this.inTheReference = inTheReference;
    this.pattern = pattern;
  }

  /**
   * The verb and the first table of each statement that is not an addition. The columns and
   * conditions of twins differ where they have blind indexes.
   */
  static List<String> outline(List<String> statements) {
    return statements.stream()
        .filter(statement -> Arrays.stream(values()).noneMatch(it -> statement.matches(it.pattern)))
        .map(
            statement ->
                statement.replaceFirst(
                    "(?s)^(update \\w+)\\b.*|^(\\w+ ).*?\\b(?:from|into) (\\w+).*", "$1$2$3"))
        .toList();
  }

  /**
   * What the encrypted twin has sent beyond the statements of the plain one.
   *
   * @throws AssertionError if it differs in any other way
   */
  static List<Addition> between(List<String> plain, List<String> encrypted) {
    List<Addition> additions = new ArrayList<>();
    List<String> rest = new ArrayList<>();
    for (String statement : encrypted) {
      boolean isNext = rest.size() < plain.size() && plain.get(rest.size()).equals(statement);
      Optional<Addition> addition =
          Arrays.stream(values()).filter(each -> statement.matches(each.pattern)).findFirst();
      if (isNext || addition.isEmpty()) {
        rest.add(statement);
      } else {
        additions.add(addition.get());
      }
    }
    if (!rest.equals(plain)) {
      throw new AssertionError("plain:     %s%nencrypted: %s".formatted(plain, encrypted));
    }
    return additions;
  }
}
