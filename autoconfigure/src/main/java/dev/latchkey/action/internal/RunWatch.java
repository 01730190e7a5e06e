package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.internal.AttendedRun;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.util.Objects;
import org.springframework.util.StringUtils;

/**
 * Waits for the end of a re-encryption or decryption, on whichever instance, and shows its
 * progress.
 */
record RunWatch(KeysetOwner keyset, AttendedRun run) {

  /** How many attempts in a row may find the store unavailable: about a minute, for a failover. */
  private static final int ATTEMPTS = 20;

  /** How a run has ended. */
  record End(ExitCode code, String message) {}

  End await() throws InterruptedException {
    String shown = "";
    boolean ignoresRate = state().reasonToIgnoreRate() != null;
    int failures = 0;
    String rate = RunText.rate(keyset.status(), state());
    if (!rate.isEmpty()) {
      System.err.println(rate.strip());
    }
    while (run.isUnderWay()) {
      KeysetStatus status = keyset.status();
      if (status.frozen()) {
        throw new LatchkeyException(
            "The run has stopped, since keyset %s is frozen".formatted(keyset.name()),
            String.valueOf(status.problem()));
      }
      String progress = RunText.line(Objects.requireNonNull(status.reencryption()), state());
      if (!progress.equals(shown)) {
        System.err.println(Printable.text(progress)); // whatever the application's log level is
        shown = progress;
      }
      try {
        run.advance();
        failures = 0;
      } catch (StoreUnavailableException ex) {
        if (++failures == ATTEMPTS) {
          throw ex;
        }
      }
    }
    keyset.refreshKeys(); // a rotation in the last seconds outdates the run
    End end = end(Objects.requireNonNull(keyset.status().reencryption()));
    return new End(
        end.code(), end.message() + (ignoresRate ? rate : RunText.rate(keyset.status(), state())));
  }

  private RunState state() {
    return keyset.data().runs().state();
  }

  private End end(Reencryption last) {
    String subject = RunText.subject(last, keyset.name());
    if (!last.complete()) {
      return new End(
          ExitCode.FAILED,
          "%s is not complete: %s. To resume it, run the same command again."
              .formatted(
                  subject,
                  StringUtils.trimTrailingCharacter(
                      Objects.requireNonNullElse(
                          last.problem(), "its key or the mode of a column has changed"),
                      '.')));
    }
    KeyMetadata active = keyset.data().metadata().active();
    if (active.compromised() && last.key() != null && !keyset.data().rotatesInSteps()) {
      return new End(
          ExitCode.ATTENTION,
          "%s has used key %s, which is compromised and still active. Repeat it once that key is replaced."
              .formatted(subject, active.id()));
    }
    return last.failed() == 0
        ? new End(ExitCode.DONE, subject + " is complete.")
        : new End(
            ExitCode.ATTENTION,
            "%s has read all rows, but %s of the values failed.".formatted(subject, last.failed()));
  }
}
