package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.key.rotation.KeyAction;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.hibernate.Session;
import org.hibernate.exception.ConstraintViolationException;

/**
 * A unique index without a next column accepts duplicates after a forced rotation. Whenever it
 * does, the status of each instance with the current keys must say so, whatever happens to the run.
 */
final class ForcedRotations {

  enum Move {
    INSERT,
    FORCE_ROTATION,
    REFRESH,
    REENCRYPT,
    WORK,
    FILL_DISK,
    FREE_DISK,
    PAUSE,
    WAIT
  }

  private static final int LENGTH = 40;

  private final Database database;
  private final IndexFleet fleet;
  private final List<String> emails = new ArrayList<>();
  private final List<String> history = new ArrayList<>();
  private int duplicates;

  ForcedRotations(Application application) {
    this.database = application.database();
    this.fleet = new IndexFleet(application);
  }

  /** A run meets a full disk and a pause, then anything happens, and a last run ends the danger. */
  void perform(long seed) {
    Random random = new Random(seed);
    database.reset();
    try (fleet) {
      fleet.start(Guest.class);
      onA(
          Move.INSERT,
          Move.FILL_DISK,
          Move.FORCE_ROTATION,
          Move.REENCRYPT,
          Move.WORK,
          Move.WAIT,
          Move.PAUSE);
      for (int i = 0; i < LENGTH; i++) {
        take(
            Move.values()[random.nextInt(Move.values().length)],
            fleet.all().get(random.nextInt(2)));
      }
      onA(Move.FREE_DISK, Move.WAIT, Move.REENCRYPT, Move.WORK, Move.WAIT, Move.WAIT);
      assertThat(duplicates).as("states that accepted a duplicate").isPositive();
      for (Instance each : fleet.all()) {
        assertThat(acceptsDuplicate(each)).isFalse();
        await()
            .untilAsserted(
                () -> assertThat(each.attention(Column.INDEXES)).doesNotContain("duplicates"));
      }
    } catch (AssertionError | RuntimeException ex) {
      throw new AssertionError(
          "Seed %s fails after %s moves: %s%n%s"
              .formatted(seed, history.size(), ex.getMessage(), String.join("\n", history)),
          ex);
    }
  }

  private void onA(Move... moves) {
    List.of(moves).forEach(each -> take(each, fleet.all().get(0)));
  }

  private void take(Move move, Instance instance) {
    history.add(move + " on " + instance.name());
    switch (move) {
      case INSERT -> insert(instance);
      case FORCE_ROTATION -> send(instance, KeyAction.ROTATE);
      case REFRESH -> instance.refresh();
      case REENCRYPT -> send(instance, KeyAction.REENCRYPT);
      case WORK -> instance.settle();
      case FILL_DISK, FREE_DISK ->
          fleet.all().forEach(each -> each.wire().fillDisk(move == Move.FILL_DISK));
      case PAUSE -> instance.pause(Column.INDEXES);
      case WAIT -> {
        fleet.all().forEach(Instance::refresh);
        fleet.all().forEach(Instance::settle);
        fleet.advance(Duration.ofHours(13));
        fleet.all().forEach(Instance::refresh);
        fleet.all().forEach(Instance::settle);
      }
    }
    fleet.all().stream().filter(this::isCurrent).forEach(this::check);
  }

  /** Only a count shows what an instance has written with a replaced key. */
  private void insert(Instance instance) {
    String email = "guest%s@example.com".formatted(emails.size());
    emails.add(email);
    instance.sessions().inTransaction(session -> session.persist(new Guest(emails.size(), email)));
    if (!isCurrent(instance)) {
      send(fleet.newest(), KeyAction.COUNT);
    }
  }

  private static void send(Instance instance, KeyAction action) {
    assertThat(instance.send(action, Column.INDEXES, null, action == KeyAction.ROTATE)).isEmpty();
  }

  private boolean isCurrent(Instance instance) {
    return IndexFleet.writtenKeys(instance).equals(IndexFleet.writtenKeys(fleet.newest()));
  }

  /** An instance counts in the background once it has new keys. */
  private void check(Instance instance) {
    if (acceptsDuplicate(instance)) {
      duplicates++;
      await(instance.name() + " accepts a duplicate, and its status does not say so")
          .pollDelay(Duration.ZERO)
          .until(
              () ->
                  instance
                          .attention(Column.INDEXES)
                          .lines()
                          .anyMatch(
                              it ->
                                  it.contains("duplicates")
                                      && it.matches(".*(Keep|Pause) writes.*"))
                      || !acceptsDuplicate(instance));
    }
  }

  private boolean acceptsDuplicate(Instance instance) {
    return emails.stream().anyMatch(email -> accepts(instance, email));
  }

  /** Asks the constraint alone. A save also searches, but misses a concurrent save. */
  private static boolean accepts(Instance instance, String email) {
    byte[] index = instance.context().getBean(BlindIndexes.class).of(Column.INDEXES).toStore(email);
    try (Session session = instance.sessions().openSession()) {
      session.beginTransaction();
      try {
        session.doWork(
            connection -> {
              try (PreparedStatement insert =
                  connection.prepareStatement(
                      "insert into guest (id, email_index) values (0, ?)")) {
                insert.setBytes(1, index);
                insert.executeUpdate();
              }
            });
        return true;
      } catch (ConstraintViolationException ex) {
        return false;
      } finally {
        session.getTransaction().rollback();
      }
    }
  }
}
