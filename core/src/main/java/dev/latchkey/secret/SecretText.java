package dev.latchkey.secret;

import dev.latchkey.LatchkeyException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The text of a field's JSON value, if it has one. */
final class SecretText {

  private static final int MAX_ZEROS = 1000;

  private static final Pattern EMPTY_OBJECT = Pattern.compile("\\s*\\{\\s*}\\s*");

  private SecretText() {}

  static String of(String path, String field, @Nullable Object value) {
    String text = scalar(value);
    if (text != null) {
      return text;
    }
    if (value instanceof LatchkeyException unreadable) {
      throw new LatchkeyException(
          String.valueOf(unreadable.getMessage()), unreadable.action(), unreadable);
    }
    throw new LatchkeyException(
        "Field '%s' of %s is %s, not a text".formatted(field, path, kind(value)),
        "Write field '%s' of %s as a string, a number or a boolean.".formatted(field, path));
  }

  /**
   * The value that a name such as {@code db.user} or {@code servers[0].name} leads to, as the only
   * element of a list, since it may be null. Empty if there is none.
   */
  static List<@Nullable Object> find(Map<String, @Nullable Object> fields, String name) {
    List<@Nullable Object> found = new ArrayList<>();
    if (fields.containsKey(name)) {
      found.add(fields.get(name));
    } else {
      fields.forEach((field, value) -> find(field, value, name, found));
    }
    return found;
  }

  private static void find(
      String path, @Nullable Object value, String name, List<@Nullable Object> found) {
    if (!found.isEmpty() || !name.startsWith(path)) {
      return;
    }
    if (name.equals(path)) {
      found.add(value);
    } else if (value instanceof Map<?, ?> object) {
      object.forEach((field, nested) -> find(path + "." + field, nested, name, found));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        find("%s[%s]".formatted(path, i), list.get(i), name, found);
      }
    }
  }

  static boolean isEmptyObject(String text) {
    return EMPTY_OBJECT.matcher(text).matches();
  }

  static void collect(String path, @Nullable Object value, Map<String, String> texts) {
    String text = scalar(value);
    if (text != null) {
      texts.put(path, text);
    } else if (value instanceof Map<?, ?> object) {
      object.forEach((name, nested) -> collect(path + "." + name, nested, texts));
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        collect("%s[%s]".formatted(path, i), list.get(i), texts);
      }
    }
  }

  private static @Nullable String scalar(@Nullable Object value) {
    if (value instanceof CharSequence || value instanceof Boolean) {
      return value.toString();
    }
    return value instanceof Number number ? text(number) : null;
  }

  /**
   * Without an exponent, because {@code 1.0E7} is not a port or an account number. A few characters
   * such as {@code 1E+999999999} must not become a text that fills the memory, though.
   */
  private static String text(Number number) {
    if (number instanceof Double || number instanceof Float || number instanceof BigDecimal) {
      BigDecimal decimal = new BigDecimal(number.toString());
      return Math.abs((long) decimal.scale()) <= MAX_ZEROS
          ? decimal.toPlainString()
          : decimal.toString();
    }
    return number.toString();
  }

  private static String kind(@Nullable Object value) {
    if (value == null) {
      return "null";
    }
    return value instanceof Collection ? "a list" : "a nested object";
  }
}
