package dev.latchkey.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.File;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Map;

/**
 * Paths as people write them: with {@code ~} for the home directory, or as a {@code file:} URL. No
 * shell expands the tilde in a property, after {@code --option=}, or in Windows PowerShell.
 */
public final class UserPaths {

  private UserPaths() {}

  /** Prefers {@code HOME}, as a shell does. The JVM does not read that variable. */
  public static String home(Map<String, String> variables) {
    String home = variables.getOrDefault("HOME", "");
    return home.isBlank() ? System.getProperty("user.home", "") : home;
  }

  /** Reads a path for this process. A relative path stays relative. */
  public static Path of(String text) {
    return in(Path.of(""), text);
  }

  /**
   * Reads a path that may be relative to a directory. A file with the literal name takes
   * precedence: a store may be in a directory that is named {@code ~}.
   */
  public static Path in(Path directory, String text) {
    boolean isLiteral = new File(directory.toAbsolutePath().toFile(), text).exists();
    return directory.resolve(isLiteral ? text : expand(text, home(System.getenv())));
  }

  /** Replaces the tilde and the syntax of a URL. Any other text stays as it is. */
  public static String expand(String text, String home) {
    String path = text.startsWith("file:") ? ofUrl(text) : text;
    boolean isInHome =
        path.equals("~") || path.startsWith("~/") || path.startsWith("~" + File.separator);
    return isInHome ? home + path.substring(1) : path;
  }

  private static String ofUrl(String url) {
    String path = url.replaceFirst("^file:(//(localhost(?=/))?)?", "");
    if (File.separatorChar == '\\') {
      path = path.replaceFirst("^/+(?=[A-Za-z]:)", "");
    }
    if (!new File(path).isAbsolute() || new File(path).exists()) {
      return path;
    }
    return URLDecoder.decode(
        path.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

  /**
   * Writes a path as a value for {@code application.properties}, where a backslash is an escape,
   * and which Spring Boot reads as ISO 8859-1.
   */
  public static String asProperty(Path path) {
    return path.toString()
        .replace(File.separatorChar, '/')
        .replace("\\", "\\\\")
        .chars()
        .mapToObj(c -> c < ' ' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c))
        .collect(joining());
  }
}
