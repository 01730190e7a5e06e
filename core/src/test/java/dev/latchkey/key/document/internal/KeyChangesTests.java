package dev.latchkey.key.document.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.KeyHistory.Change;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyChangesTests {

  private static final KeysetId ID = new KeysetId("shop", "emails");
  private static final KeysetTemplate TEMPLATE = KeysetTemplate.of("HMAC_SHA256_PRF");
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  private final KeyHistories histories = new KeyHistories(new MemoryKeysetStore(Clock.systemUTC()));
  private KeysetSnapshot keys =
      KeysetSnapshot.of(KeysetEditor.create(ID, TEMPLATE, Duration.ZERO).draft(false), 1, START);

  @Test
  void namesTheRequesterOfARotationThatHasWaitedAndThenTheScheduleAgain() {
    write(edit().requestReplacement(keys.metadata().active().id(), START.plusSeconds(1)), "alice");
    assertThat(shown()).containsExactlyInAnyOrder("ACTIVE not recorded", "PENDING not recorded");

    write(edit().promoteSpare(), KeyHistory.SCHEDULE);
    write(edit().addSpare(TEMPLATE, Duration.ZERO), KeyHistory.SCHEDULE);
    write(edit().promoteSpare(), KeyHistory.SCHEDULE);

    assertThat(shown().stream().skip(2))
        .containsExactly(
            "RETIRED alice",
            "ACTIVE alice",
            "PENDING the schedule",
            "RETIRED the schedule",
            "ACTIVE the schedule");
  }

  @Test
  void doesNotNameTheScheduleForARequestThatIsNotRecorded() {
    KeysetEditor request = edit().requestReplacement(keys.metadata().active().id(), START);
    keys = KeysetSnapshot.of(request.draft(false), 2, START);

    write(edit().promoteSpare(), KeyHistory.SCHEDULE);

    assertThat(histories.load(ID)).map(Change::by).containsExactly("not recorded", "not recorded");
  }

  private KeysetEditor edit() {
    return KeysetEditor.of(keys);
  }

  private void write(KeysetEditor next, String by) {
    KeysetMetadata before = keys.metadata();
    Instant at = keys.createdAt().plusSeconds(60);
    keys = KeysetSnapshot.of(next.draft(false), keys.generation() + 1, at);
    histories.add(ID, List.of(KeyChanges.between(before, keys.metadata(), at, key -> by)));
  }

  private List<String> shown() {
    return KeyHistory.of(keys.metadata(), histories.load(ID), null).changes().stream()
        .map(it -> it.state() + " " + it.by())
        .toList();
  }
}
