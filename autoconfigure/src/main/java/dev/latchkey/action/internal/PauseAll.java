package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.RotationDescriptor.Performed;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.backup.internal.OtherKeysets;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RequestedAction;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses the unfinished run of each keyset. A failure does not keep the other runs going. */
record PauseAll(
    List<KeysetOwner> keysets,
    RotationOperations operations,
    JarCommands commands,
    OtherKeysets others) {

  private static final Logger logger = LoggerFactory.getLogger(PauseAll.class);

  Report perform(RequestedAction all) {
    Map<String, Performed> paused = new TreeMap<>();
    List<Batch.Left> left = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    List<KeysetOwner> withData =
        keysets.stream()
            .filter(it -> it.data().isReencrypted())
            .sorted(Comparator.comparing(KeysetOwner::name))
            .toList();
    for (KeysetOwner each : withData) {
      String name = each.name();
      logger.info("Performing the action pause on keyset {} (requested by {})", name, all.by());
      try {
        Performed result = operations.perform(each, all).response();
        RunState run = each.data().runs().state();
        if (run.isPaused()) {
          paused.put(name, result);
          lines.add(String.valueOf(result.message()));
          if (result.risk() != null) {
            lines.add("Risk: " + result.risk());
          }
          lines.add("To resume: " + commands.request(name, run.resumption()));
        }
      } catch (LatchkeyException ex) {
        String reason = "%s. %s".formatted(ex.getMessage(), commands.advice(name, Remedy.of(ex)));
        left.add(
            new Batch.Left(name, null, reason, Batch.command(commands, all.action(), name, null)));
      }
    }
    left.forEach(each -> lines.add(BatchText.left(List.of(each), null)));
    if (lines.isEmpty()) {
      lines.add(
          withData.isEmpty()
              ? "There is nothing to pause: with these profiles, no keyset has data to re-encrypt."
              : "There is nothing to pause. These keysets have no unfinished run: %s."
                  .formatted(
                      withData.stream().map(KeysetOwner::name).collect(Collectors.joining(", "))));
    }
    String action = all.action().text();
    lines.addAll(others.lines(action));
    return new Report(
        left.isEmpty() ? ExitCode.DONE : ExitCode.FAILED,
        String.join("\n", lines),
        Map.of(
            "keysets",
            paused,
            "left",
            left,
            "leftOut",
            others.leftOut(action),
            "notChecked",
            others.notChecked(action)));
  }
}
