package dev.latchkey.internal.problem;

import com.google.errorprone.annotations.CompileTimeConstant;
import dev.latchkey.internal.TimeText;
import java.text.NumberFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text for people that keeps its code, times and requests as values, so that the endpoint, the
 * page and a terminal can each render them. Only templates are parsed, and the build requires them
 * to be constants. Text from users and servers stays as it is.
 *
 * @param parts strings, and values of the types {@link Code}, {@link Force}, {@link Rate}, {@link
 *     Instant} and {@link Request}
 */
public record Text(List<Object> parts) {

  public static final Text NONE = new Text(List.of());

  /** The option that forces a request. */
  public static final Text FORCE = new Text(List.of(new Force()));

  /** The option that limits the rate of a run. */
  public static final Text RATE = new Text(List.of(new Rate()));

  /** A command, statement or property. */
  public record Code(String text) {
    @Override
    public String toString() {
      return "`" + text + "`";
    }
  }

  /** The part of {@link #FORCE}. */
  public record Force() {
    @Override
    public String toString() {
      return "\"force\": true";
    }
  }

  /** The part of {@link #RATE}. */
  public record Rate() {
    @Override
    public String toString() {
      return "\"rate\": ROWS_PER_SECOND";
    }
  }

  public Text {
    parts = parts.stream().filter(each -> !each.equals("")).toList();
  }

  /**
   * Creates a text.
   *
   * @param template has {@code %s} for each value, and code between backticks
   * @param values a request brings its verb, as in "Repair the row, then %s."
   */
  public static Text of(@CompileTimeConstant String template, @Nullable Object... values) {
    Iterator<@Nullable Object> remaining = Arrays.asList(values).iterator();
    List<Object> parts = new ArrayList<>();
    boolean isCode = false;
    for (String piece : template.split("`", -1)) {
      Text filled = filled(piece, remaining);
      parts.addAll(isCode ? List.of(new Code(filled.toString())) : filled.parts);
      isCode = !isCode;
    }
    return new Text(parts);
  }

  private static Text filled(String piece, Iterator<@Nullable Object> values) {
    String[] words = piece.split("%s", -1);
    Text text = valueOf(words[0]);
    for (int i = 1; i < words.length; i++) {
      text = text.plus(values.next()).plus(words[i]);
    }
    return text;
  }

  /** The text of one value. A string is not parsed. */
  public static Text valueOf(@Nullable Object value) {
    if (value instanceof Text text) {
      return text;
    }
    return new Text(
        List.of(
            value instanceof Request || value instanceof Instant || value instanceof Code
                ? value
                : String.valueOf(value)));
  }

  /** Formats a count with separators, such as {@code 20,127}. */
  public static String number(long count) {
    return NumberFormat.getIntegerInstance(Locale.US).format(count);
  }

  /** Names keys by their IDs, as {@code key 1} or {@code keys 1, 2}. */
  public static String keys(List<? extends @Nullable Object> ids) {
    return ids.stream()
        .map(String::valueOf)
        .collect(Collectors.joining(", ", ids.size() == 1 ? "key " : "keys ", ""));
  }

  public Text plus(@Nullable Object value) {
    return new Text(Stream.concat(parts.stream(), valueOf(value).parts.stream()).toList());
  }

  /** This text and a further sentence. Either may be empty. */
  public Text then(Text next) {
    return isEmpty() || next.isEmpty() ? plus(next) : plus(" ").plus(next);
  }

  public boolean isEmpty() {
    return parts.isEmpty();
  }

  /** The parts of one type. */
  public <T> Stream<T> all(Class<T> type) {
    return parts.stream().filter(type::isInstance).map(type::cast);
  }

  /** Replaces the parts of one type. */
  public <T> Text replace(Class<T> type, Function<T, Text> replacement) {
    return new Text(
        parts.stream()
            .flatMap(
                each ->
                    type.isInstance(each)
                        ? replacement.apply(type.cast(each)).parts.stream()
                        : Stream.of(each))
            .toList());
  }

  /** The text as the endpoint shows it. */
  @Override
  public String toString() {
    return parts.stream().map(Text::shown).collect(Collectors.joining());
  }

  private static String shown(Object part) {
    if (part instanceof Instant time) {
      return TimeText.of(time);
    }
    return part instanceof Request ? "send " + part : part.toString();
  }
}
