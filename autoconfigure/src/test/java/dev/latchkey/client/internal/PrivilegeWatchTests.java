package dev.latchkey.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.withSettings;

import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.DeniedUsers;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;

class PrivilegeWatchTests {

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final List<String> calls = new ArrayList<>();
  private SecretValue value = next();

  private final RotatingSecret secret =
      mock(
          RotatingSecret.class,
          withSettings()
              .extraInterfaces(DeniedUsers.class)
              .defaultAnswer(
                  call -> {
                    if (call.getMethod().getDeclaringClass() == DeniedUsers.class) {
                      calls.add(call.getMethod().getName());
                    }
                    if (call.getMethod().getName().equals("replaceDenied")) {
                      value = next();
                    }
                    return null;
                  }));

  private final PrivilegeWatch watch = new PrivilegeWatch(secret, clock, () -> {});

  private static SecretValue next() {
    return SecretValue.keyValue("database", Map.of("password", "x"), 1);
  }

  private void denyFor(int minutes, long tables) {
    for (int minute = 0; minute < minutes; minute++) {
      watch.loggedIn(value, tables);
      clock.advance(Duration.ofMinutes(1));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {3, PrivilegeWatch.UNKNOWN})
  void triesOneLeaseADayAndReportsNothingWhenTheApplicationLacksAPrivilege(long tables) {
    denyFor(23 * 60, tables);

    assertThat(calls).containsExactly("replaceDenied");
  }

  @Test
  void keepsTheLeaseAfterASingleDenial() {
    denyFor(1, 3);

    assertThat(calls).isEmpty();
  }

  @Test
  void keepsANewLeaseWhileSessionsOfThePreviousUserMayFail() {
    ArgumentCaptor<Consumer<SecretValue>> listener = ArgumentCaptor.captor();
    verify(secret).onRotation(listener.capture());
    listener.getValue().accept(value);

    watch.loggedIn(value, 3);
    clock.advance(Duration.ofSeconds(1));
    watch.loggedIn(value, 3);
    assertThat(calls).isEmpty();

    clock.advance(Duration.ofSeconds(3));
    watch.loggedIn(value, 3);
    assertThat(calls).containsExactly("replaceDenied");
  }

  @Test
  void triesAnotherLeaseWhenTheUserSeesFewerTables() {
    denyFor(10, 3);
    denyFor(10, 2);

    assertThat(calls).containsExactly("replaceDenied", "replaceDenied");
  }

  @Test
  void keepsReportingButTriesOneLeaseWhenNoUserSeesATable() {
    denyFor(60, 0);

    assertThat(calls).containsOnlyOnce("replaceDenied").endsWith("lacksPrivileges");
  }
}
