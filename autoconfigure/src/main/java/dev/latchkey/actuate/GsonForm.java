package dev.latchkey.actuate;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.gson.JsonSerializationContext;
import com.google.gson.JsonSerializer;
import java.lang.reflect.Type;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gives a response its documented JSON in an application that prefers Gson, which cannot write an
 * {@code Instant} and ignores Jackson's annotations. Each type that is the root of a response, or a
 * detail of health, names this class, so the application's own {@code Gson} stays as it is.
 */
final class GsonForm implements JsonSerializer<Object> {

  @Override
  public JsonElement serialize(Object response, Type type, JsonSerializationContext context) {
    return JsonParser.parseString(JsonMapper.shared().writeValueAsString(response));
  }
}
