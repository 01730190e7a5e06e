package dev.latchkey.proof.advice.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.twin.Shop.Request;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Asks the plain twin and the running versions the same, and collects the differences. */
record Comparison(Shop twin, List<Shop> running, List<Difference> differences) {

  /** Each version must give the request the outcome that the twin gives it. */
  void attempt(String subject, Request request) {
    attemptUnless(null, subject, request);
  }

  /** The same, unless the report has a caveat. */
  void attemptUnless(@Nullable Caveat caveat, String subject, Request request) {
    String plain = twin.attempt(request);
    running.forEach(
        each -> expect(subject + " in " + each.version(), plain, each.attempt(request), caveat));
  }

  /** Commits a request that the twin accepts, in one version. */
  void commit(String subject, Shop shop, Request request) {
    assertThat(twin.commit(request)).as("%s in the twin", subject).isEqualTo(Shop.DONE);
    expect(subject + " in " + shop.version(), Shop.DONE, shop.commit(request), null);
  }

  /** No version may need more rows than the twin, except for a margin. */
  void limitUnless(Caveat caveat, String subject, int margin, ToLongFunction<Shop> rows) {
    long plain = rows.applyAsLong(twin);
    for (Shop each : running) {
      long actual = rows.applyAsLong(each);
      if (actual > plain + margin) {
        differences.add(
            new Difference(
                subject + " in " + each.version(), plain + " rows", actual + " rows", caveat));
      }
    }
  }

  void expect(String subject, String plain, String actual, @Nullable Caveat caveat) {
    if (!plain.equals(actual)) {
      differences.add(new Difference(subject, plain, actual, caveat));
    }
  }

  Blueprint blueprint() {
    return twin.blueprint();
  }

  Shop oldest() {
    return running.get(0);
  }

  Shop newest() {
    return running.get(running.size() - 1);
  }
}
