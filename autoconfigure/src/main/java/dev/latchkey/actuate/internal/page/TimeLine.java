package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.RotationDescriptor.Key;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Bars that show time. They are drawn without a script, and change without one: a lease shrinks
 * until it ends.
 *
 * @param from start of the time line
 * @param to its end
 */
record TimeLine(Instant from, Instant to, Instant now) {

  private static final double WIDTH = 1000;

  private static final List<Map.Entry<String, String>> MEANINGS =
      List.of(
          Map.entry("pending", "next: known to the instances, not used yet"),
          Map.entry("active", "active: encrypts and signs"),
          Map.entry("retired", "retired: only decrypts and verifies"),
          Map.entry("disabled", "disabled"),
          Map.entry("destroy-scheduled", "scheduled for destruction"),
          Map.entry("compromised", "compromised"));

  /** From the first key to the next step, or to now. */
  static TimeLine of(List<Key> keys, @Nullable Instant next, Instant now) {
    Instant first =
        keys.stream()
            .flatMap(key -> key.times().values().stream())
            .min(Instant::compareTo)
            .orElse(now);
    Instant last = next != null && next.isAfter(now) ? next : now;
    return new TimeLine(first, last.plusSeconds(1), now);
  }

  /** Whether enough of the time line has passed for its bars to show anything. */
  boolean hasHistory() {
    return x(now) >= WIDTH / 20 && Duration.between(from, now).toMinutes() > 0;
  }

  /**
   * Draws the states of a key.
   *
   * @param until when its state changes next, or null if that is unknown
   */
  Markup draw(Key key, @Nullable Instant until) {
    if (!hasHistory()) {
      return Markup.NONE;
    }
    List<Markup> bars = new ArrayList<>();
    List<Map.Entry<String, Instant>> states =
        key.times().entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
    for (int i = 0; i < states.size(); i++) {
      boolean isLast = i == states.size() - 1;
      Instant start = states.get(i).getValue();
      String state = states.get(i).getKey();
      if (!isLast) {
        bars.add(bar(state, start, states.get(i + 1).getValue()));
      } else if (!state.equals("destroyed")) {
        bars.add(bar(state, start, now));
        if (until != null && until.isAfter(now)) {
          bars.add(bar(state + " planned", now, until));
        }
      }
    }
    bars.add(bar("now", now, now));
    return svg(bars);
  }

  /** The times of the beginning, the middle and the end, below the bars. */
  Markup axis(PageText text) {
    Instant middle = from.plus(Duration.between(from, to).dividedBy(2));
    return Markup.of(
        "<div class=\"axis soft\">%s%s%s</div>", text.time(from), text.time(middle), text.time(to));
  }

  /** Explains the colors of the states that some keys have had. */
  static Markup legend(List<Key> keys) {
    List<Markup> swatches = new ArrayList<>();
    for (Map.Entry<String, String> each : MEANINGS) {
      if (keys.stream().anyMatch(key -> key.times().containsKey(each.getKey()))) {
        swatches.add(swatch(each.getKey(), each.getValue()));
      }
    }
    return Markup.of(
        "<div class=\"legend soft\">%s%s%s</div>",
        Markup.join(swatches), swatch("active planned", "pale: planned"), swatch("now", "now"));
  }

  private static Markup swatch(String type, String meaning) {
    return Markup.of("<span class=\"step\"><i class=\"%s\"></i>%s</span> ", type, meaning);
  }

  private Markup bar(String type, Instant start, Instant end) {
    double x = x(start);
    return Markup.of(
        "<rect class=\"%s\" x=\"%s\" width=\"%s\" height=\"10\"/>",
        type, Math.round(x), Math.max(3, Math.round(x(end) - x)));
  }

  private double x(Instant time) {
    double share =
        (double) Duration.between(from, time).toMillis() / Duration.between(from, to).toMillis();
    return WIDTH * Math.clamp(share, 0, 1);
  }

  /**
   * Draws a share that changes at a constant rate.
   *
   * @param type the CSS class that gives the bar its color
   * @param share from 0 to 1, now
   * @param end the share at the end, 0 or 1
   * @param left time until then, or null if the share does not change
   */
  static Markup share(String type, double share, int end, @Nullable Duration left) {
    Markup change =
        left == null
            ? Markup.NONE
            : Markup.of(
                "<animate attributeName=\"width\" to=\"%s\" dur=\"%ss\" fill=\"freeze\"/>",
                Math.round(WIDTH * end), Math.max(1, left.toSeconds()));
    return svg(
        List.of(
            Markup.of(
                "<rect class=\"%s\" width=\"%s\" height=\"10\">%s</rect>",
                type, Math.round(WIDTH * Math.clamp(share, 0, 1)), change)));
  }

  private static Markup svg(List<Markup> bars) {
    return Markup.of(
        "<svg viewBox=\"0 0 1000 10\" preserveAspectRatio=\"none\" aria-hidden=\"true\">%s</svg>",
        Markup.join(bars));
  }
}
