package dev.latchkey.action.internal;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** Keeps the startup of an action from wiping what the running instances use. */
final class SharedResources implements BeanPostProcessor {

  static final String FACTORY_BEAN = "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";

  static final List<String> SCHEMA_SETTINGS =
      List.of("hibernate.hbm2ddl.auto", "jakarta.persistence.schema-generation.database.action");

  private static final Set<String> WIPING =
      Set.of("create", "create-drop", "drop", "drop-and-create", "truncate");

  /**
   * The properties that enable SQL scripts, which often drop their tables first. A database in
   * memory still needs them.
   */
  private static final List<String> SCRIPTS =
      List.of("spring.sql.init.mode", "spring.quartz.jdbc.initialize-schema");

  private final Class<?> factoryBean;

  private SharedResources(Class<?> factoryBean) {
    this.factoryBean = factoryBean;
  }

  static void protect(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    Map<String, Object> overrides = new HashMap<>();
    overrides.put("spring.liquibase.drop-first", "false");
    overrides.put(
        "spring.pid.file",
        Path.of(System.getProperty("java.io.tmpdir"), "latchkey-" + UUID.randomUUID() + ".pid")
            .toString());
    MapPropertySource source = new MapPropertySource("latchkeyAction", overrides);
    environment.getPropertySources().addFirst(source);
    context.addBeanFactoryPostProcessor(
        beans -> { // when all property sources are known
          Map<String, Object> all = new HashMap<>(overrides);
          all.putAll(onlyEmbedded(SCRIPTS, environment));
          environment.getPropertySources().addFirst(new MapPropertySource(source.getName(), all));
        });
    ClassLoader loader = context.getClassLoader();
    if (ClassUtils.isPresent(FACTORY_BEAN, loader)) {
      context
          .getBeanFactory()
          .addBeanPostProcessor(
              new SharedResources(ClassUtils.resolveClassName(FACTORY_BEAN, loader)));
    }
  }

  /** Returns the values that limit modes of initialization to a database in memory. */
  static Map<String, String> onlyEmbedded(List<String> modes, ConfigurableEnvironment environment) {
    return modes.stream()
        .filter(name -> "always".equalsIgnoreCase(environment.getProperty(name, "").strip()))
        .collect(Collectors.toMap(name -> name, name -> "embedded"));
  }

  /** Changes the factory, not the property, since an application may set the value in its code. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (factoryBean.isInstance(bean)) {
      BeanWrapperImpl factory = new BeanWrapperImpl(bean);
      for (String setting : SCHEMA_SETTINGS) {
        String path = "jpaPropertyMap[%s]".formatted(setting);
        String value = String.valueOf(factory.getPropertyValue(path));
        if (WIPING.contains(value.strip().toLowerCase(Locale.ROOT).replace('_', '-'))) {
          LoggerFactory.getLogger(SharedResources.class)
              .warn(
                  "{} is {}, which can delete rows. This action uses update instead",
                  setting,
                  value);
          factory.setPropertyValue(path, "update");
        }
      }
    }
    return bean;
  }
}
