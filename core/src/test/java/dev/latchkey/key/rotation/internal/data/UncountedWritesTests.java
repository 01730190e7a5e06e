package dev.latchkey.key.rotation.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UncountedWritesTests {

  private static final Duration STALENESS = Duration.ofHours(1);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Map<Long, Long> uses = new HashMap<>(Map.of(1L, 5L, 2L, 0L));
  private final UncountedWrites writes = new UncountedWrites(uses::get, STALENESS, clock);

  @Test
  void expectsWritesForAsLongAsOtherInstancesWait() {
    writes.refreshed(1);
    uses.put(1L, 6L);

    clock.advance(STALENESS.minusSeconds(1));
    assertThat(writes.wereUnexpectedWith(1)).isFalse();
    clock.advance(Duration.ofSeconds(2));
    assertThat(writes.wereUnexpectedWith(1)).isTrue();
  }

  @Test
  void takesOnlyUsesSinceTheLastRefreshForEvidence() {
    writes.refreshed(1);
    clock.advance(STALENESS.multipliedBy(2));

    assertThat(writes.wereUnexpectedWith(1)).isFalse();
    assertThat(writes.wereUnexpectedWith(2)).isFalse();
    uses.put(2L, 1L);
    assertThat(writes.wereUnexpectedWith(2)).isTrue();
  }
}
