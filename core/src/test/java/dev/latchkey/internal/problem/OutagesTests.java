package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.Outage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OutagesTests {

  private static final String VAULT = "Vault at https://vault:8200";

  @ParameterizedTest
  @EnumSource(Outage.Kind.class)
  void reportsOneOutageOnceInThePlaceOfItsFirstProblem(Outage.Kind kind) {
    String outage = new Outage(VAULT, kind, "status 503: down. Start it.").text();
    Problem other = problem("tokens", "Keyset tokens: key 1 is compromised.");

    List<Problem> merged =
        Outages.merged(
            List.of(
                problem("orders", "Keyset orders: Cannot read secret/latchkey/orders: " + outage),
                other,
                problem("payments", outage)));

    assertThat(merged)
        .map(Problem::text)
        .containsExactly(
            outage + " Until then, these are not refreshed: orders, payments.", other.text());
  }

  @Test
  void keepsTheOutagesOfDifferentServersAndReasonsApart() {
    List<Problem> problems =
        List.of(
            problem("a", "Keyset a: " + Outage.unavailable(VAULT, "sealed.").text()),
            problem("b", "Keyset b: " + Outage.unavailable(VAULT, "rate limited.").text()),
            problem("c", "Keyset c: " + Outage.unavailable("The HSM", "sealed.").text()));

    assertThat(Outages.merged(problems)).isEqualTo(problems);
  }

  @Test
  void keepsAProblemThatSaysMoreThanTheOutage() {
    String outage = Outage.unavailable(VAULT, "sealed.").text();
    List<Problem> problems =
        List.of(
            problem("a", outage),
            problem("b", outage + "\nDO NOT RESTART."),
            problem("c", outage).withCommands(List.of("vault operator unseal")),
            ProblemKind.critical("signing-failed").problem("Cannot sign: " + outage));

    assertThat(Outages.merged(problems)).isEqualTo(problems);
  }

  private static Problem problem(String name, String text) {
    return ProblemKind.warning("refresh-failed").problem(text).about(Subject.keyset(name));
  }
}
