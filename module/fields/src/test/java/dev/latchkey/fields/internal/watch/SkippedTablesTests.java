package dev.latchkey.fields.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tables that startup could not reach. */
class SkippedTablesTests {

  @Test
  void listsATableUntilItCanBeJudged() {
    DriverManagerDataSource database = new DriverManagerDataSource("jdbc:absent:canary");
    try (TableProblems tables = new TableProblems(new TableAdvice(List.of()), problems -> {})) {
      tables.add(new GuardedTable("customer", List.of()), database);

      tables.judgeSkippedTables(List.of());
      assertThat(tables.problems())
          .singleElement()
          .extracting(Problem::text)
          .asString()
          .contains("Table customer is not checked")
          .doesNotContain("canary");

      database.setUrl("jdbc:h2:mem:");
      tables.judgeSkippedTables(List.of());
      assertThat(tables.problems()).isEmpty();
    }
  }
}
