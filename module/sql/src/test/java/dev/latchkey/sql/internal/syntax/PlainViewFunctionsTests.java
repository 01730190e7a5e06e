package dev.latchkey.sql.internal.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PlainViewFunctionsTests {

  @Test
  void listsAFilteredAggregateWhenItHasNoWindow() {
    assertThat(functions("count(*) filter (where id > 0)")).containsExactly("count");
  }

  @Test
  void leavesOutAFilteredAggregateWhenItHasAWindow() {
    assertThat(functions("count(*) filter (where id > 0) over ()")).isEmpty();
  }

  private static List<String> functions(String item) {
    return PlainView.of("select name, " + item + " as total from person", "name")
        .orElseThrow()
        .functions();
  }
}
