package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.MultiTenancySettings;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.hibernate.context.spi.TenantSchemaMapper;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** Whatever encrypts is counted, or its keys are not destroyed. */
@Tag("slow")
class CountingTests {

  private static final String TABLE =
      "create table %sinvoice (id bigint primary key, iban varchar)";

  @TempDir Path keys;

  private final Schema main = Database.H2.create().execute(TABLE.formatted(""));
  private final Schema other = Database.H2.create().execute(TABLE.formatted(""));

  @Entity(name = "invoice")
  static class Invoice {
    @Id Long id = 1L;

    @Encrypted("customers")
    String iban = "DE02";
  }

  private static DataSource source(Schema schema) {
    return new DriverManagerDataSource(schema.url(), schema.user(), "");
  }

  private LocalContainerEntityManagerFactoryBean second(
      ApplicationContext context, boolean hasDataSource) {
    Map<String, Object> settings = new HashMap<>();
    context
        .getBeanProvider(HibernatePropertiesCustomizer.class)
        .forEach(each -> each.customize(settings));
    LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
    if (hasDataSource) {
      factory.setDataSource(source(other));
    } else {
      settings.put("jakarta.persistence.jdbc.url", other.url());
      settings.put("jakarta.persistence.jdbc.user", other.user());
    }
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.setManagedTypes(PersistenceManagedTypes.of(Invoice.class.getName()));
    factory.setJpaPropertyMap(settings);
    return factory;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void countsAFactoryThatIsLazyAndNoDefaultCandidate(boolean hasDataSource) {
    ApplicationContextRunner version =
        version(main, keys, Invoice.class)
            .withInitializer(
                context ->
                    ((GenericApplicationContext) context)
                        .registerBean(
                            "archive",
                            LocalContainerEntityManagerFactoryBean.class,
                            () -> second(context, hasDataSource),
                            bean -> {
                              ((AbstractBeanDefinition) bean).setDefaultCandidate(false);
                              bean.setLazyInit(true);
                            }));
    run(
        version,
        application -> {
          EntityManagerFactory archive =
              application.context().getBean("archive", EntityManagerFactory.class);
          assertKeepsTheRowOf(archive, application);
        });
  }

  @Test
  void countsAFactoryThatIsCreatedAfterStartup() {
    run(
        version(main, keys, Invoice.class),
        application -> {
          LocalContainerEntityManagerFactoryBean late = second(application.context(), true);
          late.afterPropertiesSet();
          assertKeepsTheRowOf(late.getObject(), application);
          late.destroy();
        });
  }

  private static void assertKeepsTheRowOf(EntityManagerFactory factory, Application application) {
    factory.runInTransaction(entities -> entities.persist(new Invoice()));
    long old = application.rotate("customers");
    assertThat(refusal(() -> application.destroy("customers", old)))
        .hasMessageContaining("1 rows of invoice.iban");

    assertThat(application.reencrypt("customers").reencrypted()).isOne();
    application.destroy("customers", old);

    Invoice read = factory.callInTransaction(entities -> entities.find(Invoice.class, 1L));
    assertThat(read.iban).isEqualTo("DE02");
  }

  /** The setting by which Hibernate finds the rows of the tenants A and B. */
  static Stream<Named<Function<CountingTests, Map<String, Object>>>> tenancies() {
    return Stream.of(
        Named.of("a database each", CountingTests::databases),
        Named.of("a schema each", CountingTests::schemas));
  }

  private Map<String, Object> databases() {
    return Map.of(
        MultiTenancySettings.MULTI_TENANT_CONNECTION_PROVIDER,
        new AbstractDataSourceBasedMultiTenantConnectionProviderImpl<Object>() {
          @Override
          protected DataSource selectAnyDataSource() {
            return source(main);
          }

          @Override
          protected DataSource selectDataSource(Object tenant) {
            return source(tenant.equals("A") ? main : other);
          }
        });
  }

  private Map<String, Object> schemas() {
    main.execute(
        "create schema a", "create schema b", TABLE.formatted("a."), TABLE.formatted("b."));
    TenantSchemaMapper<Object> mapper = Object::toString;
    return Map.of(MultiTenancySettings.MULTI_TENANT_SCHEMA_MAPPER, mapper);
  }

  @ParameterizedTest
  @MethodSource("tenancies")
  void endsAKeyOnlyWhenTheTenantsAreDeclared(Function<CountingTests, Map<String, Object>> tenancy) {
    Map<String, Object> setting = tenancy.apply(this);
    ApplicationContextRunner version =
        version(main, keys, Invoice.class)
            .withBean(HibernatePropertiesCustomizer.class, () -> all -> all.putAll(setting));
    long[] old = new long[1];
    run(
        version,
        application -> {
          try (Session session = as("B", application.factory())) {
            session.inTransaction(transaction -> session.persist(new Invoice()));
          }
          old[0] = application.rotate("customers");

          assertThat(application.reencrypt("customers").complete()).isFalse();
          assertThat(refusal(() -> application.destroy("customers", old[0])).toString())
              .contains("invoice.iban", "Tenants");
        });
    run(
        version.withBean(
            Tenants.class, () -> Tenants.of(() -> List.of("A", "B"), (name, task) -> task.run())),
        application -> {
          application.awaitReencryption("customers");
          application.destroy("customers", old[0]);

          try (Session session = as("B", application.factory())) {
            assertThat(session.find(Invoice.class, 1L).iban).isEqualTo("DE02");
          }
        });
  }

  @Entity(name = "invoice")
  static class IndexedInvoice {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String iban;
  }

  @Test
  void refusesOnlyTheSearchesOfAnUndeclaredTenantWhoseRowsLackTheirIndex() {
    run(version(other, keys, Invoice.class), application -> application.save(new Invoice()));
    Stream.of(main, other)
        .forEach(it -> it.execute("alter table invoice add iban_index varbinary(21)"));
    run(
        version(main, keys, IndexedInvoice.class)
            .withBean(HibernatePropertiesCustomizer.class, () -> all -> all.putAll(databases())),
        application -> {
          String search = "select id from invoice where iban = 'DE02'";
          try (Session sound = as("A", application.factory());
              Session unindexed = as("B", application.factory())) {
            assertThat(refusal(() -> unindexed.createQuery(search, Long.class).list()))
                .hasMessageContaining("no index yet");
            assertThat(sound.createQuery(search, Long.class).list()).isEmpty();
          }
        });
  }

  @Test
  void keepsAKeyForRowsOfTheDefaultTenant() {
    Map<String, Object> setting = new HashMap<>(databases());
    setting.put(
        MultiTenancySettings.MULTI_TENANT_IDENTIFIER_RESOLVER,
        new CurrentTenantIdentifierResolver<String>() {
          @Override
          public String resolveCurrentTenantIdentifier() {
            return "default";
          }

          @Override
          public boolean validateExistingCurrentSessions() {
            return false;
          }
        });
    run(
        version(main, keys, Invoice.class)
            .withBean(HibernatePropertiesCustomizer.class, () -> all -> all.putAll(setting))
            .withBean(
                Tenants.class, () -> Tenants.of(() -> List.of("A"), (name, task) -> task.run())),
        application -> {
          application.save(new Invoice());
          long old = application.rotate("customers");

          assertThat(refusal(() -> application.destroy("customers", old)))
              .hasMessageContaining(
                  "the default tenant of the DataSource belongs to no declared tenant");
        });
  }

  private static Session as(Object tenant, SessionFactory factory) {
    return factory.withOptions().tenantIdentifier(tenant).openSession();
  }
}
