package dev.latchkey.proof.advice.twin;

import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.test.internal.database.SessionCounters;
import java.util.List;

/** The rows that a search reads and an update locks, as the server counts them. */
record Footprint(Comparison comparison) {

  /** A search looks up the value, and the index with each key and normalization. */
  private static final int LOOKUPS = 30;

  /**
   * Does what the server would soon do by itself, so that plans do not depend on timing. PostgreSQL
   * would also count the index entries of the updates that were rolled back.
   */
  void updateStatistics() {
    Blueprint blueprint = comparison.blueprint();
    for (Shop each : List.of(comparison.twin(), comparison.newest())) {
      each.database()
          .execute(
              blueprint.sql(
                  blueprint.engine().either("vacuum analyze {table}", "analyze table {table}")));
    }
  }

  void of(String who, Customer customer) {

    comparison.limitUnless(
        Caveat.WIDE_EXPRESSION,
        "reading to find " + who,
        LOOKUPS,
        shop -> read(shop, customer.email()));
    comparison.limitUnless(
        Caveat.WIDE_EXPRESSION,
        "locking to update " + who,
        0,
        shop -> locked(shop, customer.email()));
  }

  private static long read(Shop shop, String email) {
    return shop.rolledBack(
        session -> {
          long before = session.doReturningWork(SessionCounters::rowsRead);
          shop.findByEmail(session, email);
          return session.doReturningWork(SessionCounters::rowsRead) - before;
        });
  }

  private static long locked(Shop shop, String email) {
    String count =
        shop.blueprint().sql("select count(city) from (select city from {table} %s) free");
    return shop.rolledBack(
        session -> {
          shop.updateByEmail(session, email);
          return shop.database().number(count.formatted(""))
              - shop.database().number(count.formatted("for update skip locked"));
        });
  }
}
