package dev.latchkey.action.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.RotationDescriptor.Performed;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.backup.internal.OtherKeysets;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RequestedAction;
import dev.latchkey.key.rotation.internal.RotationService;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** Rewraps each keyset that the application owns. It stops at a failure, and is safe to repeat. */
record RewrapAll(
    RotationService rotation,
    RotationOperations operations,
    ConfigurableApplicationContext context) {

  private static final Logger logger = LoggerFactory.getLogger(RewrapAll.class);

  Report perform(RequestedAction all) {
    List<String> names = rotation.owners().stream().map(KeysetOwner::name).sorted().toList();
    Map<String, Performed> done = new LinkedHashMap<>();
    for (String name : names) {
      logger.info("Performing the action rewrap on keyset {} (requested by {})", name, all.by());
      try {
        done.put(name, operations.perform(rotation.owned(name).orElseThrow(), all).response());
      } catch (LatchkeyException ex) {
        return Report.of(
                ex, remedy -> JarCommands.in(context.getEnvironment()).advice(name, remedy))
            .withNote(
                "Keysets that are left: %s. Keep the old key until you have repeated this command."
                    .formatted(String.join(", ", names.subList(done.size(), names.size()))));
      }
    }
    List<String> lines = new ArrayList<>();
    done.values().forEach(each -> lines.add(String.valueOf(each.message())));
    if (names.isEmpty()) {
      lines.add("The application owns no keyset.");
    }
    OtherKeysets others = OtherKeysets.in(context);
    String action = all.action().text();
    lines.addAll(others.lines(action));
    List<String> masterKey = MasterKeyChange.linesFor(rotation.keysets(), context);
    lines.addAll(masterKey);
    return new Report(
            ExitCode.DONE,
            String.join("\n", lines),
            Map.of(
                "keysets",
                done,
                "leftOut",
                others.leftOut(action),
                "notChecked",
                others.notChecked(action)))
        .listingNotes(masterKey);
  }
}
