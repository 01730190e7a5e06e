package dev.latchkey.action.internal;

import dev.latchkey.backup.internal.BackupProperties;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.internal.RotationService;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** The facts that an operator needs even if nothing is wrong. They change no exit code. */
record UnderWay(RotationService rotation, ConfigurableApplicationContext context, Instant now) {

  /**
   * The lines for the top of the status.
   *
   * @param only the name of the one subject to show, or null
   */
  List<String> lines(@Nullable String only) {
    Map<String, KeysetStatus> keysets = new TreeMap<>(rotation.keysets());
    List<String> lines = new ArrayList<>(MasterKeyChange.linesFor(keysets, context));
    if (!rotation.owners().isEmpty()) {
      lines.add(
          "Last backup: "
              + rotation.lastBackup().map(it -> TimeText.of(it, now)).orElseGet(this::noBackup));
    }
    keysets.keySet().removeIf(name -> only != null && !only.equals(name));
    keysets.forEach((name, keyset) -> overdue(name, keyset, now).ifPresent(lines::add));
    return lines;
  }

  private String noBackup() {
    if (BackupProperties.recipient(context.getEnvironment()).isEmpty()) {
      return "none is configured. To back up the keys, begin with `latchkey backup keygen`.";
    }
    return rotation.problems().stream().anyMatch(it -> it.kind().equals(ProblemKind.NOT_BACKED_UP))
        ? "none"
        : "unknown";
  }

  /** A compromised key has a problem of its own. */
  static Optional<String> overdue(String name, KeysetStatus keyset, Instant now) {
    NextStep next = keyset.next();
    boolean rotates =
        next.action() == NextStep.Action.PROMOTE || next.action() == NextStep.Action.ADD_SPARE;
    return Optional.ofNullable(next.at())
        .filter(due -> rotates && due.isBefore(now) && !keyset.metadata().active().compromised())
        .map(
            due ->
                "Rotation of %s: overdue since %s. %s"
                    .formatted(
                        name,
                        TimeText.of(due, now),
                        next.blockedBy() == null
                            ? "Keep an instance running, which performs it. If one runs, check its log."
                            : "It waits for the reason below the table of keys."));
  }
}
