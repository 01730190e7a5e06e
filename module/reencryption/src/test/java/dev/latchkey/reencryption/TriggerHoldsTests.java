package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.TriggerHolds.Content;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TriggerHoldsTests {

  private final TriggerFacts facts = mock();
  private final Part<Long> part = new Part<>(mock(), mock(), "rows of customer.iban");
  private final List<Part<?>> table = List.of(part);
  private final TriggerHolds<Part<?>> holds =
      new TriggerHolds<>(facts, /* hasExceptions= */ true, () -> false);

  @Test
  void admitsNoPassWhenAnOutageHidesTheTriggers() {
    LatchkeyException outage = failCatalog("08006");

    holds.examine(List.of(table), _ -> false);

    assertThatThrownBy(() -> holds.require(table)).isSameAs(outage);
  }

  @Test
  void admitsAPassWithoutItsPlaintextWhenTheUserMayNotSeeTheTriggers() {
    failCatalog("42501");
    AllowedTriggers unset = new AllowedTriggers(List.of());
    given(facts.allowed()).willReturn(unset);
    given(facts.unseen(part)).willReturn(unset.unseen("customer"));

    holds.examine(List.of(table), _ -> false);

    assertThatNoException().isThrownBy(() -> holds.require(table));
    assertThat(holds.leftIn(part, table)).isEmpty();

    given(facts.changes(eq(part), eq(Content.PLAINTEXT), any())).willReturn(true);
    assertThat(holds.leftIn(part, table).orElseThrow().reason())
        .hasMessageContaining("cannot see the triggers of customer");
  }

  private LatchkeyException failCatalog(String state) {
    LatchkeyException failure =
        new LatchkeyException("Not inspected", "Try again.", new SQLException("", state));
    given(facts.undecided(part)).willThrow(failure);
    return failure;
  }
}
