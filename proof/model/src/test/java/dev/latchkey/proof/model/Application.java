package dev.latchkey.proof.model;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.internal.AttentionMetrics;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationHealthAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationMetricsAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.test.internal.ShownProblems;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/**
 * The application of which a sequence runs instances.
 *
 * @param key the file of the key-encryption key
 * @param automatic whether it also rotates, re-encrypts and destroys keys without an operator
 * @param more further properties
 */
record Application(Database database, Path key, boolean automatic, List<String> more) {

  Application(Database database, Path key, boolean automatic) {
    this(database, key, automatic, List.of());
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    JdbcStoreAutoConfiguration.class,
    FieldCipherAutoConfiguration.class,
    EncryptedEntitiesAutoConfiguration.class,
    ReencryptionAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    EndpointAutoConfiguration.class,
    RotationEndpointAutoConfiguration.class,
    RotationHealthAutoConfiguration.class,
    RotationMetricsAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class
  })
  static class Beans {

    @Bean
    ShownProblems shownProblems(
        RotationEndpoint endpoint, RotationHealthIndicator health, AttentionMetrics gauge) {
      return new ShownProblems(
          () -> endpoint.rotation().attention(), health, ShownProblems.registryOf(gauge));
    }
  }

  Instance start(String name, List<Table> tables) {
    return startWith(
        name, tables, tables.stream().map(table -> table.entity.getName()).toArray(String[]::new));
  }

  /** Starts an instance with one entity. */
  Instance startWithOnly(String name, Class<?> entity) {
    return startWith(name, List.of(), entity.getName());
  }

  private Instance startWith(String name, List<Table> tables, String... entities) {
    Wire wire = new Wire(database.pool());
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    properties().and(more).applyTo(context);
    context.register(Beans.class);
    context.registerBean(DataSource.class, () -> wire);
    context.registerBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(entities));
    context.getBeanFactory().addBeanPostProcessor(new SetClock(database));
    context.refresh();
    Instance instance = new Instance(name, tables, context, wire);
    instance.stopPolling();
    instance.refresh();
    return instance;
  }

  private TestPropertyValues properties() {
    TestPropertyValues properties =
        TestPropertyValues.of(
            "latchkey.owner=" + Instance.OWNER,
            "latchkey.store.type=jdbc",
            "latchkey.kms.type=file",
            "latchkey.store.file.key=" + key,
            // the sequence decides when an instance polls
            "latchkey.refresh.interval=1h",
            // the checks read all rows, which would otherwise protect their keys
            "latchkey.rotation.recent-use=0s",
            // these stand for a dump outside of the database
            "latchkey.reencryption.unsearched-tables=customer_dump,invoice_dump,member_dump",
            "latchkey.keysets.values.template=AES256_GCM",
            "latchkey.keysets.indexes.template=HMAC_SHA256_PRF",
            "management.endpoints.web.exposure.include=rotation",
            "spring.jpa.hibernate.ddl-auto=none",
            "spring.jpa.properties.hibernate.jdbc.batch_size=500");
    for (String keyset : automatic ? Column.KEYSETS : List.<String>of()) {
      String prefix = "latchkey.keysets." + keyset;
      properties =
          properties.and(
              prefix + ".reencrypt=after-rotation",
              prefix + ".rotation.period=15d",
              prefix + ".rotation.decrypt-for=1d",
              prefix + ".rotation.destroy-after=7d");
    }
    return properties;
  }

  /** Sets the clock of an instance to that of the store, before the keysets open. */
  private record SetClock(Database database) implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (bean instanceof ApplicationTime time) {
        time.advance(database.ahead());
      }
      return bean;
    }
  }
}
