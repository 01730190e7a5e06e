package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ReplacementWatchTests {

  @ParameterizedTest
  @CsvSource({"true, 2", "false, 1"})
  void repeatsARefusedPromotionOnlyIfWaitingHelps(boolean helps, int attempts)
      throws InterruptedException {
    Clock clock = Clock.systemUTC();
    Instant due = clock.instant().plusSeconds(1);
    KeysetOwner keyset = mock(KeysetOwner.class, RETURNS_DEEP_STUBS);
    when(keyset.status().next()).thenReturn(new NextStep(NextStep.Action.PROMOTE, 2L, due, null));
    when(keyset.data().metadata().active().compromised()).thenReturn(true);
    when(keyset.isStepDue()).thenReturn(true);
    when(keyset.perform(KeyAction.ROTATE, null, false, "alice"))
        .thenThrow(new RotationRefusedException("Refused", "Wait.", helps ? due : null))
        .thenReturn(Optional.empty());

    assertThat(new ReplacementWatch(keyset, new MemoryKeysetStore(clock), clock).attempt("alice"))
        .isTrue();

    Optional<String> ignored =
        verify(keyset, times(attempts)).perform(KeyAction.ROTATE, null, false, "alice");
  }
}
