package dev.latchkey.proof.model;

import dev.latchkey.proof.model.IndexMove.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * While the key of a unique index rotates, no instance stores a duplicate or misses a row, however
 * the steps, the runs and the writes of a lagging instance interleave. The properties for seeds are
 * those of {@link DataSafetyIntegrationTests}.
 */
class UniqueIndexIntegrationTests {

  @TempDir static Path directory;

  private static Database database;

  @BeforeAll
  static void createDatabase() throws IOException {
    database = Database.create();
  }

  @AfterAll
  static void closeDatabase() {
    database.close();
  }

  /** Each of the two steps is due as early as possible, while B has missed the step before it. */
  @Test
  void storesNoDuplicateWhenAnInstanceLagsAndWritesAfterEachRun() {
    List<IndexMove> moves = new ArrayList<>(List.of(Kind.HURRY.onA(), Kind.WAIT_A_DAY.onA()));
    for (int step = 0; step < 4; step++) {
      moves.addAll(
          List.of(
              Kind.ROTATE.onA(),
              Kind.HURRY.onA(),
              Kind.ROTATE.onA(),
              Kind.HURRY.onA(),
              Kind.WAIT_ELEVEN_HOURS.onA(),
              Kind.HURRY.onA(),
              Kind.INSERT.onB(),
              Kind.WAIT_A_DAY.onA()));
    }
    moves.addAll(List.of(Kind.HURRY.onA(), Kind.COMPROMISE.onA()));
    for (int hour = 0; hour < 7; hour++) {
      moves.addAll(List.of(Kind.HURRY.onA(), Kind.CHANGE.onB(), Kind.WAIT_AN_HOUR.onA()));
    }
    newRun().perform("The fixed sequence", moves);
  }

  @Test
  void takesNoStepAndStoresNoDuplicateWhileARunIsPaused() {
    List<IndexMove> moves = new ArrayList<>(List.of(Kind.HURRY.onA(), Kind.WAIT_A_DAY.onA()));
    for (Kind request : List.of(Kind.ROTATE, Kind.COMPROMISE)) {
      moves.addAll(
          List.of(
              request.onA(),
              Kind.HOLD_RUN.onA(),
              Kind.HURRY.onA(),
              Kind.PAUSE.onB(),
              Kind.RELEASE_RUN.onA(),
              Kind.WAIT_HALF_A_PERIOD.onA(),
              Kind.INSERT.onB(),
              Kind.HURRY.onA(),
              Kind.HURRY.onB(),
              Kind.RESUME.onA(),
              Kind.HURRY.onA()));
    }
    newRun().perform("The sequence with pauses", moves);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void saysSoWheneverADuplicateCouldBeSaved(long seed) {
    new ForcedRotations(new Application(database, directory.resolve("key"), false)).perform(seed);
  }

  static LongStream seeds() {
    Long replayed = Long.getLong("model.seed");
    return replayed == null
        ? LongStream.rangeClosed(0, Long.getLong("model.seeds", 0))
        : LongStream.of(replayed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void storesNoDuplicateInARandomSequence(long seed) {
    newRun().perform("Seed " + seed, IndexMove.random(seed));
  }

  private static IndexRun newRun() {
    return new IndexRun(new Application(database, directory.resolve("key"), false));
  }
}
