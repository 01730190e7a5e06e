package dev.latchkey.proof.advice;

import dev.latchkey.proof.advice.schema.Engine;
import dev.latchkey.proof.advice.schema.KeyForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * After each step of Latchkey's advice, a table accepts, rejects, finds and locks what its plain
 * twin does. Where that is impossible, the report says so before anything is altered.
 *
 * <p>{@code -Dadvice.scenarios=NAME,NAME} replays scenarios, and {@code -Dadvice.seeds=100} sets
 * the number of seeds of the long test. {@code target/advice} has a transcript of each scenario.
 */
class FollowingAdviceIntegrationTests {

  private static final List<String> FEW =
      List.of(
          "postgresql-16-flyway-guide_and_back-2000",
          "postgresql-1-flyway-with_a_late_next_column-200",
          "mysql-36-liquibase-guide_and_back-2000",
          "postgresql-33-liquibase-without_the_second_migration-200",
          "postgresql-2-flyway-with_a_pause-200",
          "mysql-1-liquibase-with_a_duplicate_in_the_pause-200");

  @TempDir private Path directory;

  static List<String> few() {
    String replayed = System.getProperty("advice.scenarios");
    return replayed == null ? FEW : List.of(replayed.split(",", -1));
  }

  static Stream<String> many() {
    return Stream.of(Engine.values())
        .flatMap(
            engine ->
                IntStream.range(
                        0, Integer.getInteger("advice.seeds", KeyForm.of(engine).size() + 1))
                    .boxed()
                    .flatMap(seed -> Scenario.of(engine, seed)))
        .map(Scenario::name);
  }

  @ParameterizedTest
  @MethodSource("few")
  void behavesLikeItsTwin(String scenario) throws IOException {
    Scenario.named(scenario).verify(directory);
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = "mysql-2-flyway-with_late_case_folding-200")
  void behavesLikeItsTwinOnADetour(String scenario) throws IOException {
    behavesLikeItsTwin(scenario);
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("many")
  void behavesLikeItsTwinWithEveryFormOfKey(String scenario) throws IOException {
    Scenario.named(scenario).verify(directory);
  }
}
