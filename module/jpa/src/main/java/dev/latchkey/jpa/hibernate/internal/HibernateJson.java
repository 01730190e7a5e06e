package dev.latchkey.jpa.hibernate.internal;

import dev.latchkey.fields.internal.value.JsonColumn;
import java.lang.reflect.Type;
import org.hibernate.cfg.MappingSettings;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.mapping.BasicValue;
import org.hibernate.type.descriptor.java.spi.JsonJavaType;
import org.jspecify.annotations.Nullable;

/** Asks Hibernate for the mapper with which it reads and writes JSON columns. */
public final class HibernateJson {

  private HibernateJson() {}

  /**
   * Returns the mapper for an attribute, which works once the session factory exists.
   *
   * @param isDeclared whether the attribute is mapped as JSON
   * @return null if it is not, and the application has no mapper of its own
   */
  public static @Nullable JsonColumn of(Type type, BasicValue value, boolean isDeclared) {
    ConfigurationService configuration =
        value.getServiceRegistry().requireService(ConfigurationService.class);
    if (!isDeclared
        && configuration.getSettings().get(MappingSettings.JSON_FORMAT_MAPPER) == null) {
      return null;
    }
    JsonJavaType<Object> json = new JsonJavaType<>(type, null, value.getTypeConfiguration());
    return new JsonColumn(json::fromString, json::toString, isDeclared);
  }
}
