package dev.latchkey.actuate.internal.text;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** HTML. Every value that is put into it is escaped, unless it is markup itself. */
public record Markup(String text) {

  public static final Markup NONE = new Markup("");

  /**
   * @param template a format string with {@code %s} for each value
   */
  public static Markup of(String template, @Nullable Object... values) {
    return new Markup(template.formatted(Stream.of(values).map(Markup::escape).toArray()));
  }

  public static Markup join(Collection<Markup> parts) {
    return new Markup(parts.stream().map(Markup::text).collect(Collectors.joining()));
  }

  /** Puts each value into a template with one {@code %s}. */
  public static Markup each(String template, Collection<?> values) {
    return join(values.stream().map(value -> of(template, value)).toList());
  }

  /** Needs no Spring Web, since any application can save the page. */
  private static String escape(@Nullable Object value) {
    if (value instanceof Markup markup) {
      return markup.text();
    }
    return value == null
        ? ""
        : value
            .toString()
            .replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
            .replace("\"", "&quot;")
            .replace("'", "&#39;");
  }
}
