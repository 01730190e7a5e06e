package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Policy;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A keyset on the page: its active key, its rotation, its stored data and its state. */
record KeysetRow(String name, Keyset keyset, KeysetNotes notes, PageText text) {

  Markup draw(Optional<Problem> worst, List<DigestEntry> suggested, boolean isOpen) {
    Reencryption run = keyset.reencryption();
    return PageRow.of(
        name,
        keyset.template(),
        List.of(
            activeKey(),
            rotation(),
            run != null && RunProgress.isUnfinished(run)
                ? new RunProgress(run, notes.run()).cell()
                : new KeyCounts(keyset, text).cell(),
            state(worst, suggested)),
        Markup.of(
            "%s%s",
            new KeysetBox(name, keyset, notes, text).draw(), new EntryCards(text).draw(suggested)),
        isOpen);
  }

  private static Optional<RotationDescriptor.Key> active(Keyset keyset) {
    return keyset.keys().stream().filter(key -> key.state() == KeyState.ACTIVE).findFirst();
  }

  static @Nullable Instant activeSince(Keyset keyset) {
    return active(keyset).map(key -> key.times().get("active")).orElse(null);
  }

  static boolean isActiveCompromised(Keyset keyset) {
    return active(keyset).filter(RotationDescriptor.Key::compromised).isPresent();
  }

  private Markup activeKey() {
    Instant since = activeSince(keyset);
    return PageRow.cell(
        since == null ? "Active" : "Active for " + TimeText.between(since, text.now()),
        active(keyset).map(key -> "key " + key.id()).orElse(""));
  }

  private Markup rotation() {
    Policy policy = keyset.policy();
    if (policy == null) {
      return PageRow.cell("Rotated by " + keyset.owner());
    }
    Instant at = keyset.nextRotation();
    Instant since = activeSince(keyset);
    if (at == null || since == null) {
      return PageRow.cell(
          policy.period().equals("never") ? "Rotates on request" : "Rotation waits");
    }
    boolean isBlocked =
        keyset.next().blockedBy() != null
            && List.of("promote", "add-spare").contains(keyset.next().action());
    if (!at.isAfter(text.now())) {
      return PageRow.cell(
          PageRow.colored("warning", isBlocked ? "Rotation is blocked" : "Rotation is due"),
          Markup.of("since %s", text.time(at)));
    }
    double share =
        (double) Duration.between(since, text.now()).toMillis()
            / Math.max(1, Duration.between(since, at).toMillis());
    return PageRow.cell(
        "Rotates " + TimeText.distance(at, text.now()),
        Markup.of(
            "%s%s",
            TimeLine.share(isBlocked ? "halted" : "active", share, 1, null), text.time(at)));
  }

  private Markup state(Optional<Problem> worst, List<DigestEntry> suggested) {
    List<Object> facts = new ArrayList<>();
    long compromised =
        keyset.keys().stream()
            .filter(key -> key.compromised() && key.state() != KeyState.DESTROYED)
            .count();
    if (compromised > 0) {
      facts.add(
          PageRow.colored(
              "compromised",
              isActiveCompromised(keyset)
                  ? "Active key compromised"
                  : PageText.count(compromised, "compromised key")));
    }
    worst
        .map(it -> it.kind().name())
        .filter(kind -> compromised == 0 || !kind.startsWith("compromised-"))
        .ifPresent(facts::add);
    long scheduled =
        keyset.keys().stream().filter(key -> key.state() == KeyState.DESTROY_SCHEDULED).count();
    if (scheduled > 0) {
      facts.add(PageRow.colored("destroy-scheduled", scheduled + " scheduled for destruction"));
    }
    if (keyset.keys().stream().anyMatch(key -> key.keptBy() != null)) {
      facts.add("Rows keep a key past decrypt-for");
    }
    if (keyset.data().stream().anyMatch(Data::acceptsPlaintext)) {
      boolean writes = keyset.data().stream().anyMatch(Data::writesPlaintext);
      facts.add(PageRow.colored("plaintext", writes ? "Writes plaintext" : "Accepts plaintext"));
    }
    suggested.stream().limit(1).forEach(it -> facts.add("Suggested: " + it.finding().general()));
    return PageRow.state(worst, keyset.problem() == null, facts);
  }
}
