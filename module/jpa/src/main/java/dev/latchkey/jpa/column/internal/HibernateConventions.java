package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.convention.internal.Conventions;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import org.hibernate.annotations.TimeZoneStorage;
import org.hibernate.annotations.TimeZoneStorageType;
import org.hibernate.cfg.JdbcSettings;
import org.hibernate.cfg.MappingSettings;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.TimeZoneSupport;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.internal.util.config.ConfigurationHelper;
import org.hibernate.models.spi.MemberDetails;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** How Hibernate wrote an attribute before it was encrypted. */
public final class HibernateConventions {

  private HibernateConventions() {}

  public static Conventions of(MemberDetails member, ServiceRegistry services) {
    Map<String, Object> settings =
        services.requireService(ConfigurationService.class).getSettings();
    Dialect dialect = services.requireService(JdbcServices.class).getDialect();
    ZoneId jdbc = zone(settings.get(JdbcSettings.JDBC_TIME_ZONE));
    ZoneId timestamps = jdbc != null ? jdbc : ZoneId.systemDefault();
    // a driver may convert a time with an offset to the zone of its session, or may not
    ZoneId utc =
        dialect.getTimeZoneSupport() == TimeZoneSupport.NONE
                || ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)
            ? ZoneOffset.UTC
            : null;
    TimeZoneStorageType storage = storage(member, settings);
    boolean isDirect =
        ConfigurationHelper.getBoolean(MappingSettings.JAVA_TIME_USE_DIRECT_JDBC, settings);
    Enumerated enumerated = member.getDirectAnnotationUsage(Enumerated.class);
    boolean hasOrdinals = enumerated == null || enumerated.value() == EnumType.ORDINAL;
    boolean hasTimestampInstants =
        String.valueOf(settings.get(MappingSettings.PREFERRED_INSTANT_JDBC_TYPE))
            .matches("(?i)TIMESTAMP|" + SqlTypes.TIMESTAMP);
    ZoneId withoutOffset =
        dialect.getTimeZoneSupport() == TimeZoneSupport.NONE ? ZoneOffset.UTC : null;
    return new Conventions(
        true,
        isDirect && member.getType().getName().startsWith("java.time") ? null : jdbc,
        hasTimestampInstants ? timestamps : utc,
        switch (storage) {
          case NORMALIZE -> timestamps;
          case DEFAULT, NORMALIZE_UTC -> utc;
          case NATIVE, COLUMN, AUTO -> null;
        },
        storage == TimeZoneStorageType.DEFAULT || storage == TimeZoneStorageType.NORMALIZE_UTC,
        dialect.getTimeZoneSupport() == TimeZoneSupport.NATIVE,
        true,
        hasOrdinals,
        new Conventions.Written(
            hasOrdinals,
            dialect.getPreferredSqlTypeCodeForBoolean() == SqlTypes.BOOLEAN,
            hasTimestampInstants ? timestamps : withoutOffset,
            switch (storage) {
              case NORMALIZE -> timestamps;
              case DEFAULT, NORMALIZE_UTC -> withoutOffset;
              case NATIVE, COLUMN, AUTO -> null;
            }));
  }

  private static TimeZoneStorageType storage(MemberDetails member, Map<String, Object> settings) {
    TimeZoneStorage declared = member.getDirectAnnotationUsage(TimeZoneStorage.class);
    if (declared != null && declared.value() != TimeZoneStorageType.DEFAULT) {
      return declared.value();
    }
    Object setting = settings.get(MappingSettings.TIMEZONE_DEFAULT_STORAGE);
    return setting == null
        ? TimeZoneStorageType.DEFAULT
        : TimeZoneStorageType.valueOf(setting.toString().toUpperCase(Locale.ROOT));
  }

  private static @Nullable ZoneId zone(@Nullable Object setting) {
    if (setting instanceof TimeZone zone) {
      return zone.toZoneId();
    }
    return setting == null ? null : ZoneId.of(setting.toString());
  }
}
