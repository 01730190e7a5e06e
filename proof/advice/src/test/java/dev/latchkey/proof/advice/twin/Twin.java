package dev.latchkey.proof.advice.twin;

import static java.util.stream.Collectors.joining;

import dev.latchkey.proof.advice.schema.Attribute;
import dev.latchkey.proof.advice.schema.Blueprint;
import java.util.ArrayList;
import java.util.List;

/** The same application on a schema that is never altered. It receives every write, too. */
public final class Twin {

  /** The IDs of the generated rows are below this one. */
  private static final long FIRST_NEW_ID = 100_000;

  private final Shop plain;
  private final Customer untouched = Customer.numbered(1);
  private Customer newest = Customer.numbered(3);
  private long nextId = FIRST_NEW_ID;

  public Twin(Shop plain) {
    this.plain = plain;
  }

  /** Lets each version write, and compares what all of them then accept, reject and find. */
  public List<Difference> compareRequests(List<Shop> running) {
    Comparison comparison = new Comparison(plain, running, new ArrayList<>());
    Customer first = Customer.numbered(nextId++);
    Customer changed = first.with("email", "Renee%s@example.org".formatted(first.id()));
    Customer longest = Customer.numbered(nextId++).filled(plain.blueprint().attributes());
    Customer earlier = newest;
    newest = Customer.numbered(nextId++);
    for (Customer each : List.of(first, longest, newest)) {
      comparison.commit(
          each.equals(longest) ? "saving the longest values" : "saving",
          comparison.newest(),
          (shop, session) -> shop.register(session, each));
    }
    // a version without Latchkey leaves a stale index
    comparison.commit(
        "changing an address",
        comparison.oldest(),
        (shop, session) -> shop.change(session, first, "email", changed.email()));

    Requests requests = new Requests(comparison);
    requests.around("an original customer", untouched);
    requests.around("a customer of the step before", earlier);
    if (running.size() > 1) {
      requests.around("a customer of the newer version", newest);
      requests.around("a customer that the older version changed", changed);
    }
    requests.load("the longest values", longest);
    requests.formerAddress(first.email());
    if (running.size() > 1) { // in a removal, it is the newer version that leaves a stale index
      Customer moving = Customer.numbered(nextId++);
      comparison.commit(
          "saving", comparison.oldest(), (shop, session) -> shop.register(session, moving));
      comparison.commit(
          "changing an address",
          comparison.newest(),
          (shop, session) -> shop.change(session, moving, "email", "X" + moving.email()));
      requests.formerAddress(moving.email());
    }
    requests.limits();
    Races races = new Races(comparison);
    races.purchaseAndSave(nextId++, newest);
    races.registerTwice(Customer.numbered(nextId++));
    return comparison.differences();
  }

  /** Compares what is found while writes are paused. */
  public List<Difference> compareReads(Shop running) {
    Comparison comparison = new Comparison(plain, List.of(running), new ArrayList<>());
    for (long id = 1; id <= 10; id++) {
      Customer each = Customer.numbered(id);
      new Requests(comparison).load("customer " + id, each);
      comparison.attempt(
          "finding customer " + id, (shop, session) -> shop.findByEmail(session, each.email()));
    }
    return comparison.differences();
  }

  /**
   * Compares the catalogs.
   *
   * @param needsDefaults whether the version that relies on the defaults has yet to be replaced
   */
  public List<Difference> compareCatalog(Shop running, boolean needsDefaults) {
    Comparison comparison = new Comparison(plain, List.of(running), new ArrayList<>());
    new Catalog(comparison).compare(needsDefaults);
    return comparison.differences();
  }

  /** Compares the rows that are read and locked. A server may well scan a small table. */
  public List<Difference> compareFootprint(List<Shop> running) {
    Comparison comparison = new Comparison(plain, running, new ArrayList<>());
    Footprint footprint = new Footprint(comparison);
    footprint.updateStatistics();
    footprint.of("an original customer", untouched);
    return comparison.differences();
  }

  /** Compares what the tables store, which is equal only without encryption. */
  public List<Difference> compareRows(Shop running) {
    Comparison comparison = new Comparison(plain, List.of(running), new ArrayList<>());
    Blueprint blueprint = plain.blueprint();
    String columns = blueprint.attributes().stream().map(Attribute::column).collect(joining(", "));
    for (String table : blueprint.tables()) {
      String query = "select concat_ws('|', id, city, %s) from %s".formatted(columns, table);
      comparison.attempt(
          "the rows of " + table,
          (shop, session) ->
              session.createNativeQuery(query, String.class).getResultList().stream()
                  .sorted()
                  .toList());
    }
    return comparison.differences();
  }
}
