package dev.latchkey.fields.internal.codec;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * The mappers of stored JSON. Each reads back exactly what it wrote: offsets, time zones,
 * constants, and fields without getter.
 */
final class Mappers {

  /** Leaves out the fields that annotations ignore. */
  static final JsonMapper VISIBLE =
      JsonMapper.builder()
          .changeDefaultVisibility(visible -> visible.withFieldVisibility(Visibility.ANY))
          .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES) // a component was added
          .addModule(new SimpleModule().addDeserializer(Number.class, new ExactNumbers()))
          .disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING, EnumFeature.READ_ENUMS_USING_TO_STRING)
          .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
          .disable(
              DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
              DateTimeFeature.NORMALIZE_DESERIALIZED_ZONE_ID)
          .build();

  /** Includes the ignored fields that have plain data. */
  static final JsonMapper WHOLE =
      VISIBLE
          .rebuild()
          .annotationIntrospector(new IgnoredFieldsIntrospector())
          .addModule(
              new SimpleModule("ignored").setSerializerModifier(new IgnoredFieldWriter.Modifier()))
          .build();

  static final JsonMapper COMPARABLE_VISIBLE = SortedSets.addTo(VISIBLE);
  static final JsonMapper COMPARABLE_WHOLE = SortedSets.addTo(WHOLE);

  private Mappers() {}
}
