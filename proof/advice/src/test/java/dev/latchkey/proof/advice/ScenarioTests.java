package dev.latchkey.proof.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.advice.schema.Engine;
import dev.latchkey.proof.advice.schema.KeyForm;
import dev.latchkey.proof.advice.schema.Trait;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The seeds of the long test reach what the generator can produce. */
class ScenarioTests {

  private final List<Scenario> all =
      FollowingAdviceIntegrationTests.many().map(Scenario::named).toList();

  @ParameterizedTest
  @EnumSource
  void reachesEachKeyTraitAndCourseOn(Engine engine) {
    List<Scenario> some = all.stream().filter(each -> each.engine() == engine).toList();

    assertThat(some).map(each -> each.blueprint().key()).containsAll(KeyForm.of(engine));
    assertThat(some).flatMap(each -> each.blueprint().traits()).contains(Trait.values());
    assertThat(some).map(Scenario::course).contains(Course.values());
  }

  @ParameterizedTest
  @EnumSource
  void reachesEachCourseWith(MigrationTool tool) {
    assertThat(all)
        .filteredOn(each -> each.tool() == tool)
        .map(Scenario::course)
        .contains(Course.values());
  }
}
