package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every value that was acknowledged reads back and is found, whatever happens to two instances, to
 * their keys and to the table of the keysets. {@link Excuses} has the exceptions.
 *
 * <p>{@code -Dmodel.seed=17} replays a seed, and {@code -Dmodel.log=INFO} adds Latchkey's log.
 * {@code -Dmodel.seeds=50} adds the seeds from 1 to 50.
 */
class DataSafetyIntegrationTests {

  /**
   * Together, they reach every operation and outcome, and catch the faults of {@code
   * .ci/model-faults}. If {@link Sequence} changes, choose others by what a longer run prints. Seed
   * 1 has refusals for rows of values. Those for rows of indexes depend on when the automatic run
   * for missed rows begins.
   */
  private static final List<Long> GATE = List.of(1L, 2L, 43L);

  @TempDir static Path directory;

  private static Database database;

  private final Set<Enum<?>> reached = new HashSet<>();

  @BeforeAll
  static void createDatabase() throws IOException {
    database = Database.create();
  }

  @AfterAll
  static void closeDatabase() {
    database.close();
  }

  @TestFactory
  Stream<DynamicTest> losesNothingThatWasAcknowledged() {
    Long replayed = Long.getLong("model.seed");
    if (replayed != null) {
      return Stream.of(test(replayed));
    }
    return Stream.of(
            GATE.stream().map(this::test),
            Stream.of(dynamicTest("the seeds reach everything", this::assertReachedEverything)),
            LongStream.rangeClosed(1, Long.getLong("model.seeds", 0))
                .filter(seed -> !GATE.contains(seed))
                .mapToObj(this::test))
        .flatMap(tests -> tests);
  }

  private DynamicTest test(long seed) {
    return dynamicTest(
        "seed " + seed,
        () -> {
          Set<Enum<?>> outcomes = new Run(seed, database, directory.resolve("key")).toEnd();
          System.out.printf("Seed %s reached %s%n", seed, outcomes);
          reached.addAll(outcomes);
        });
  }

  private void assertReachedEverything() {
    assertThat(reached).contains(Operation.values()).contains(Outcome.values());
  }
}
