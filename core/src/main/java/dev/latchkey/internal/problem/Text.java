package dev.latchkey.internal.problem;

import com.google.errorprone.annotations.CompileTimeConstant;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.TimeText;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text for people that keeps its code, times and requests as values, so that the endpoint, the
 * page and a terminal can each render them. Only templates are parsed, and the build requires them
 * to be constants. Text from users and servers stays as it is.
 *
 * @param parts strings, and values of the types {@link Code}, {@link Detail}, {@link Force}, {@link
 *     Rate}, {@link Recent}, {@link Instant} and {@link Request}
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

  /**
   * Words that differ from keyset to keyset, such as the IDs of keys. Texts that differ only in
   * their details can be shown as one.
   *
   * @param general the words for several keysets or keys
   */
  public record Detail(String text, String general) {
    @Override
    public String toString() {
      return text;
    }
  }

  /** A time that is a detail, but that a reader needs if the text has room for it. */
  public record Recent(Instant time) {
    @Override
    public String toString() {
      return time.truncatedTo(ChronoUnit.SECONDS).toString();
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

  /** Creates a text that is one {@link Detail}. */
  public static Text detail(String text, String general) {
    return new Text(List.of(new Detail(text, general)));
  }

  /** Names a key by its ID, or in general as {@code the key}. */
  public static Text key(Object id) {
    return detail("key " + id, "the key");
  }

  /** Returns the text that was {@linkplain #attachTo attached} to a failure, or its message. */
  public static Text messageOf(LatchkeyException failure) {
    return LatchkeyException.detailOf(failure, Text.class)
        .orElseGet(() -> valueOf(failure.getMessage()));
  }

  /** Keeps this text with a failure whose message it is. */
  public <E extends LatchkeyException> E attachTo(E failure) {
    return LatchkeyException.withDetail(failure, this);
  }

  /** Joins texts into a string, or returns nothing if there are none. */
  public static Optional<String> join(String separator, List<Text> texts) {
    return texts.stream().map(Text::toString).reduce((all, next) -> all + separator + next);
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

  /** Returns this text for several keysets or keys, without its details. */
  public Text general() {
    return replace(Detail.class, it -> valueOf(it.general()))
        .replace(Recent.class, it -> valueOf("recently"));
  }

  /** Returns one text for several that differ at most in their details. */
  public static Text forAll(List<Text> alike) {
    Text first = alike.get(0);
    return alike.stream().map(Text::toString).distinct().count() == 1 ? first : first.general();
  }

  /** Turns each occurrence of a name into a detail, for a text that a store has written. */
  public Text withDetail(String name, String general) {
    return replace(
        String.class,
        words ->
            Stream.of(words.split(Pattern.quote(name), -1))
                .map(Text::valueOf)
                .reduce((all, next) -> all.plus(detail(name, general)).plus(next))
                .orElseThrow());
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
