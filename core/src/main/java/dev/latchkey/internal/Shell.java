package dev.latchkey.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** Writes commands that a user can paste into a POSIX shell, whatever their arguments contain. */
public final class Shell {

  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*");

  private Shell() {}

  /**
   * Formats a command.
   *
   * @param template as for {@link String#formatted}, with {@code %s} outside of quotes
   */
  @SuppressWarnings("AnnotateFormatMethod") // templates are constants, and every argument is text
  public static String command(String template, Object... arguments) {
    return template.formatted(Arrays.stream(arguments).map(Shell::quote).toArray());
  }

  /** Quotes an argument as one word of a shell command, or as part of a word. */
  public static String quote(Object argument) {
    String text = argument.toString();
    if (PLAIN.matcher(text).matches()) {
      return text;
    }
    return text.codePoints().anyMatch(c -> c == '`' || Printable.isHidden(c))
        ? printed(text)
        : "'" + text.replace("'", "'\\''") + "'";
  }

  /** A terminal would act on a control character, and messages enclose commands in backticks. */
  private static String printed(String text) {
    StringBuilder format = new StringBuilder();
    for (byte each : text.getBytes(UTF_8)) {
      boolean isPlain =
          each > 0 && (PercentEncoding.isPlain((char) each) || each == '/' || each == ' ');
      if (isPlain && !(each == '-' && format.isEmpty())) {
        format.append((char) each);
      } else {
        format.append(String.format(Locale.ROOT, "\\%03o", each & 0xff));
      }
    }
    return "\"$(printf '%s')\"".formatted(format);
  }
}
