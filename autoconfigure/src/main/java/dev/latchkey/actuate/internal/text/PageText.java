package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the times, numbers and commands of the page. */
public record PageText(Instant now, Commands commands) {

  private static final Pattern OPTION = Pattern.compile("(?<= )--?[\\w-]+");

  /** Browsers would break a line after the dash of an option. */
  public static Markup command(String text) {
    String escaped = Markup.of("%s", text).text();
    return Markup.of(
        "<code>%s</code>", new Markup(OPTION.matcher(escaped).replaceAll("<span>$0</span>")));
  }

  /** Draws a text with its code and its times. */
  public Markup draw(Text text) {
    return Markup.join(text.parts().stream().map(this::part).toList());
  }

  private Markup part(Object part) {
    return switch (part) {
      case Text.Code code -> command(code.text());
      case Instant time -> timeWithDistance(time);
      default -> Markup.of("%s", Text.valueOf(part));
    };
  }

  /** The command for a request about a keyset, secret or certificate. */
  public Markup request(String name, Request request) {
    if (request.needsInstance() && !commands.reachInstance()) {
      return Markup.of("%s, at the endpoint of a running instance", command(request.body()));
    }
    Markup command = command(commands.request(name, request));
    return request.property() == null || !commands.reachInstance()
        ? command
        : Markup.of(
            "%s, on an instance that runs with %s until the action is complete",
            command, command(request.property()));
  }

  /** Advice about a keyset, which may have requests and code in it. */
  public Markup advice(String keyset, Text text) {
    return draw(commands.advice(keyset, text));
  }

  public Markup timeWithDistance(@Nullable Instant time) {
    if (time == null) {
      return Markup.NONE;
    }
    return Markup.of("%s (%s)", time(time), TimeText.distance(time, now));
  }

  /** Draws a time without its zone, which the page names once. */
  public Markup time(Instant time) {
    return Markup.of(
        "<time datetime=\"%s\">%s</time>",
        time.truncatedTo(ChronoUnit.SECONDS), TimeText.withoutZone(time));
  }

  /** Draws the distance from now, with the time as its tooltip. */
  public Markup distance(Instant time) {
    return Markup.of(
        "<time datetime=\"%s\" title=\"%s\">%s</time>",
        time.truncatedTo(ChronoUnit.SECONDS),
        TimeText.withoutZone(time),
        TimeText.distance(time, now));
  }

  /** Draws the age of an event, which may have happened while the page was drawn. */
  public Markup age(Instant time) {
    return distance(time.isAfter(now) ? now : time);
  }

  /** Formats a count with its noun, such as {@code 1 key} and {@code 1,200 keys}. */
  public static String count(long count, String noun) {
    return "%s %s%s".formatted(Text.number(count), noun, count == 1 ? "" : "s");
  }

  /** Formats a duration with its two largest units, such as {@code 52d} and {@code 3h20m}. */
  public static String of(Duration duration) {
    return DurationText.of(
        duration.truncatedTo(
            duration.toDays() > 1
                ? ChronoUnit.DAYS
                : duration.toHours() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS));
  }

  /** What the page and a terminal call the state of a key. */
  public static String word(String state) {
    return switch (state) {
      case "pending" -> "next";
      case "destroy-scheduled" -> "scheduled for destruction";
      default -> state;
    };
  }
}
