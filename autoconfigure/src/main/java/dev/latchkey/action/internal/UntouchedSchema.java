package dev.latchkey.action.internal;

import dev.latchkey.backup.internal.DatabaseAddress;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Decides what an action or a training run may do to a schema. Its jar may be newer than the
 * deployed application, so it neither migrates nor validates a database, except in development, in
 * memory, and in a drill. Even there, it wipes no table that an instance may use.
 *
 * <p>This class changes the beans of the tools instead of their properties. That also covers the
 * beans that an application defines itself, and keeps those that it injects.
 */
final class UntouchedSchema implements BeanPostProcessor {

  private static final String HIBERNATE =
      "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";

  private static final List<String> DDL_AUTO =
      List.of("hibernate.hbm2ddl.auto", "jakarta.persistence.schema-generation.database.action");

  private static final Set<String> WIPING =
      Set.of("create", "create-drop", "drop", "drop-and-create", "truncate");

  private static final String FLYWAY = "org.flywaydb.core.Flyway";

  private static final String FLYWAY_INITIALIZER =
      "org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer";

  private static final List<String> LIQUIBASE =
      List.of(
          "liquibase.integration.spring.SpringLiquibase",
          "liquibase.integration.spring.MultiTenantSpringLiquibase");

  /** The properties that let a library create its own tables in any database. */
  private static final List<String> TABLES =
      List.of(
          "latchkey.store.jdbc.initialize-schema",
          "spring.batch.jdbc.initialize-schema",
          "spring.integration.jdbc.initialize-schema",
          "spring.session.jdbc.initialize-schema");

  /** The properties that enable SQL scripts, which often drop their tables first. */
  private static final List<String> SCRIPTS =
      List.of("spring.sql.init.mode", "spring.quartz.jdbc.initialize-schema");

  private static final String MONGO_INDEXES = "spring.data.mongodb.auto-index-creation";

  private final Set<String> skipped = new ConcurrentSkipListSet<>();
  private final ConfigurableApplicationContext context;
  private final boolean mayMigrate;

  private UntouchedSchema(ConfigurableApplicationContext context, boolean mayMigrate) {
    this.context = context;
    this.mayMigrate = mayMigrate;
  }

  /** Protects the databases of a context. A drill has a copy, which it may migrate. */
  static UntouchedSchema protect(ConfigurableApplicationContext context, boolean isDrill) {
    UntouchedSchema schema =
        new UntouchedSchema(
            context, isDrill || ProcessKind.usesDevelopersStore(context.getEnvironment()));
    context.getBeanFactory().addBeanPostProcessor(schema);
    schema.skipTables(); // a lookup can open the store before any bean exists
    context.addBeanFactoryPostProcessor(
        _ -> { // when all property sources are known
          schema.skipTables();
          SCRIPTS.forEach(schema::limitToMemory);
        });
    return schema;
  }

  /** Returns the sentence for the result; empty if the application has nothing to skip. */
  Optional<String> note() {
    return skipped.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "This action leaves the database's schema alone, so it has skipped %s."
                .formatted(String.join(" and ", skipped)));
  }

  private void skipTables() {
    if (mayMigrate) {
      return;
    }
    TABLES.forEach(this::limitToMemory);
    if (context.getEnvironment().getProperty(MONGO_INDEXES, Boolean.class, false)) {
      override(MONGO_INDEXES, "false");
      skipped.add("the creation of MongoDB's indexes");
    }
  }

  private void limitToMemory(String mode) {
    if ("always".equalsIgnoreCase(context.getEnvironment().getProperty(mode, "").strip())) {
      override(mode, "embedded");
    }
  }

  private void override(String property, String value) {
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("latchkeySchema:" + property, Map.of(property, value)));
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (isA(FLYWAY_INITIALIZER, bean)) {
      return skipInitializer(bean);
    }
    if (isA(FLYWAY, bean)) {
      skipInitMethod(bean, name);
    } else if (LIQUIBASE.stream().anyMatch(type -> isA(type, bean))) {
      skipLiquibase(bean);
    } else if (isA(HIBERNATE, bean)) {
      skipHibernate(new BeanWrapperImpl(bean));
    }
    return bean;
  }

  private static boolean isA(String type, Object bean) {
    return classOf(type, bean).isPresent();
  }

  private static Optional<Class<?>> classOf(String type, Object bean) {
    return Stream.<Class<?>>iterate(bean.getClass(), it -> it != null, Class::getSuperclass)
        .filter(it -> it.getName().equals(type))
        .findFirst();
  }

  /** Returns an initializer whose strategy does nothing, since the strategy is a final field. */
  private Object skipInitializer(Object initializer) {
    Object flyway = new DirectFieldAccessor(initializer).getPropertyValue("flyway");
    if (flyway == null || !skipsFlyway(flyway)) {
      return initializer;
    }
    Class<?> type = classOf(FLYWAY_INITIALIZER, initializer).orElseThrow();
    Class<?> strategy =
        ClassUtils.resolveClassName(
            type.getPackageName() + ".FlywayMigrationStrategy", type.getClassLoader());
    Constructor<?> constructor =
        Optional.ofNullable(
                ClassUtils.getConstructorIfAvailable(
                    type, classOf(FLYWAY, flyway).orElseThrow(), strategy))
            .orElseThrow();
    return BeanUtils.instantiateClass(
        constructor,
        flyway,
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {strategy}, (proxy, method, args) -> null));
  }

  /** A further database often has a bean with {@code initMethod = "migrate"}. */
  private void skipInitMethod(Object flyway, String name) {
    if (context.getBeanFactory().containsBeanDefinition(name)
        && context.getBeanFactory().getMergedBeanDefinition(name)
            instanceof AbstractBeanDefinition definition
        && definition.getInitMethodName() != null
        && skipsFlyway(flyway)) {
      definition.setInitMethodName(null);
    }
  }

  private boolean skipsFlyway(Object flyway) {
    return skips(
        "Flyway", new BeanWrapperImpl(flyway).getPropertyValue("configuration.dataSource"));
  }

  private void skipLiquibase(Object liquibase) {
    DirectFieldAccessor fields = new DirectFieldAccessor(liquibase);
    fields.setPropertyValue("dropFirst", false);
    if (Boolean.TRUE.equals(fields.getPropertyValue("shouldRun"))
        && skips("Liquibase", fields.getPropertyValue("dataSource"))) {
      fields.setPropertyValue("shouldRun", false);
    }
  }

  /** The vendor adapter adds the setting of {@code generate-ddl} if the factory has none. */
  private void skipHibernate(BeanWrapperImpl factory) {
    boolean hasAdapter = factory.getPropertyValue("jpaVendorAdapter") != null;
    for (String setting : DDL_AUTO) {
      String path = "jpaPropertyMap[%s]".formatted(setting);
      Object value = factory.getPropertyValue(path);
      if (value == null && hasAdapter) {
        value = factory.getPropertyValue("jpaVendorAdapter." + path);
      }
      String action =
          Objects.toString(value, "none").strip().toLowerCase(Locale.ROOT).replace('_', '-');
      if (!action.equals("none")
          && skips("Hibernate's ddl-auto", factory.getPropertyValue("dataSource"))) {
        factory.setPropertyValue(path, "none");
      } else if (WIPING.contains(action)) {
        factory.setPropertyValue(path, "update");
      }
    }
  }

  private boolean skips(String tool, @Nullable Object database) {
    if (mayMigrate || (database instanceof DataSource source && isInMemory(source))) {
      return false;
    }
    skipped.add(tool);
    return true;
  }

  /** Connects only if the data source does not expose its URL. The login may be invented. */
  private static boolean isInMemory(DataSource database) {
    BeanWrapperImpl settings = new BeanWrapperImpl(database);
    for (String name : List.of("jdbcUrl", "url")) {
      if (settings.isReadableProperty(name)
          && settings.getPropertyValue(name) instanceof String url) {
        return DatabaseAddress.isInMemory(url);
      }
    }
    try (Connection connection = database.getConnection()) {
      return DatabaseAddress.isInMemory(String.valueOf(connection.getMetaData().getURL()));
    } catch (SQLException | RuntimeException ex) {
      return false; // a bean that needs the database reports the failure
    }
  }
}
