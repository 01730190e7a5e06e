package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.StoreUnavailableException;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutagesTests {

  private static final String VAULT = "Vault at https://vault:8200";
  private static final Outage SEALED = Outage.unavailable(VAULT, "sealed");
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
                + ". Start it. What is in memory stays in use, but these are not refreshed: orders, payments.",
            other.text());
  }

  @Test
  void keepsTheOutagesOfDifferentServersAndReasonsApart() {
    List<Problem> problems =
        List.of(
            problem("a", SEALED),
            problem("b", Outage.unavailable(VAULT, "rate limited")),
            problem("c", Outage.unavailable("The HSM", "sealed")));

    assertThat(Outages.merged(problems)).isEqualTo(problems);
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

    assertThat(Outages.merged(problems)).isEqualTo(problems);
  }

  private static Problem problem(String name, Outage outage) {
    return FAILED
        .failureOfStore(outage.failureOf("Cannot read " + name, "Start it."))
        .about(Subject.keyset(name));
  }
}
