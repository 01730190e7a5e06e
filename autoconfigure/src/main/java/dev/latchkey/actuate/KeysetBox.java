package dev.latchkey.actuate;

import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption.Rows;
import dev.latchkey.key.rotation.KeysetStatus.References;
import dev.latchkey.key.rotation.KeysetStatus.Signing;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A keyset on the page: its data, the time line of each key, and the actions that make sense. */
record KeysetBox(String name, Keyset keyset, KeysetNotes notes, PageText text) {

  Markup draw(boolean open) {
    TimeLine line = TimeLine.of(keyset, text.now());
    List<RotationDescriptor.Key> newestFirst = new ArrayList<>(keyset.keys());
    Collections.reverse(newestFirst);
    return Markup.of(
        """
        <li><details class="box"%s><summary><h3>%s</h3> <span class="soft">%s%s</span>%s</summary>
        <div class="inside"><p>%s</p>%s%s<ul>
        %s%s
        %s</ul></div></details></li>
        """,
        new Markup(open ? " open" : ""),
        name,
        keyset.template(),
        keyset.policy() == null ? ", owned by " + keyset.owner() : "",
        open ? Markup.NONE : gist(),
        next(keyset.next()),
        Markup.of(
            "%s%s%s%s%s",
            steps(),
            obstacle(),
            data(),
            signing(),
            new ColumnRows(name, text, this::precedesRun).draw(notes.columns())),
        reencryption(keyset.reencryption()),
        Markup.join(newestFirst.stream().map(key -> key(key, line)).toList()),
        line.hasHistory()
            ? Markup.of("<li class=\"key\"><div></div>%s</li>", line.axis(text))
            : Markup.NONE,
        actions());
  }

  /** Shows on a closed keyset that a run or a task is inside. */
  private Markup gist() {
    Reencryption run = keyset.reencryption();
    Stream<String> tags =
        run != null && isUnfinished(run)
            ? Stream.of(RunText.kind(run) + " is not complete")
            : tasks().map(it -> "Suggested: " + it.title());
    return Markup.join(
        tags.map(it -> Markup.of(" <span class=\"tag soft\">%s</span>", it)).toList());
  }

  /** The open tasks that no row of a column shows. */
  Stream<Suggestion> tasks() {
    boolean columnsAdvise =
        keyset.data().stream().filter(Data::acceptsPlaintext).allMatch(this::hasOwnRow);
    return Suggestion.of(keyset, notes.run(), text.now()).stream()
        .filter(each -> !(notes.run().proceeds() && each.request().equals(Request.reencrypt())))
        .filter(each -> !(columnsAdvise && each.equals(Suggestion.ENCRYPT_ROWS)));
  }

  private Markup actions() {
    List<Markup> actions = new ArrayList<>();
    tasks().forEach(each -> actions.add(each.draw(name, text)));
    if (keyset.policy() != null
        && keyset.keys().stream()
            .anyMatch(key -> Suggestion.isUncounted(key, keyset) || hasOutdatedCount(key))) {
      actions.add(Suggestion.COUNT.offer(name, text));
    }
    return Markup.join(actions);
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
        text.timeWithDistance(next.at()),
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

  private boolean hasOwnRow(Data data) {
    return notes.columns().stream().anyMatch(column -> column.data().equals(data.name()));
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
    List<Markup> times =
        key.times().entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(
                each ->
                    Markup.of(
                        "<span class=\"step\">%s %s</span> ",
                        each.getKey().equals("pending") ? "created" : PageText.word(each.getKey()),
                        text.time(each.getValue())))
            .toList();
    return Markup.of(
        """
        <li class="key"><div>%s <span class="tag %s">%s</span>%s%s</div>
        <div>%s%s<span class="soft">%s</span>%s</div></li>
        """,
        key.id(),
        state,
        PageText.word(state),
        key.compromised() && key.state() != KeyState.COMPROMISED
            ? Markup.of(" <span class=\"tag compromised\">compromised</span>")
            : Markup.NONE,
        imported(key),
        rows(key),
        line.draw(key, changes ? next.at() : null),
        Markup.of("%s%s", Markup.join(times), destroyable(key)),
        privateKey(key));
  }

  private Markup imported(RotationDescriptor.Key key) {
    return notes.imported().contains(Long.valueOf(key.id()))
        ? Markup.of(" <span class=\"tag\">imported</span>")
        : Markup.NONE;
  }

  private Markup rows(RotationDescriptor.Key key) {
    References counted = key.references();
    if (keyset.data().isEmpty()
        || (key.state() == KeyState.PENDING && counted == null)
        || key.state() == KeyState.DESTROYED) {
      return Markup.NONE;
    }
    if (counted == null || Suggestion.isUncounted(key, keyset)) {
      return Markup.of("<div class=\"soft\">Rows not counted on this instance</div>");
    }
    if (hasOutdatedCount(key)) {
      return Markup.of("<div class=\"soft\">Rows not counted since the run changed them</div>");
    }
    List<Markup> columns =
        new TreeMap<>(counted.byData())
            .entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(
                    each ->
                        Markup.of(
                            "<span class=\"step\">%s: <b>%s</b>%s</span> ",
                            each.getKey(), each.getValue(), counted.complete() ? "" : " or more"))
                .toList();
    return Markup.of(
        "<div>%s<span class=\"step soft\">counted %s%s</span></div>",
        columns.isEmpty()
            ? Markup.of("<span class=\"step\"><b>No rows</b></span> ")
            : Markup.join(columns),
        text.time(counted.countedAt()),
        counted.complete() ? "" : ", not in all columns");
  }

  private boolean hasOutdatedCount(RotationDescriptor.Key key) {
    References counted = key.references();
    return counted != null && key.state() != KeyState.DESTROYED && precedesRun(counted.countedAt());
  }

  /**
   * Whether the run has changed rows since a count. A run can wait before its first change, so a
   * later count is also outdated if it found no rows with the key to which the run is moving them.
   */
  private boolean precedesRun(Instant countedAt) {
    Reencryption run = keyset.reencryption();
    if (run == null || run.reencrypted() == 0) {
      return false;
    }
    return countedAt.isBefore(run.startedAt())
        || (isUnfinished(run)
            && run.action().equals(KeyAction.REENCRYPT.text())
            && keyset.keys().stream()
                .filter(key -> key.id().equals(run.key()))
                .map(RotationDescriptor.Key::references)
                .anyMatch(
                    it -> it != null && it.count() == 0 && !countedAt.isAfter(it.countedAt())));
  }

  private static boolean isUnfinished(Reencryption run) {
    return !run.complete() && !run.outdated();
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
    Long remaining = run.complete() ? null : rows.remaining();
    boolean isHalted =
        notes.run().isPaused() || notes.run().awaitsInstance() || run.problem() != null;
    Duration left =
        isHalted || remaining == null || remaining == 0 || rows.perSecond() == 0
            ? null
            : Duration.ofSeconds(Math.max(1, remaining / rows.perSecond()));
    double share =
        remaining == null
            ? 0
            : remaining == 0 ? 1 : (double) rows.read() / (rows.read() + remaining);
    return Markup.of(
        "<div>%s: %s%s read, %s changed, %s failed%s%s%s%s%s</div>%s%s",
        title,
        state(run),
        rows.read(),
        rows.changed(),
        rows.failed(),
        remaining == null ? "" : ", %s remaining".formatted(remaining),
        left == null
            ? ""
            : ", %s per second, about %s left".formatted(rows.perSecond(), PageText.of(left)),
        RunText.limit(notes.run()),
        run.problem() == null || notes.run().isPaused() ? "" : ". " + run.problem(),
        run.complete()
            ? Markup.NONE
            : TimeLine.share(isHalted ? "halted" : "active", share, 1, left),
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

  private String state(Reencryption run) {
    if (run.complete()) {
      return run.failed() > 0 ? "ended with failed rows, " : "done, ";
    }
    if (notes.run().awaitsInstance()) {
      return "waiting for an instance, ";
    }
    return notes.run().isPaused() ? "paused, " : "";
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
