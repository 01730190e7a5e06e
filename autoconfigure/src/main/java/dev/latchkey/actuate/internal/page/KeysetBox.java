package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.internal.text.HistoryText;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption.Rows;
import dev.latchkey.key.rotation.KeysetStatus.Signing;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The inside of a {@link KeysetRow}: its data, the time line of each key, and its last run. */
record KeysetBox(String name, Keyset keyset, KeysetNotes notes, PageText text) {

  Markup draw() {
    List<RotationDescriptor.Key> keys = new ArrayList<>(keyset.keys().reversed());
    List<RotationDescriptor.Key> destroyed = keys.stream().filter(KeysetBox::isGone).toList();
    keys.removeAll(destroyed);
    TimeLine line = TimeLine.of(keys, keyset.next().at(), text.now());
    return Markup.of(
        "<p>%s</p>%s%s%s%s%s%s<ul>\n%s%s%s%s\n%s</ul>",
        next(keyset.next()),
        steps(),
        obstacle(),
        data(),
        signing(),
        new ColumnRows(name, text, counts()::precedesRun).draw(unfinishedColumns()),
        reencryption(keyset.reencryption()),
        Markup.join(keys.stream().map(key -> key(key, line)).toList()),
        line.hasHistory()
            ? Markup.of(
                "<li class=\"key\"><div></div><div>%s%s</div></li>",
                line.axis(text), TimeLine.legend(keys))
            : Markup.NONE,
        destroyed(destroyed),
        history(notes.history().get()),
        offerToCount());
  }

  private KeyCounts counts() {
    return new KeyCounts(keyset, text);
  }

  /** Returns whether a key is destroyed, and no step of its destruction is left. */
  private static boolean isGone(RotationDescriptor.Key key) {
    return key.state() == KeyState.DESTROYED
        && (key.destruction() == null || key.destruction().receipt() != null);
  }

  private Markup destroyed(List<RotationDescriptor.Key> keys) {
    List<Markup> all = new ArrayList<>();
    for (RotationDescriptor.Key key : keys) {
      all.add(
          Markup.of(
              "<div>Key %s%s: destroyed %s</div>",
              key.id(),
              key.compromised() ? ", compromised" : "",
              text.timeWithDistance(key.times().get("destroyed"))));
    }
    return keys.isEmpty()
        ? Markup.NONE
        : Markup.of(
            "<li class=\"soft\"><details><summary>%s</summary>%s</details></li>",
            PageText.count(keys.size(), "destroyed key"), Markup.join(all));
  }

  private Markup history(KeyHistory history) {
    List<Markup> changes =
        history.changes().reversed().stream()
            .map(
                it ->
                    Markup.of(
                        "<li class=\"change\">%s <span>Key %s</span> <span>%s</span> <span>%s</span></li>\n",
                        text.time(it.at()), it.key(), HistoryText.state(it), it.by()))
            .toList();
    return changes.isEmpty()
        ? Markup.NONE
        : Markup.of(
            "<li class=\"soft\"><details><summary>History: who requested each change%s</summary>%s<ol>%s</ol></details></li>",
            history.note() == null ? "" : " (incomplete)",
            Markup.each("<p class=\"note\">%s</p>", HistoryText.note(history).stream().toList()),
            Markup.join(changes));
  }

  private Markup offerToCount() {
    boolean lacksCount =
        keyset.keys().stream()
            .anyMatch(key -> counts().isUncounted(key) || counts().isOutdated(key));
    return keyset.policy() != null && lacksCount
        ? Markup.of(
            "<li class=\"action soft\"><details><summary>To count the rows of each key</summary>This reads the tables, and changes nothing.<br>%s</details></li>\n",
            text.request(name, Request.count()))
        : Markup.NONE;
  }

  private Markup destroyable(RotationDescriptor.Key key) {
    return key.destroyableFrom() == null
        ? Markup.NONE
        : Markup.of(
            "<span class=\"step\">can be destroyed from %s</span> ",
            text.timeWithDistance(key.destroyableFrom()));
  }

  private Markup next(Next next) {
    if (next.at() == null) {
      return Markup.of("No step is planned.");
    }
    if (keyset.keys().stream().anyMatch(it -> it.id().equals(next.key()) && it.keptBy() != null)) {
      return Markup.of("Key %s is kept, because rows need it.", next.key());
    }
    String key = next.key() == null ? "" : "key " + next.key() + " ";
    return Markup.of(
        "Next: %s%s, %s%s",
        key,
        switch (next.action()) {
          case "promote" -> "becomes active";
          case "add-spare" -> "the next key is created";
          case "correct-times" -> "times in the future are corrected";
          case "disable" -> "is disabled";
          case "schedule-destroy" -> "is scheduled for destruction";
          case "destroy" -> "is destroyed";
          default -> next.action();
        },
        next.at().isAfter(text.now())
            ? text.timeWithDistance(next.at())
            : PageRow.colored("warning", text.timeWithDistance(next.at())),
        next.blockedBy() == null ? "" : ". Blocked: " + next.blockedBy());
  }

  private Markup steps() {
    String steps = notes.steps();
    return steps == null
        ? Markup.NONE
        : Markup.of("<p><b>This keyset rotates in two steps:</b> %s</p>", steps);
  }

  private Markup obstacle() {
    String obstacle = notes.obstacle();
    return obstacle == null
        ? Markup.NONE
        : Markup.of("<p><b>This keyset does not rotate automatically:</b> %s</p>", obstacle);
  }

  private List<ColumnStatus> unfinishedColumns() {
    return notes.columns().stream().filter(column -> !column.isFinished()).toList();
  }

  private boolean hasOwnRow(Data data) {
    return unfinishedColumns().stream().anyMatch(column -> column.data().equals(data.name()));
  }

  private Markup data() {
    List<Markup> all = new ArrayList<>();
    for (Data each : keyset.data().stream().filter(it -> !hasOwnRow(it)).toList()) {
      all.add(
          Markup.of(
              "%s%s%s",
              all.isEmpty() ? "" : ", ",
              each.name(),
              each.acceptsPlaintext()
                  ? Markup.of(
                      " <span class=\"tag plaintext\">%s plaintext</span>",
                      each.writesPlaintext() ? "writes" : "still accepts")
                  : Markup.NONE));
    }
    return all.isEmpty() ? Markup.NONE : Markup.of("<p>Used for: %s</p>", Markup.join(all));
  }

  private Markup key(RotationDescriptor.Key key, TimeLine line) {
    Next next = keyset.next();
    String state = RotationDescriptor.kebab(key.state());
    boolean changes =
        key.id().equals(next.key())
            || (key.state() == KeyState.ACTIVE && next.action().equals("promote"));
    String origin = notes.history().get().beginsWithImport(key.id()) ? "imported" : "created";
    List<Markup> times =
        key.times().entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(
                each ->
                    Markup.of(
                        "<span class=\"step\">%s %s</span> ",
                        each.getKey().equals("pending") ? origin : PageText.word(each.getKey()),
                        text.time(each.getValue())))
            .toList();
    return Markup.of(
        """
        <li class="key"><div>%s <span class="tag %s">%s</span>%s%s</div>
        <div>%s%s<span class="soft">%s</span>%s%s</div></li>
        """,
        key.id(),
        state,
        PageText.word(state),
        key.compromised() && key.state() != KeyState.COMPROMISED
            ? Markup.of(" <span class=\"tag compromised\">compromised</span>")
            : Markup.NONE,
        imported(key),
        counts().of(key),
        line.draw(key, changes ? next.at() : null),
        Markup.of("%s%s", Markup.join(times), destroyable(key)),
        key.keptBy() == null
            ? Markup.NONE
            : Markup.of("<div>This key still decrypts, because %s.</div>", key.keptBy()),
        privateKey(key));
  }

  private Markup imported(RotationDescriptor.Key key) {
    return notes.imported().contains(Long.valueOf(key.id()))
            || notes.history().get().beginsWithImport(key.id())
        ? Markup.of(" <span class=\"tag\">imported</span>")
        : Markup.NONE;
  }

  private Markup reencryption(@Nullable Reencryption run) {
    if (run == null) {
      return Markup.NONE;
    }
    Markup title =
        Markup.of(
            "%s%s, started %s",
            RunText.kind(run),
            run.key() == null ? "" : " to key " + run.key(),
            text.time(run.startedAt()));
    if (run.outdated()) {
      boolean hasRotated =
          keyset.keys().stream()
              .noneMatch(key -> key.state() == KeyState.ACTIVE && key.id().equals(run.key()));
      return Markup.of(
          "<p>%s: <b>outdated</b>. %s</p>",
          title,
          (run.key() != null && !hasRotated) || run.action().equals(KeyAction.DECRYPT.text())
              ? "The run left plaintext in a column that is encrypted now."
              : "The keyset has rotated since, and that key is no longer active.");
    }
    Rows rows = RunText.rows(run);
    RunProgress progress = new RunProgress(run, notes.run());
    Long remaining = RunText.remaining(run, notes.run());
    Duration left = progress.left();
    return Markup.of(
        "<p>%s: %s%s read, %s changed, %s failed%s%s%s%s</p>%s%s",
        title,
        progress.standstill().map(it -> it + ", ").orElse(""),
        Text.number(rows.read()),
        Text.number(rows.changed()),
        Text.number(rows.failed()),
        remaining == null ? "" : ", %s remaining".formatted(Text.number(remaining)),
        left == null
            ? ""
            : ", %s per second, about %s left"
                .formatted(Text.number(rows.perSecond()), PageText.of(left)),
        RunText.limit(run),
        run.problem() == null || notes.run().isPaused() ? "" : ". " + run.problem(),
        notes.run().awaitsInstance()
            ? Markup.of(
                "<p>%s<br>%s</p>",
                RunState.NO_WORKER.toString(), text.request(name, notes.run().resumption()))
            : Markup.NONE,
        run.triggers().isEmpty()
            ? Markup.NONE
            : Markup.of(
                "<p>Its updates fire these triggers: %s. Rows that a trigger copies are neither encrypted nor counted.</p>",
                String.join(", ", run.triggers())));
  }

  private Markup signing() {
    Signing signing = keyset.signing();
    return signing == null || signing.unused().isEmpty()
        ? Markup.NONE
        : Markup.of("<p>Unused keys in the KMS: %s</p>", String.join(", ", signing.unused()));
  }

  private Markup privateKey(RotationDescriptor.Key key) {
    Signing signing = keyset.signing();
    String location = signing == null ? null : signing.privateKeys().get(Long.valueOf(key.id()));
    return location == null
        ? Markup.NONE
        : Markup.of("<div class=\"soft\">Private key: %s</div>", location);
  }
}
