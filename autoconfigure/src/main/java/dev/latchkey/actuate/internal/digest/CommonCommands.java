package dev.latchkey.actuate.internal.digest;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces commands of the jar by one for all keysets, or else by one for all compromised keys of a
 * keyset. It does so only if that command reaches all keys of the single commands, and no key that
 * they spare.
 */
record CommonCommands(
    Map<String, Keyset> keysets, Function<String, KeysetNotes> notes, JarCommands jar) {

  /**
   * A request that a common command performs.
   *
   * @param needsAdvice whether it could harm unless an entry asks for it
   */
  private record Reached(Request request, boolean needsAdvice) {}

  /** Shortens the commands of an entry, which is one of those that are resolved together. */
  DigestEntry shorten(DigestEntry entry, List<DigestEntry> together) {
    Remedy remedy = entry.remedy();
    if (remedy.performed().isEmpty()) {
      return entry;
    }
    Set<Request> asked =
        together.stream()
            .flatMap(it -> it.remedy().performed().values().stream())
            .collect(Collectors.toSet());
    boolean followsLeak = ProblemKind.COMPROMISED_DATA.name().equals(entry.kind());
    Map<Request, String> common = new HashMap<>();
    for (KeyAction action :
        List.of(KeyAction.REENCRYPT, KeyAction.SCHEDULE_DESTROY, KeyAction.DESTROY)) {
      List<Reached> all = new ArrayList<>();
      keysets.forEach(
          (name, keyset) -> {
            List<Reached> own = reached(action, name, keyset, followsLeak).toList();
            all.addAll(own);
            replace(own, asked, jar.forAll(action, name), common);
          });
      List<String> names =
          all.stream()
              .map(Reached::request)
              .filter(asked::contains)
              .flatMap(it -> Stream.ofNullable(it.keyset()))
              .distinct()
              .toList();
      if (names.size() > 1 && names.stream().noneMatch(it -> isLeft(action, it))) {
        replace(all, asked, jar.forAll(action, ""), common);
      }
    }
    List<String> commands = new ArrayList<>();
    for (String each : remedy.commands()) {
      String shorter = common.get(remedy.performed().get(each));
      if (shorter == null || !commands.contains(shorter)) {
        commands.add(shorter == null ? each : shorter);
      }
    }
    return entry.with(
        new Remedy(remedy.waits(), remedy.text(), commands, remedy.requests(), remedy.risks()),
        entry.block(),
        entry.sharesNext());
  }

  /** Returns whether the command for all keysets leaves a keyset to a command of its own. */
  private boolean isLeft(KeyAction action, String name) {
    return action == KeyAction.SCHEDULE_DESTROY
        && notes.apply(name).mayHaveUncountedData().getAsBoolean();
  }

  private static void replace(
      List<Reached> reached, Set<Request> asked, String command, Map<Request, String> common) {
    if (reached.size() > 1
        && reached.stream().allMatch(it -> !it.needsAdvice() || asked.contains(it.request()))) {
      reached.forEach(it -> common.put(it.request(), command));
    }
  }

  /** Follows the selection of the actions {@code ReencryptAll} and {@code EndCompromisedKeys}. */
  private Stream<Reached> reached(
      KeyAction action, String name, Keyset keyset, boolean followsLeak) {
    if (keyset.policy() == null) {
      return Stream.empty();
    }
    List<RotationDescriptor.Key> keys =
        keyset.keys().stream().filter(RotationDescriptor.Key::compromised).toList();
    if (action == KeyAction.REENCRYPT) {
      boolean onlySigns = RotationPolicy.rejectsCompromised(KeysetTemplate.of(keyset.template()));
      boolean hasLeaked =
          keys.stream()
              .anyMatch(it -> it.state() == KeyState.ACTIVE || it.state() == KeyState.COMPROMISED);
      boolean isHarmless =
          (onlySigns || (followsLeak && hasLeaked))
              && !notes.apply(name).run().isPaused()
              && !Suggestion.isOnTheWayBack(keyset);
      return Stream.of(new Reached(Request.reencrypt().to(name), !isHarmless));
    }
    if (action == KeyAction.SCHEDULE_DESTROY) {
      boolean isReplaced = keys.stream().noneMatch(it -> it.state() == KeyState.ACTIVE);
      return keys.stream()
          .filter(it -> isReplaced && it.state() == KeyState.COMPROMISED)
          .map(it -> new Reached(Request.scheduleDestroy(it.id()).to(name), true));
    }
    return keys.stream()
        .filter(it -> it.state() == KeyState.DESTROY_SCHEDULED || isBeingDestroyed(it))
        .map(it -> new Reached(Request.destroy(it.id()).to(name), !isBeingDestroyed(it)));
  }

  private static boolean isBeingDestroyed(RotationDescriptor.Key key) {
    return key.destruction() != null && key.destruction().receipt() == null;
  }
}
