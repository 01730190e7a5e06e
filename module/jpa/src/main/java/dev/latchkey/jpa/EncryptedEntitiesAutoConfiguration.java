package dev.latchkey.jpa;

import dev.latchkey.autoconfigure.internal.ChecksAbsentKeysets;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.internal.EncryptedTypes;
import dev.latchkey.fields.internal.mapping.GeneratedRepositories;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.watch.EncryptedColumns;
import dev.latchkey.jpa.internal.EncryptedAttributes;
import dev.latchkey.jpa.internal.EncryptedFactories;
import dev.latchkey.jpa.query.internal.GuardedTranslatorFactory;
import dev.latchkey.jpa.query.internal.RepositoryMethods;
import dev.latchkey.key.rotation.RotationEvent;
import dev.latchkey.reencryption.ReencryptionSource;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.cfg.QuerySettings;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.EventListener;
import org.springframework.core.io.ResourceLoader;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactoryBean;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.util.ClassUtils;

/**
 * Auto-configuration of {@code @Encrypted} attributes of JPA entities.
 *
 * @since 0.1
 */
@AutoConfiguration(
    after = FieldCipherAutoConfiguration.class,
    before = HibernateJpaAutoConfiguration.class)
@ConditionalOnClass(HibernatePropertiesCustomizer.class)
@ConditionalOnBean(FieldCiphers.class)
public final class EncryptedEntitiesAutoConfiguration {

  private final EncryptedFactories factories;

  EncryptedEntitiesAutoConfiguration(ListableBeanFactory beans) {
    this.factories =
        new EncryptedFactories(
            () ->
                beans
                    .getBeansOfType(EntityManagerFactory.class, false, true)
                    .values()
                    .forEach(EntityManagerFactory::getProperties),
            beans.getBeanNamesForType(AbstractEntityManagerFactoryBean.class, false, false).length
                    == 1
                && beans.getBeanNamesForType(ChecksAbsentKeysets.class, false, false).length == 1
                && beans.getBeanNamesForType(Tenants.class, false, false).length == 0,
            new EncryptedColumns(beans));
  }

  /**
   * Each session factory gets its own, since it has its own entities. Hibernate may start in the
   * background, where it could not create the beans of the checks.
   */
  @Bean
  @DependsOn({"latchkeyWriteChecks", "latchkeyKnownRows"})
  HibernatePropertiesCustomizer latchkeyEncryptedTypes(
      ColumnCiphers ciphers, BlindIndexes indexes) {
    return settings -> {
      settings.put(EncryptedTypes.SETTING, new EncryptedAttributes(ciphers, indexes, factories));
      settings.put(
          QuerySettings.SEMANTIC_QUERY_TRANSLATOR, GuardedTranslatorFactory.class.getName());
    };
  }

  /** When the tables exist. */
  @Bean
  SmartInitializingSingleton latchkeyEncryptedColumns() {
    return factories::check;
  }

  @Bean
  static ChecksAbsentKeysets latchkeyEntityRowsCheck() {
    return new ChecksAbsentKeysets();
  }

  /** Every encrypted attribute can be re-encrypted, and keeps keys in use. */
  @Bean
  ReencryptionSource latchkeyEncryptedAttributes() {
    return factories::reencryptions;
  }

  @EventListener
  void on(RotationEvent.KeyStateChanged event) {
    factories.evict(event.keyset().name());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(JpaRepositoryFactoryBean.class)
  static class Repositories {

    @Bean
    static RepositoryMethods latchkeyRepositoryMethods(
        ObjectProvider<EncryptedEntitiesAutoConfiguration> entities) {
      return new RepositoryMethods(() -> entities.getObject().factories);
    }

    @Bean
    static GeneratedRepositories latchkeyGeneratedJpaRepositories(
        ObjectProvider<PersistenceManagedTypes> entities, ResourceLoader classes) {
      return new GeneratedRepositories(
          "jpa",
          () ->
              entities.stream()
                  .flatMap(each -> each.getManagedClassNames().stream())
                  .map(each -> ClassUtils.resolveClassName(each, classes.getClassLoader())));
    }
  }
}
