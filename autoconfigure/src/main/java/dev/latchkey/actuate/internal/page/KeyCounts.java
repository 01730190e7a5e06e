package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.References;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Draws this instance's last count of a keyset's data. A partial count is a lower bound, and a
 * count that a run has outdated is not shown.
 */
record KeyCounts(Keyset keyset, PageText text) {

  /**
   * Draws how much data is on older keys, as the cell of the keyset. While the active key is
   * compromised, it draws the data on compromised keys instead.
   */
  Markup cell() {
    List<RotationDescriptor.Key> keys =
        keyset.keys().stream()
            .filter(key -> key.state() != KeyState.PENDING && key.state() != KeyState.DESTROYED)
            .toList();
    boolean isUnreplaced = KeysetRow.isActiveCompromised(keyset);
    String place = isUnreplaced ? "on compromised keys" : "on older keys";
    List<RotationDescriptor.Key> older =
        keys.stream()
            .filter(key -> isUnreplaced ? key.compromised() : key.state() != KeyState.ACTIVE)
            .toList();
    Instant oldest = counts(keys).map(References::countedAt).min(Instant::compareTo).orElse(null);
    if (oldest == null) {
      return keyset.data().isEmpty()
          ? PageRow.cell(PageRow.colored("disabled", "Not counted"))
          : PageRow.cell(
              "Not counted",
              keys.stream().anyMatch(this::isOutdated) ? "since the last run" : "on this instance");
    }
    long behind = sum(older);
    Markup age = text.age(oldest);
    boolean isExposed =
        sum(older.stream().filter(RotationDescriptor.Key::compromised).toList()) > 0;
    Object number =
        behind == 0
            ? "0"
            : Markup.of(
                "<b class=\"%s\">%s</b>", isExposed ? "critical" : "info", Text.number(behind));
    if (isComplete(keys)) {
      return PageRow.cell(
          Markup.of("%s of %s %s", number, PageText.count(sum(keys), "value"), place),
          Markup.of("counted %s", age));
    }
    return PageRow.cell(
        behind == 0 ? "Not fully counted" : Markup.of("At least %s %s", number, place),
        Markup.of("partial count, %s", age));
  }

  /** A count from before the last rotation lacks what was written until that rotation. */
  private boolean isComplete(List<RotationDescriptor.Key> keys) {
    Instant rotated = KeysetRow.activeSince(keyset);
    return !keyset.data().isEmpty()
        && counts(keys)
                .filter(References::complete)
                .filter(
                    it -> keys.size() == 1 || rotated == null || !it.countedAt().isBefore(rotated))
                .count()
            == keys.size();
  }

  private long sum(List<RotationDescriptor.Key> keys) {
    return counts(keys).mapToLong(References::count).sum();
  }

  private Stream<References> counts(List<RotationDescriptor.Key> keys) {
    return keys.stream()
        .filter(key -> !isOutdated(key))
        .flatMap(key -> Stream.ofNullable(key.references()));
  }

  /** Draws the rows of one key, by column. */
  Markup of(RotationDescriptor.Key key) {
    References counted = key.references();
    if (keyset.data().isEmpty()
        || (key.state() == KeyState.PENDING && counted == null)
        || key.state() == KeyState.DESTROYED) {
      return Markup.NONE;
    }
    if (counted == null || isUncounted(key)) {
      return Markup.of("<div class=\"soft\">Rows not counted on this instance</div>");
    }
    if (isOutdated(key)) {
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
                            each.getKey(),
                            Text.number(each.getValue()),
                            counted.complete() ? "" : " or more"))
                .toList();
    return Markup.of(
        "<div>%s<span class=\"step soft\">counted %s%s</span></div>",
        columns.isEmpty()
            ? Markup.of("<span class=\"step\"><b>No rows</b></span> ")
            : Markup.join(columns),
        text.time(counted.countedAt()),
        counted.complete() ? "" : ", not in all columns");
  }

  /** Returns whether the number of a key's rows is unknown on this instance. */
  boolean isUncounted(RotationDescriptor.Key key) {
    References counted = key.references();
    return !keyset.data().isEmpty()
        && key.state() != KeyState.PENDING
        && key.state() != KeyState.DESTROYED
        && (counted == null || (!counted.complete() && counted.count() == 0));
  }

  boolean isOutdated(RotationDescriptor.Key key) {
    References counted = key.references();
    return counted != null && key.state() != KeyState.DESTROYED && precedesRun(counted.countedAt());
  }

  /**
   * Whether the run has changed rows since a count. A run can wait before its first change, so a
   * later count is also outdated if it found no rows with the key to which the run is moving them.
   */
  boolean precedesRun(Instant countedAt) {
    Reencryption run = keyset.reencryption();
    if (run == null || run.reencrypted() == 0) {
      return false;
    }
    return countedAt.isBefore(run.startedAt())
        || (RunProgress.isUnfinished(run)
            && run.action().equals(KeyAction.REENCRYPT.text())
            && keyset.keys().stream()
                .filter(key -> key.id().equals(run.key()))
                .map(RotationDescriptor.Key::references)
                .anyMatch(
                    it -> it != null && it.count() == 0 && !countedAt.isAfter(it.countedAt())));
  }
}
