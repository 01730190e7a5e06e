package dev.latchkey.soak;

import dev.latchkey.soak.shop.Customer;
import dev.latchkey.soak.shop.Request.Command;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Uses rows on any instance, and knows what each must contain. A row has one user at a time. */
final class Rows {

  private final Judge judge;
  private final AtomicInteger ids = new AtomicInteger();
  private final Deque<Row> acknowledged = new ConcurrentLinkedDeque<>();
  private final Queue<Row> unacknowledged = new ConcurrentLinkedQueue<>();

  /** A write without an answer may have been committed, so any revision of a range is right. */
  private record Row(int id, int acknowledged, int attempted) {

    boolean mayContain(String values) {
      return IntStream.rangeClosed(acknowledged, attempted)
          .mapToObj(revision -> revision == 0 ? "" : Customer.of(id, revision).values())
          .anyMatch(values::equals);
    }
  }

  Rows(Judge judge) {
    this.judge = judge;
  }

  /** Performs one random operation, on the row that was used last or on the one that waits most. */
  void use(Instance instance, Jvm jvm) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int choice = random.nextInt(100);
    Row row =
        choice < 6 ? null : random.nextBoolean() ? acknowledged.pollLast() : acknowledged.poll();
    if (row == null) {
      insert(instance, jvm);
    } else if (choice < 35) {
      acknowledged.add(update(instance, jvm, row));
    } else {
      check(Outcome.of(instance, jvm, choice < 70 ? Command.READ : Command.SEARCH, row.id()), row);
      acknowledged.add(row);
    }
  }

  private void insert(Instance instance, Jvm jvm) {
    int id = ids.incrementAndGet();
    if (judge.accept(Outcome.of(instance, jvm, Command.INSERT, id, 1))) {
      acknowledged.add(new Row(id, 1, 1));
    } else {
      unacknowledged.add(new Row(id, 0, 1));
    }
  }

  private Row update(Instance instance, Jvm jvm, Row row) {
    int revision = row.attempted() + 1;
    boolean done = check(Outcome.of(instance, jvm, Command.UPDATE, row.id(), revision), row);
    return new Row(row.id(), done ? revision : row.acknowledged(), revision);
  }

  /** A search with keys that are missing finds nothing, which is its way to fail. */
  private boolean check(Outcome outcome, Row row) {
    boolean missed =
        outcome.command() == Command.SEARCH && outcome.text().isEmpty() && !row.mayContain("");
    boolean done = judge.accept(missed ? outcome.failing("did not find " + row) : outcome);
    if (done && !row.mayContain(outcome.text())) {
      judge.wrong(outcome, row.toString());
    }
    return done;
  }

  /** Finds and decrypts every row, once the load has ended. Returns how many were acknowledged. */
  int readAll(Instance instance) {
    for (Queue<Row> rows : List.of(acknowledged, unacknowledged)) {
      rows.forEach(
          row -> check(Outcome.of(instance, instance.jvm(), Command.SEARCH, row.id()), row));
    }
    return acknowledged.size();
  }
}
