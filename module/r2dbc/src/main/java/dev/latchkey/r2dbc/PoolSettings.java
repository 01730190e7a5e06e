package dev.latchkey.r2dbc;

import dev.latchkey.client.RotatingCredentials;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import io.r2dbc.spi.ValidationDepth;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcProperties;

/**
 * Creates a pool with the settings of Spring Boot's pool, which does not expose them.
 *
 * @param values by name, which is the same in the properties and in a URL
 */
record PoolSettings(Function<String, @Nullable Object> values) {

  /** Reads the settings from {@code spring.r2dbc.pool}. */
  static PoolSettings of(R2dbcProperties.Pool properties) {
    BeanWrapper pool = new BeanWrapperImpl(properties);
    return new PoolSettings(
        name -> pool.isReadableProperty(name) ? pool.getPropertyValue(name) : null);
  }

  /** Reads the settings from the options of an {@code r2dbc:pool:} URL. */
  static PoolSettings of(ConnectionFactoryOptions options) {
    return new PoolSettings(name -> options.getValue(Option.valueOf(name)));
  }

  ConnectionFactory pool(ConnectionFactory factory, RotatingCredentials credentials) {
    return RotatingConnectionPool.of(factory, credentials, this::apply);
  }

  @SuppressWarnings("unchecked") // the options of the two callbacks have this type
  private void apply(ConnectionPoolConfiguration.Builder builder) {
    set("acquireRetry", Integer.class, builder::acquireRetry);
    set("backgroundEvictionInterval", Duration.class, builder::backgroundEvictionInterval);
    set("initialSize", Integer.class, builder::initialSize);
    set("maxAcquireTime", Duration.class, builder::maxAcquireTime);
    set("maxCreateConnectionTime", Duration.class, builder::maxCreateConnectionTime);
    set("maxIdleTime", Duration.class, builder::maxIdleTime);
    set("maxLifeTime", Duration.class, builder::maxLifeTime);
    set("maxSize", Integer.class, builder::maxSize);
    set("maxValidationTime", Duration.class, builder::maxValidationTime);
    set("minIdle", Integer.class, builder::minIdle);
    set("poolName", String.class, builder::name);
    set("postAllocate", Function.class, builder::postAllocate);
    set("preRelease", Function.class, builder::preRelease);
    set("registerJmx", Boolean.class, builder::registerJmx);
    set("validationDepth", ValidationDepth.class, builder::validationDepth);
    set("validationQuery", String.class, builder::validationQuery);
  }

  private <T> void set(String name, Class<T> type, Consumer<T> setter) {
    Object value = values.apply(name);
    if (value != null && !value.toString().isBlank()) {
      setter.accept(
          Objects.requireNonNull(
              ApplicationConversionService.getSharedInstance().convert(value, type)));
    }
  }
}
