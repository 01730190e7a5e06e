package dev.latchkey.key.document.internal;

import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/** How documents are written in JSON. */
final class DocumentJson {

  /** What an earlier version did not write is null or zero; the types reject missing values. */
  static final JsonMapper LONG =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  /** The same with short names, and times in milliseconds. */
  static final JsonMapper COMPACT =
      LONG.rebuild()
          .propertyNamingStrategy(new ShortNames())
          .enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(
              DateTimeFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS,
              DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
          .build();

  private DocumentJson() {}

  /**
   * Whether a document in plaintext could not be read because a newer version wrote it: its format
   * is above 1, or it has a field or a constant that this version does not know.
   */
  static boolean isNewer(String document, RuntimeException failure) {
    int format;
    try {
      format = LONG.readTree(document).path("format").asInt(0);
    } catch (JacksonException ex) {
      return false;
    }
    boolean hasUnknownName =
        failure instanceof UnrecognizedPropertyException
            || (failure instanceof InvalidFormatException invalid
                && invalid.getTargetType().isEnum());
    return format > 1 || (format == 1 && hasUnknownName);
  }

  private static final class ShortNames extends PropertyNamingStrategies.NamingBase {

    private static final Map<String, String> NAMES =
        Map.of(
            "state",
            "s",
            "template",
            "t",
            "propagation",
            "p",
            "firstGeneration",
            "g",
            "times",
            "at");

    @Override
    public String translate(String name) {
      return NAMES.getOrDefault(name, name);
    }
  }
}
