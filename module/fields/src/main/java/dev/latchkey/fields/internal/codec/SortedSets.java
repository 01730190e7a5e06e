package dev.latchkey.fields.internal.codec;

import java.util.HashSet;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.TokenBuffer;

/** Writes values so that they can be compared: a {@code HashSet} has no order of its own. */
@SuppressWarnings("NonApiType") // Jackson chooses a serializer by the class
final class SortedSets extends ValueSerializer<HashSet<?>> {

  private final JsonMapper json;

  private SortedSets(JsonMapper json) {
    this.json = json;
  }

  /** Returns a copy of a mapper that sorts sets. Its output is only for comparisons. */
  static JsonMapper addTo(JsonMapper json) {
    return json.rebuild().addModule(new SimpleModule().addSerializer(new SortedSets(json))).build();
  }

  @Override
  public Class<?> handledType() {
    return HashSet.class;
  }

  @Override
  public void serialize(HashSet<?> set, JsonGenerator output, SerializationContext context) {
    Stream<String> elements =
        set.stream()
            .map(
                element -> {
                  TokenBuffer buffer = context.bufferForValueConversion();
                  context.writeValue(buffer, element);
                  return json.writeValueAsString(buffer);
                });
    String[] texts =
        (set.getClass() == HashSet.class ? elements.sorted() : elements).toArray(String[]::new);
    output.writeArray(texts, 0, texts.length);
  }

  @Override
  public void serializeWithType(
      HashSet<?> set, JsonGenerator output, SerializationContext context, TypeSerializer types) {
    serialize(set, output, context);
  }
}
