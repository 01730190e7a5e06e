package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.internal.value.Conventions;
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
import org.hibernate.engine.config.spi.StandardConverters;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.models.spi.MemberDetails;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** Determines how Hibernate wrote an attribute before it was encrypted. */
public final class HibernateConventions {

  private final MemberDetails member;
  private final ConfigurationService configuration;
  private final Dialect dialect;
  private final @Nullable ZoneId jdbcZone;
  private final TimeZoneStorageType storage;

  private HibernateConventions(MemberDetails member, ServiceRegistry services) {
    this.member = member;
    this.configuration = services.requireService(ConfigurationService.class);
    this.dialect = services.requireService(JdbcServices.class).getDialect();
    this.jdbcZone = zone(configuration.getSettings().get(JdbcSettings.JDBC_TIME_ZONE));
    this.storage = storage(member, configuration.getSettings());
  }

  public static Conventions of(MemberDetails member, ServiceRegistry services) {
    return new HibernateConventions(member, services).conventions();
  }

  private Conventions conventions() {
    // a driver may convert a time with an offset to the zone of its session, or may not
    ZoneId utc =
        dropsOffsets() || ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)
            ? ZoneOffset.UTC
            : null;
    return Conventions.ofHibernate(
        timestamps(), instants(utc), offsetTimes(utc), hasUtcTimes(), keepsOffsets(), written());
  }

  private Conventions.Written written() {
    Enumerated enumerated = member.getDirectAnnotationUsage(Enumerated.class);
    boolean hasOrdinals = enumerated == null || enumerated.value() == EnumType.ORDINAL;
    boolean hasBooleanWords = dialect.getPreferredSqlTypeCodeForBoolean() == SqlTypes.BOOLEAN;
    ZoneId utc = dropsOffsets() ? ZoneOffset.UTC : null;
    return new Conventions.Written(hasOrdinals, hasBooleanWords, instants(utc), offsetTimes(utc));
  }

  private @Nullable ZoneId timestamps() {
    boolean isDirect =
        configuration.getSetting(
            MappingSettings.JAVA_TIME_USE_DIRECT_JDBC, StandardConverters.BOOLEAN, false);
    return isDirect && member.getType().getName().startsWith("java.time") ? null : jdbcZone;
  }

  private @Nullable ZoneId instants(@Nullable ZoneId utc) {
    Object type = configuration.getSettings().get(MappingSettings.PREFERRED_INSTANT_JDBC_TYPE);
    return String.valueOf(type).matches("(?i)TIMESTAMP|" + SqlTypes.TIMESTAMP) ? localZone() : utc;
  }

  private @Nullable ZoneId offsetTimes(@Nullable ZoneId utc) {
    return switch (storage) {
      case NORMALIZE -> localZone();
      case DEFAULT, NORMALIZE_UTC -> utc;
      case NATIVE, COLUMN, AUTO -> null;
    };
  }

  private ZoneId localZone() {
    return jdbcZone != null ? jdbcZone : ZoneId.systemDefault();
  }

  private boolean hasUtcTimes() {
    return storage == TimeZoneStorageType.DEFAULT || storage == TimeZoneStorageType.NORMALIZE_UTC;
  }

  private boolean keepsOffsets() {
    return dialect.getTimeZoneSupport() == TimeZoneSupport.NATIVE;
  }

  private boolean dropsOffsets() {
    return dialect.getTimeZoneSupport() == TimeZoneSupport.NONE;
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
