package dev.latchkey.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Writes commands that a user can paste into a POSIX shell, whatever their arguments contain. On
 * Windows, paths are quoted so that PowerShell and the Command Prompt read them too.
 */
public final class Shell {

  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*");

  /** What Bash, PowerShell or the Command Prompt changes between double quotes. */
  private static final Pattern ACTIVE = Pattern.compile("[\"$%!\\p{Pi}\\p{Pf}„]|\\\\(\\\\|$)");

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
    return quote(argument.toString(), File.separatorChar == '\\');
  }

  static String quote(String text, boolean onWindows) {
    if (PLAIN.matcher(text).matches()) {
      return text;
    }
    if (text.codePoints().anyMatch(c -> c == '`' || Printable.isHidden(c))) {
      return printed(text);
    }
    // the Command Prompt has no single quotes, and PowerShell has another escape for them
    boolean needsDoubleQuotes = onWindows && (text.contains("\\") || text.contains("'"));
    return needsDoubleQuotes && !ACTIVE.matcher(text).find()
        ? '"' + text + '"'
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
