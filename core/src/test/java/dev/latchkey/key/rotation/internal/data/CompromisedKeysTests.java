package dev.latchkey.key.rotation.internal.data;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.COMPROMISED;
import static dev.latchkey.key.KeyState.DESTROYED;
import static dev.latchkey.key.KeyState.PENDING;
import static dev.latchkey.key.rotation.internal.data.TestData.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.internal.data.RunState.Claim;
import dev.latchkey.key.rotation.internal.data.RunState.Phase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The next step for a compromised key that still decrypts. */
class CompromisedKeysTests {

  private final TestData orders = new TestData(PrimitiveFamily.AEAD);
  private final KeysetData data = orders.data;
  private final TestData.Column emails = orders.column("emails");

  @Test
  void asksForNothingWhenNoCompromisedKeyWasReplaced() {
    assertThat(CompromisedKeys.problems(orders.held, data)).isEmpty();
    orders.hold(0, key(1, COMPROMISED, ACTIVE), key(2, ACTIVE, COMPROMISED));
    assertThat(CompromisedKeys.problems(orders.held, data)).isEmpty();
    orders.hold(0, key(1, COMPROMISED, DESTROYED), key(2, ACTIVE));
    assertThat(CompromisedKeys.problems(orders.held, data)).isEmpty();
  }

  @Test
  void asksOnlyForTheDestructionWhenACompleteCountFindsNoData() {
    compromise();
    assertThat(problem()).contains("compromised key 1 can still", "Re-encrypt the data, if");

    data.count();

    assertThat(problem()).contains("Schedule the destruction", "schedule-destroy");
  }

  @Test
  void distrustsACountWhenItIsOlderThanTheReplacement() {
    compromise();
    orders.clock.advance(Duration.ofSeconds(-1));
    data.count();

    assertThat(problem()).contains("Re-encrypt the data, if");
  }

  @Test
  void asksForOwnCodeWhenNoJobMovesTheRows() {
    compromise();
    emails.rows.put(1L, 4L);
    data.count();

    assertThat(problem())
        .contains(
            "data still uses the compromised key 1",
            "Re-encrypt 4 emails with your own code",
            "schedule-destroy");
  }

  @Test
  void asksForOwnCodeWhenTheRowsAreOnlyCounted() {
    compromise();
    data.reencryptWith(orders.job);
    data.add(ReferenceSource.of((keyset, id) -> 4));
    data.countAll();

    assertThat(problem()).contains("Re-encrypt 4 references with your own code");
  }

  @Test
  void asksForARunOnlyWhenNoneProceeds() {
    compromise();
    data.reencryptWith(orders.job);
    assertThat(problem()).contains("may still use", "Move the data to the active key");
    assertThat(data.runs().isAutomatic()).isFalse();

    orders.job.automatic = true;

    assertThat(problem()).contains("Latchkey re-encrypts the data now");
    assertThat(data.runs().isAutomatic()).isTrue();
  }

  @Test
  void asksToResumeTheRunWhenItHasLostItsWorker() {
    compromise();
    data.reencryptWith(orders.job);
    orders.job.state = new RunState(Phase.OPEN, Claim.EXPIRED, false, List.of(), null, null);

    assertThat(problem())
        .contains("No instance is working", "\"reencrypt\"")
        .doesNotContain("Wait");
  }

  @Test
  void takesTheDataForMovedOnlyWhenARunIsCompleteWithoutFailures() {
    compromise();
    data.reencryptWith(orders.job);
    orders.job.report(false, 0);
    assertThat(problem()).contains("Move the data");
    orders.job.report(true, 1);
    assertThat(problem()).contains("Repair the rows that failed");
    orders.job.report(true, 0);
    assertThat(problem()).contains("Schedule the destruction");
  }

  @Test
  void namesALowerBoundWhenAColumnCannotBeCounted() {
    compromise();
    data.reencryptWith(orders.job);
    emails.rows.put(1L, 4L);
    orders.column("phones").failure = new IllegalStateException();
    data.count();

    assertThat(problem()).contains("Move at least 4 emails to");
  }

  @Test
  void expectsDataOfAFormerSpareOnlyWhenAnIndexHasANextColumn() {
    orders.hold(0, key(1, COMPROMISED, PENDING), key(2, ACTIVE));
    data.reencryptWith(orders.job);
    assertThat(problem()).contains("Schedule the destruction");

    emails.pair = new TestData.Pair();

    assertThat(problem()).contains("may still use the compromised key 1");
    orders.hold(0, key(1, COMPROMISED, PENDING), key(4, COMPROMISED, ACTIVE), key(2, ACTIVE));
    assertThat(problem()).contains("may still use the compromised key 4");
  }

  private void compromise() {
    orders.hold(0, key(1, COMPROMISED, ACTIVE), key(2, ACTIVE));
  }

  private String problem() {
    List<Problem> problems = CompromisedKeys.problems(orders.held, data);
    assertThat(problems).hasSize(1);
    return problems.get(0).text();
  }
}
