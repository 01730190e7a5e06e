package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutagesTests {

  private static final String VAULT = "Vault at https://vault:8200";
  private static final Outage SEALED = Outage.unavailable(VAULT, "sealed");
  private static final String RESTARTS =
      "New instances may not start during the outage, so restarts should wait.";
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final ProblemKind FAILED = ProblemKind.warning("refresh-failed");

  @Test
  void reportsOneOutageOnceInThePlaceOfItsFirstProblem() {
    Problem other = FAILED.of("key 1 is compromised").act("Replace it.");

    List<Problem> merged =
        Outages.merged(
            List.of(
                FAILED.failureOfStore("Cannot log in: " + SEALED.text()),
                problem("orders", SEALED),
                other,
                FAILED
                    .failure(new StoreUnavailableException(SEALED.text(), "Start it."))
                    .about(Subject.secret("payments"))));

    assertThat(merged)
        .map(Problem::text)
        .containsExactly(
            SEALED.text()
                + ". Start it. "
                + RESTARTS
                + " What is in memory stays in use, but these are not refreshed: orders, payments.",
            other.text());
  }

  @Test
  void keepsTheOutagesOfDifferentServersAndReasonsApart() {
    List<Problem> problems =
        List.of(
            problem("a", SEALED),
            problem("b", Outage.unavailable(VAULT, "rate limited")),
            problem("c", Outage.unavailable("The HSM", "sealed")));

    assertThat(Outages.merged(problems))
        .isEqualTo(problems.stream().map(OutagesTests::alone).toList());
  }

  @Test
  void keepsAProblemThatSaysMoreThanTheOutageOrOnlyQuotesIt() {
    List<Problem> problems =
        List.of(
            problem("a", SEALED),
            FAILED.failureOfStore(SEALED.failureOf("Cannot read b", "DO NOT RESTART.")),
            ProblemKind.warning("rows-failed").of("ID %s", SEALED.text()).act("Repair it."),
            ProblemKind.critical("signing-failed")
                .failure(SEALED.failureOf("Cannot sign", "Start it.")));

    assertThat(Outages.merged(problems))
        .containsExactly(alone(problems.get(0)), problems.get(1), problems.get(2), problems.get(3));
  }

  @Test
  void namesTheEarliestEndOfWhatThisOutageKeepsFromBeingRenewed() {
    List<Problem> merged =
        Outages.merged(
            List.of(
                problem("orders", SEALED),
                problem("web", SEALED)
                    .ending(new Expiry("Certificate web", NOON.plusSeconds(600), false)),
                problem("db", SEALED).ending(new Expiry("The lease of db", NOON, false)),
                problem("other", Outage.unavailable("Another Vault", "sealed"))
                    .ending(new Expiry("The lease of other", NOON.minusSeconds(600), true))));

    assertThat(merged)
        .noneMatch(Problem::forbidsRestart)
        .map(it -> it.remedy().toString())
        .containsExactly(
            "Start it. The lease of db expires at 1 Jan 2026 12:00 UTC, unless the outage ends before then. "
                + RESTARTS
                + " Meanwhile, these are not refreshed: orders, web, db.",
            "Start it. The lease of other expired at 1 Jan 2026 11:50 UTC. " + RESTARTS);
  }

  private static Problem alone(Problem problem) {
    return problem.with(problem.remedy().withText(it -> it.then(Text.valueOf(RESTARTS))));
  }

  private static Problem problem(String name, Outage outage) {
    return FAILED
        .failureOfStore(outage.failureOf("Cannot read " + name, "Start it."))
        .about(Subject.keyset(name));
  }
}
