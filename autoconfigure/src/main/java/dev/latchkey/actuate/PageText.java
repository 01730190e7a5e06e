package dev.latchkey.actuate;

import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.Shell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * Writes the times, numbers and commands of the page.
 *
 * @param url the address of the endpoint, to which commands are sent
 */
record PageText(Instant now, String url) {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM uuuu HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final Pattern OPTION = Pattern.compile("(?<= )--?[\\w-]+");

  /** Browsers would break a line after the dash of an option. */
  static Markup command(String text) {
    String escaped = Markup.of("%s", text).text();
    return Markup.of(
        "<code>%s</code>", new Markup(OPTION.matcher(escaped).replaceAll("<span>$0</span>")));
  }

  /** A text that has code between backticks. A backtick without a partner stays. */
  static Markup withCode(String text) {
    List<Markup> parts = new ArrayList<>();
    String[] pieces = text.split("`", -1);
    for (int i = 0; i < pieces.length; i++) {
      boolean isLast = i == pieces.length - 1;
      parts.add(
          i % 2 == 1 && !isLast
              ? command(pieces[i])
              : Markup.of(i % 2 == 1 ? "`%s" : "%s", pieces[i]));
    }
    return Markup.join(parts);
  }

  /** The command that sends a body to a keyset, secret or certificate. */
  Markup request(String name, String body) {
    return command(curl(url, name, body));
  }

  static String curl(String url, String name, String body) {
    return Shell.command(
        "curl -H 'Content-Type: application/json' -d %s %s",
        body, url + "/" + UriUtils.encodePathSegment(name, StandardCharsets.UTF_8));
  }

  Markup suggestion(String name, Suggestion suggestion) {
    return Markup.of(
        "<li class=\"action\"><b>%s.</b> %s<br>%s</li>\n",
        suggestion.title(), suggestion.effect(), request(name, suggestion.request()));
  }

  /** An action that is possible, but not necessary. Its command shows on request. */
  Markup offer(String name, Suggestion offer) {
    return Markup.of(
        "<li class=\"action soft\"><details><summary>%s</summary>%s<br>%s</details></li>\n",
        offer.title(), offer.effect(), request(name, offer.request()));
  }

  Markup timeWithDistance(@Nullable Instant time) {
    if (time == null) {
      return Markup.NONE;
    }
    Duration distance = Duration.between(now, time);
    return Markup.of(
        time.isAfter(now) ? "%s (in %s)" : "%s (%s ago)", time(time), of(distance.abs()));
  }

  /** The day is enough, unless it is a matter of hours. */
  Markup time(Instant time) {
    boolean isNear = Duration.between(now, time).abs().toDays() < 2;
    return Markup.of(
        "<time datetime=\"%s\">%s</time>",
        time.truncatedTo(ChronoUnit.SECONDS), (isNear ? TIME : DAY).format(time));
  }

  /** To the two largest units, such as {@code 52d} and {@code 3h20m}. */
  static String of(Duration duration) {
    return DurationText.of(
        duration.truncatedTo(
            duration.toDays() > 1
                ? ChronoUnit.DAYS
                : duration.toHours() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS));
  }
}
