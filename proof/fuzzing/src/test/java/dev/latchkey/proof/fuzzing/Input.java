package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * An input: the name of a parser in the first line, and its content after that. Two marks let a
 * small mutation have a large effect:
 *
 * <ul>
 *   <li>{@code <<<text>>>} repeats the text to 10,000 characters, to find recursion and slow paths;
 *   <li>{@code ~~~text~~~} replaces the next value of JSON, so that the rest stays valid.
 * </ul>
 *
 * @param text the content, with one character for each byte
 */
record Input(String parser, String text) {

  private static final int REPEATED = 10_000;

  private static final Pattern REPEAT = Pattern.compile("(?s)<<<(.{1,32}?)>>>");

  private static final Pattern REPLACE = Pattern.compile("(?s)~~~(.{1,64}?)~~~");

  static Input of(byte[] bytes) {
    String[] parts = new String(bytes, ISO_8859_1).split("\n", 2);
    return new Input(parts[0], parts.length == 1 ? "" : parts[1]);
  }

  byte[] content() {
    return repeated(replaced(text)).getBytes(ISO_8859_1);
  }

  /** The first two marks only, which is enough for brackets that nest. */
  private static String repeated(String text) {
    Matcher mark = REPEAT.matcher(text);
    StringBuilder result = new StringBuilder();
    for (int i = 0; i < 2 && mark.find(); i++) {
      String part = mark.group(1);
      mark.appendReplacement(result, "");
      result.append(part.repeat(REPEATED / part.length()));
    }
    return mark.appendTail(result).toString();
  }

  private static String replaced(String text) {
    Matcher mark = REPLACE.matcher(text);
    if (!mark.find()) {
      return text;
    }
    String json = text.substring(0, mark.start()) + text.substring(mark.end());
    try (JsonParser parser = JsonMapper.shared().createParser(json.toCharArray())) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        if (start >= mark.start() && (token.isScalarValue() || token.isStructStart())) {
          parser.skipChildren().finishToken();
          int end = (int) parser.currentLocation().getCharOffset();
          return json.substring(0, start) + mark.group(1) + json.substring(end);
        }
      }
      return json;
    } catch (JacksonException ex) {
      return json;
    }
  }
}
