package dev.latchkey.command.internal.file;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the comments of a text. Everything else becomes spaces, so that a reader finds what is
 * commented out at its original offset and line.
 */
public final class Comments {

  /** The marks of properties, YAML, shell scripts, INI files, JSON and batch files. */
  static final Pattern MARK = Pattern.compile("[ \\t]*+(?:[#!;][#!; \\t]*+|// |::|(?i:@?rem) )");

  /**
   * Matches a comment after a value. Most such comments are prose, so only a short note whose value
   * has a digit counts.
   */
  private static final Pattern TRAILING =
      Pattern.compile(
          "[ \\t]#[ \\t]?((?:\\w{1,30}+ ){0,4}[\\w.-]{1,100}+ ?[:=] ?(?=\\S{0,64}\\d)\\S{1,256}+)["
              + " \\t]*+$");

  private final String text;
  private final char[] kept;

  private Comments(String text) {
    this.text = text;
    this.kept = text.toCharArray();
    for (int i = 0; i < kept.length; i++) {
      kept[i] = kept[i] == '\n' || kept[i] == '\r' ? kept[i] : ' ';
    }
  }

  static String inLines(String text) {
    Comments comments = new Comments(text);
    Lines lines = new Lines(text);
    Matcher mark = MARK.matcher(text);
    Matcher trailing = TRAILING.matcher(text);
    int hash = -1;
    for (int line = 1; line <= lines.count(); line++) {
      if (hash < lines.start(line)) {
        hash = text.indexOf('#', lines.start(line));
        hash = hash < 0 ? text.length() : hash;
      }
      if (mark.region(lines.start(line), lines.end(line)).lookingAt()) {
        comments.keep(mark.end(), lines.end(line));
      } else if (hash < lines.end(line)
          && trailing.region(lines.start(line), lines.end(line)).find()) {
        comments.keep(trailing.start(1), trailing.end(1));
      }
    }
    return new String(comments.kept);
  }

  static String inXml(String text) {
    Comments comments = new Comments(text);
    int start = text.indexOf("<!--");
    while (start >= 0) {
      int end = text.indexOf("-->", start + 4);
      comments.keep(start + 4, end < 0 ? text.length() : end);
      start = end < 0 ? end : text.indexOf("<!--", end);
    }
    return new String(comments.kept);
  }

  /**
   * Returns the comments of a source file, without documentation comments, whose code is an
   * example.
   */
  static String inSource(String text) {
    Comments comments = new Comments(text);
    SourceTokens tokens = new SourceTokens(text);
    while (tokens.hasNext()) {
      SourceTokens.Token token = tokens.next();
      if (token.type() == SourceTokens.Type.COMMENT && !text.startsWith("/**", token.start() - 2)) {
        comments.keep(token.start(), token.end());
      }
    }
    return new String(comments.kept);
  }

  /** Returns a source file or a script of Gradle without its comments. */
  public static String removeFromSource(String text) {
    Comments code = new Comments(text);
    SourceTokens tokens = new SourceTokens(text);
    while (tokens.hasNext()) {
      int start = tokens.position();
      if (tokens.next().type() != SourceTokens.Type.COMMENT) {
        code.keep(start, tokens.position());
      }
    }
    return new String(code.kept);
  }

  private void keep(int start, int end) {
    text.getChars(start, end, kept, start);
  }
}
