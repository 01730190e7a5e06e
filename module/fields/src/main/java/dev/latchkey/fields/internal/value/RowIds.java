package dev.latchkey.fields.internal.value;

import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** The text by which a ciphertext is bound to its row. */
public final class RowIds {

  /** Matches the result of {@code Object.toString}, also inside the text of a record or a list. */
  private static final Pattern IDENTITY = Pattern.compile("(\\[*+[\\w.$]++;?)@\\p{XDigit}{1,8}\\b");

  private static final Pattern ARRAY = Pattern.compile("\\[+([ZBCSIJFD]|L.+;)");

  private RowIds() {}

  public static String text(@Nullable Object id) {
    return id instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : String.valueOf(id);
  }

  /** Why the text does not identify the row each time that it is read; null if it does. */
  public static @Nullable String flaw(@Nullable Object id, String text) {
    if (id == null) {
      return "is null";
    }
    if (id instanceof CharSequence || text.indexOf('@') < 0) {
      return null;
    }
    Class<?> type = id.getClass();
    boolean hasIdentity =
        text.startsWith(type.getName() + '@')
            || IDENTITY.matcher(text).results().anyMatch(part -> isType(part.group(1), type));
    return hasIdentity
        ? "is a %s, whose text differs between equal objects".formatted(type.getSimpleName())
        : null;
  }

  private static boolean isType(String name, Class<?> owner) {
    String element = name.replaceFirst("^\\[+", ""); // the bracket of a list
    return ARRAY.matcher(name).matches() || ClassUtils.isPresent(element, owner.getClassLoader());
  }
}
