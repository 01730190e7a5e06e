package dev.latchkey.fields.internal.codec;

import java.math.BigDecimal;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.deser.std.StdScalarDeserializer;

/**
 * Reads a number whose type is not declared, as in a {@code Map<String, Object>}: as a {@code
 * Double} if that loses no digit, else as a {@code BigDecimal}.
 */
final class ExactNumbers extends StdScalarDeserializer<Number> {

  ExactNumbers() {
    super(Number.class);
  }

  @Override
  public Number deserialize(JsonParser parser, DeserializationContext context) {
    if (!parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      return (Number) NumberDeserializers.NumberDeserializer.instance.deserialize(parser, context);
    }
    String text = parser.getString();
    double nearest = Double.parseDouble(text);
    BigDecimal exact = new BigDecimal(text);
    if (Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(exact) == 0) {
      return nearest;
    }
    return exact;
  }
}
