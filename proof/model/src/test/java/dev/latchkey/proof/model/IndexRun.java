package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.rotation.KeyAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Performs a sequence of {@link IndexMove}s, and checks the {@link Members} after each. */
final class IndexRun {

  private static final int ROUNDS_OF_A_HURRY = 3;

  private static final int MOST_DAYS_FOR_A_ROTATION = 5;

  private final Database database;
  private final IndexFleet fleet;
  private final Members members;
  private final List<String> history = new ArrayList<>();

  /** The active key when a run was paused; null without a pause. */
  private @Nullable Long pausedWith;

  IndexRun(Application application) {
    this.database = application.database();
    this.fleet = new IndexFleet(application);
    this.members = new Members(database);
  }

  void perform(String name, List<IndexMove> moves) {
    database.reset();
    try (fleet) {
      fleet.start(Member.class);
      fleet.all().forEach(members::insert);
      moves.forEach(this::take);
      assertStillRotates();
      database.dumpRows();
      assertStillRotates();
      assertMovesRestoredRows();
    } catch (AssertionError | RuntimeException ex) {
      throw new AssertionError(
          "%s fails after %s moves: %s%n%s"
              .formatted(name, history.size(), ex.getMessage(), String.join("\n", history)),
          ex);
    }
  }

  private void take(IndexMove move) {
    Instance instance = fleet.all().get(move.instance());
    history.add(
        "%s on %s, with the keys %s"
            .formatted(
                move.kind(),
                instance.name(),
                fleet.all().stream().map(IndexFleet::writtenKeys).toList()));
    switch (move.kind()) {
      case INSERT -> members.insert(instance);
      case CHANGE -> members.change(instance);
      case REFRESH -> instance.refresh();
      case WORK -> instance.settle();
      case HURRY -> hurry(instance);
      case HOLD_RUN -> {
        if (instance.wire().held() == null) {
          instance.wire().holdBefore(1);
        }
      }
      case RELEASE_RUN -> fleet.all().forEach(each -> each.wire().release());
      case ROTATE -> send(instance, KeyAction.ROTATE, null);
      case COMPROMISE -> send(instance, KeyAction.COMPROMISE, null);
      case COMPROMISE_SPARE ->
          instance
              .metadata(Column.INDEXES)
              .spare()
              .ifPresent(spare -> send(instance, KeyAction.COMPROMISE, spare.id()));
      case WAIT_AN_HOUR -> fleet.advance(Duration.ofHours(1));
      case WAIT_ELEVEN_HOURS -> fleet.advance(Duration.ofHours(11));
      case WAIT_A_DAY -> fleet.advance(Duration.ofDays(1));
      case WAIT_HALF_A_PERIOD -> fleet.advance(Duration.ofDays(45));
      case PAUSE -> pause(instance);
      case RESUME -> resume(instance);
    }
    if (pausedWith != null) {
      assertThat(activeKey()).as("the active key during a pause").isEqualTo(pausedWith);
    }
    members.check(fleet.all());
  }

  private void pause(Instance instance) {
    send(instance, KeyAction.REENCRYPT, null);
    boolean isPaused = instance.pause(Column.INDEXES);
    fleet.all().forEach(Instance::settle); // an instance may still act on the check before this run
    pausedWith = isPaused ? activeKey() : null;
  }

  private void resume(Instance instance) {
    if (pausedWith != null) {
      assertThat(instance.attention(Column.INDEXES))
          .contains("paused by operator")
          .doesNotContain("writes paused");
      pausedWith = null;
      send(instance, KeyAction.REENCRYPT, null);
    }
  }

  private void hurry(Instance instance) {
    for (int round = 0; round < ROUNDS_OF_A_HURRY; round++) {
      instance.refresh();
      members.check(fleet.all());
      instance.settle();
      members.check(fleet.all());
    }
  }

  private void send(Instance instance, KeyAction action, @Nullable Long key) {
    instance
        .send(action, Column.INDEXES, key, false)
        .ifPresent(refusal -> assertThat(refusal).contains("already marked as compromised"));
    fleet.limitLag(Duration.ZERO); // a compromise shortens the limit
  }

  /**
   * A keyset that never takes a step would pass all other checks. A compromise needs no request.
   */
  private void assertStillRotates() {
    take(IndexMove.Kind.RELEASE_RUN.onA());
    take(IndexMove.Kind.RESUME.onA());
    long before = activeKey();
    if (!fleet.newest().metadata(Column.INDEXES).active().compromised()) {
      take(IndexMove.Kind.ROTATE.onA());
    }
    for (int day = 0; day < MOST_DAYS_FOR_A_ROTATION && activeKey() == before; day++) {
      take(IndexMove.Kind.WAIT_A_DAY.onA());
      take(IndexMove.Kind.HURRY.onA());
      take(IndexMove.Kind.HURRY.onB());
    }
    assertThat(activeKey())
        .as("the active key, with %s", fleet.newest().status(Column.INDEXES).next())
        .isNotEqualTo(before);
  }

  /** The rows alone go back to a time before the last rotation, whose run is complete. */
  private void assertMovesRestoredRows() {
    take(IndexMove.Kind.WAIT_ELEVEN_HOURS.onA()); // the second pass waits for all instances
    take(IndexMove.Kind.HURRY.onA());
    take(IndexMove.Kind.HURRY.onB());
    assertThat(fleet.newest().status(Column.INDEXES).reencryption().complete()).isTrue();
    Map<Long, List<Long>> current = database.keysOfMembers();
    history.add("a restore of the rows alone");
    database.restoreRows();
    fleet
        .newest()
        .countAndWorkUntil(
            Column.INDEXES, () -> assertThat(database.keysOfMembers()).isEqualTo(current));
    members.check(fleet.all());
  }

  private long activeKey() {
    return fleet.newest().metadata(Column.INDEXES).active().id();
  }
}
