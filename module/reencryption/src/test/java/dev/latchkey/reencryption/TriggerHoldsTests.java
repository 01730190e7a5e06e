package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import dev.latchkey.LatchkeyException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TriggerHoldsTests {

  private final TriggerFacts facts = mock();
  private final Part<Long> part = new Part<>(mock(), mock(), "rows of customer.iban");
  private final List<Part<?>> table = List.of(part);
  private final TriggerHolds holds =
      new TriggerHolds(facts, JobState.requested("alice", Instant.EPOCH), () -> false);

  @Test
  void admitsNoPassWhenAnOutageHidesTheTriggers() {
    LatchkeyException outage = failCatalog("08006");

    holds.examine(List.of(table), any -> false);

    assertThatThrownBy(() -> holds.require(table)).isSameAs(outage);
  }

  @Test
  void admitsAPassWhenTheUserMayNotSeeTheTriggers() {
    failCatalog("42501");

    holds.examine(List.of(table), any -> false);

    assertThatNoException().isThrownBy(() -> holds.require(table));
  }

  private LatchkeyException failCatalog(String state) {
    LatchkeyException failure =
        new LatchkeyException("Not inspected", "Try again.", new SQLException("", state));
    given(facts.undecided(part)).willThrow(failure);
    return failure;
  }
}
