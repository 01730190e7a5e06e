package dev.latchkey.command.internal.file;

import dev.latchkey.command.internal.file.Setting.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads JSON, also with the comments and commas that editors and tools allow. */
final class JsonSettings {

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .build();

  /** Members that name the member {@code value} of the same object. */
  private static final Set<String> NAMES = Set.of("name", "key", "parameterkey");

  private static final Set<String> VALUES = Set.of("value", "parametervalue");

  private final JsonParser parser;
  private final Lines lines;
  private final List<Setting> settings = new ArrayList<>();

  private JsonSettings(JsonParser parser, String text) {
    this.parser = parser;
    this.lines = new Lines(text);
  }

  static List<Setting> of(String text) {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text.toCharArray())) {
      JsonSettings reader = new JsonSettings(parser, text);
      while (parser.nextToken() != null) {
        reader.value("");
      }
      return reader.settings;
    }
  }

  /** The parser limits the depth. */
  private void value(String name) {
    if (parser.hasToken(JsonToken.START_OBJECT)) {
      object(name);
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
        // a list of numbers is data, and a file can have millions of them
        if (!parser.currentToken().isNumeric()) {
          value(Setting.nested(name, "[" + index + "]"));
        }
      }
    } else {
      int start = (int) parser.currentTokenLocation().getCharOffset();
      String value = parser.hasToken(JsonToken.VALUE_NULL) ? "" : parser.getString();
      int end = (int) parser.currentLocation().getCharOffset();
      settings.add(new Setting(Form.DATA, 0, name, value, lines.at(start), start, end));
      FileLimit.check(settings);
    }
  }

  private void object(String parent) {
    String name = "";
    int value = -1;
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      String key = parser.currentName();
      boolean isScalar = parser.nextToken().isScalarValue();
      value(Setting.nested(parent, key));
      String member = isScalar ? key.toLowerCase(Locale.ROOT) : "";
      if (VALUES.contains(member)) {
        value = settings.size() - 1;
      } else if (NAMES.contains(member)) {
        name = settings.getLast().value();
      }
    }
    if (value >= 0 && !name.isEmpty()) {
      settings.set(value, settings.get(value).withName(Setting.shortened(name)));
    }
  }
}
