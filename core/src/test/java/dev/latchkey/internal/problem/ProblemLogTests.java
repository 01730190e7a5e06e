package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

class ProblemLogTests {

  private static final ProblemKind FULL = ProblemKind.critical("disk-full");

  private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
  private final ProblemLog log =
      new ProblemLog(
          new SubstituteLogger("attention", events, /* createdPostInitialization= */ false));

  @Test
  void keepsAProblemListedWhenOnlyItsAdviceChanges() {
    log.update(List.of(FULL.of("The disk is full").waitFor("It is cleaned.")));
    log.update(List.of(FULL.of("The disk is full").act("Delete files.")));
    assertThat(events).hasSize(2).noneMatch(it -> it.getMessage().startsWith("No longer listed"));

    log.update(List.of());
    assertThat(events).anyMatch(it -> it.getMessage().startsWith("No longer listed"));
  }

  @Test
  void asksOnceForTheRunOfEachKeyset() {
    Problem left =
        ProblemKind.info("plaintext-left").of("plaintext is left").send(Request.reencrypt());
    Problem email = UnguardedRows.of("rows of email").about(Subject.keyset("a"));
    Problem phone = UnguardedRows.of("rows of phone").about(Subject.keyset("a"));

    log.update(List.of(email, phone));
    log.update(
        List.of(email, phone, left.about(Subject.keyset("a")), left.about(Subject.keyset("b"))));

    assertThat(events)
        .map(it -> it.getArgumentArray()[2].toString().contains("reencrypt"))
        .containsExactly(true, false, false, true);
    assertThat(events)
        .map(it -> it.getArgumentArray()[2].toString().contains("A re-encryption fixes this."))
        .containsExactly(false, true, true, false);
  }

  @Test
  void logsEachNewCommandOfACriticalProblem() {
    for (String command : List.of("rm a", "rm a", "rm b")) {
      log.update(List.of(FULL.of("The disk is full").run(List.of(command))));
    }

    assertThat(events).hasSize(2);
  }

  @Test
  void logsAProblemOnceWhileItsCountsAndTimesChange() {
    log.update(List.of(FULL.of("%s files since %s", 999, Instant.EPOCH).waitFor("It is checked.")));
    log.update(
        List.of(
            FULL.of("%s files since %s", Text.number(1000), Instant.parse("2027-03-03T00:00:00Z"))
                .waitFor("It is cleaned.")));

    assertThat(events).hasSize(1);
  }

  @Test
  void logsAnOutageOnceWhileItsSubjectsChange() {
    Problem failed =
        ProblemKind.warning("refresh-failed")
            .failure(Outage.unavailable("Vault", "sealed").failureOf("Cannot read", "Unseal it."));
    Problem first = failed.about(Subject.keyset("a"));
    Problem second = failed.about(Subject.secret("b"));

    Stream.of(List.of(first), List.of(first, second), List.of(second))
        .map(Outages::merged)
        .forEach(log::update);

    assertThat(events).hasSize(1);
  }
}
