package dev.latchkey.jpa.mapping;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import jakarta.persistence.Cacheable;
import jakarta.persistence.CheckConstraint;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.SecondaryTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.cache.Cache.Entry;
import javax.cache.Caching;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.TenantId;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.hibernate.envers.query.AuditEntity;
import org.hibernate.envers.query.AuditQuery;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Encrypted attributes in every place where Hibernate can store an attribute. */
class MappingTests {

  @Entity
  @Audited
  @Cacheable
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
  @Inheritance(strategy = InheritanceType.JOINED)
  @SecondaryTable(name = "details")
  static class Person {
    @Id Long id;

    String city;

    @Encrypted("customers")
    String name;

    @Column(table = "details")
    @Encrypted("customers")
    String diagnosis;
  }

  @Entity
  @Audited
  static class Doctor extends Person {
    @Encrypted("customers")
    Integer salary;
  }

  @Entity
  @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
  abstract static class Vehicle {
    @Id Long id;

    String color;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "plateIndex", keyset = "index"))
    String plate;

    byte[] plateIndex;
  }

  @Entity
  @DynamicUpdate
  static class Car extends Vehicle {}

  @Embeddable
  static class Address {
    @Encrypted("customers")
    String street;
  }

  record Tags(List<String> names) {}

  @Embeddable
  static class Contact {
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "phoneIndex", keyset = "index"))
    String phone;

    byte[] phoneIndex;
  }

  @Entity
  static class Firm {
    @Id Long id = 1L;
    String city;
    Contact contact;

    @Encrypted("customers")
    Tags tags = new Tags(new ArrayList<>());

    /** Bean Validation adds the same to the column for {@code @Size} and {@code @Min}. */
    @Column(length = 34, check = @CheckConstraint(constraint = "employees >= 0"))
    @Encrypted("customers")
    Integer employees = 3;

    @Column(updatable = false)
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "taxIndex", keyset = "index"))
    String tax = "secret tax";

    byte[] taxIndex;
  }

  @Entity
  static class House {
    @Id Long id;
    Address address = new Address();
  }

  @Entity(name = "Device")
  static class Device {
    private Long id;
    private LocalDate bought;

    @Id
    Long getId() {
      return id;
    }

    void setId(Long id) {
      this.id = id;
    }

    @Encrypted("customers")
    LocalDate getBought() {
      return bought;
    }

    void setBought(LocalDate bought) {
      this.bought = bought;
    }
  }

  @Entity(name = "Invoice")
  static class Invoice {
    @Id Long id;
    @TenantId String tenant;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "ibanIndex", keyset = "index"))
    String iban;

    byte[] ibanIndex;
  }

  private final ApplicationContextRunner application =
      Entities.with(Person.class, Doctor.class)
          .withPropertyValues(
              "spring.jpa.properties.hibernate.cache.region.factory_class=jcache",
              "spring.jpa.properties.hibernate.javax.cache.missing_cache_strategy=create");

  private static Doctor doctor(long id) {
    Doctor doctor = new Doctor();
    doctor.id = id;
    doctor.name = "secret name";
    doctor.diagnosis = "secret diagnosis";
    doctor.salary = 1234;
    return doctor;
  }

  @Test
  void readsWhatItWroteInAllTables() {
    application.run(
        context -> {
          SessionFactory factory =
              context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
          factory.inTransaction(session -> session.persist(doctor(1)));
          factory.inTransaction(session -> session.merge(doctor(1)).name = "secret other");
          factory.inStatelessTransaction(session -> session.insert(doctor(2)));
          factory.inStatelessTransaction(
              session -> {
                Doctor second = (Doctor) session.get(Person.class, 2L);
                second.salary = 5;
                session.update(second);
              });

          factory.inTransaction(
              session -> {
                Doctor first = session.find(Doctor.class, 1L);
                session.refresh(first);
                assertThat(first.name).isEqualTo("secret other");
                assertThat(first.diagnosis).isEqualTo("secret diagnosis");
                assertThat(session.find(Doctor.class, 2L).salary).isEqualTo(5);
                Doctor before = AuditReaderFactory.get(session).find(Doctor.class, 1L, 1);
                assertThat(before.name).isEqualTo("secret name");
                assertThat(before.salary).isEqualTo(1234);
              });
          factory.inTransaction(
              session -> assertThat(session.find(Doctor.class, 1L).name).isEqualTo("secret other"));
          assertThat(cached()).contains("lk:").doesNotContain("secret");
        });
  }

  /** The second-level cache, as it would be written to a disk or sent to another node. */
  private static String cached() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream output = new ObjectOutputStream(bytes)) {
      for (Object entry :
          Caching.getCachingProvider().getCacheManager().getCache(Person.class.getName())) {
        output.writeObject(((Entry<?, ?>) entry).getValue());
      }
    }
    return bytes.toString(ISO_8859_1);
  }

  @Test
  void keepsKeysInUseUntilAllTablesAreReencrypted() {
    application.run(
        context -> {
          SessionFactory factory =
              context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
          factory.inTransaction(session -> session.persist(doctor(1)));
          Rotator rotator = context.getBean(RotationService.class).find("customers").orElseThrow();
          long old = rotator.status().metadata().active().id();
          rotator.perform(KeyAction.ROTATE, null, true, "unknown");
          List<Reencryption<?>> tables = context.getBean(ReencryptionSource.class).reencryptions();

          assertThat(tables)
              .extracting(Reencryption::what)
              .map(what -> what.toLowerCase().replaceAll("^rows of (mapping_tests\\$)?", ""))
              .containsExactlyInAnyOrder(
                  "person.name",
                  "details.diagnosis",
                  "doctor.salary",
                  "person_aud.name",
                  "details_aud.diagnosis",
                  "doctor_aud.salary");
          for (Reencryption<?> table : tables) {
            assertThatExceptionOfType(RotationRefusedException.class)
                .isThrownBy(
                    () -> rotator.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"))
                .withMessageContaining("are still encrypted with key " + old);
            assertThat(table.run().reencrypted()).as(table.what()).isOne();
          }
          rotator.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
          factory.inTransaction(
              session -> assertThat(session.find(Doctor.class, 1L).salary).isEqualTo(1234));
        });
  }

  @Test
  void readsCachedEntitiesWhenTheirKeyHasEnded() {
    application
        .withPropertyValues("latchkey.rotation.recent-use=0s")
        .run(
            context -> {
              SessionFactory factory =
                  context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
              factory.inTransaction(session -> session.persist(doctor(1)));
              factory.inTransaction(session -> session.find(Doctor.class, 1L));
              assertThat(factory.getCache().containsEntity(Doctor.class, 1L)).isTrue();

              Rotator rotator =
                  context.getBean(RotationService.class).find("customers").orElseThrow();
              endKey(rotator, context);

              factory.inTransaction(
                  session -> assertThat(session.find(Doctor.class, 1L).salary).isEqualTo(1234));
            });
  }

  @Test
  void reencryptsRowsOfAllTenants() {
    withIndex(
        List.of(Invoice.class),
        (factory, context) -> {
          for (long id = 1; id <= 2; id++) {
            Invoice invoice = new Invoice();
            invoice.id = id;
            invoice.iban = "DE0" + id;
            as("tenant " + id, factory, session -> session.persist(invoice));
          }
          for (String keyset : List.of("customers", "index")) {
            endKey(context.getBean(RotationService.class).find(keyset).orElseThrow(), context);
          }
          as(
              "tenant 2",
              factory,
              session -> {
                assertThat(session.find(Invoice.class, 1L)).isNull();
                assertThat(session.find(Invoice.class, 2L).iban).isEqualTo("DE02");
                assertThat(
                        session
                            .createSelectionQuery(
                                "from Invoice where ibanIndex in :index", Invoice.class)
                            .setParameterList(
                                "index", context.getBean(BlindIndexes.class).of("index").of("DE02"))
                            .getResultList())
                    .hasSize(1);
              });
        });
  }

  @Test
  void endsAKeyWhenOnlyReindexingDecryptedWithIt() {
    withIndex(
        List.of(Invoice.class),
        (factory, context) -> {
          Invoice invoice = new Invoice();
          invoice.id = 1L;
          invoice.iban = "DE01";
          as("tenant", factory, session -> session.persist(invoice));
          RotationService keysets = context.getBean(RotationService.class);
          endKey(keysets.find("index").orElseThrow(), context);

          Rotator customers = keysets.find("customers").orElseThrow();
          assertThatNoException().isThrownBy(() -> endKey(customers, context));
        });
  }

  /** Runs a test with entities that have a blind index. */
  private static void withIndex(
      List<Class<?>> entities, BiConsumer<SessionFactory, ApplicationContext> test) {
    Entities.with(entities.toArray(Class<?>[]::new))
        .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF")
        .run(
            context ->
                test.accept(
                    context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class),
                    context));
  }

  private static void as(String tenant, SessionFactory factory, Consumer<Session> work) {
    try (Session session = factory.withOptions().tenantIdentifier((Object) tenant).openSession()) {
      session.inTransaction(transaction -> work.accept(session));
    }
  }

  /** As operators do it. */
  private static void endKey(Rotator rotator, ApplicationContext context) {
    long old = rotator.status().metadata().active().id();
    rotator.perform(KeyAction.ROTATE, null, true, "unknown");
    context.getBean(ReencryptionSource.class).reencryptions().forEach(Reencryption::run);
    rotator.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
  }

  @Test
  void reencryptsSubclassesWithTablesOfTheirOwn() {
    vehicles(
        (factory, context) -> {
          for (String keyset : List.of("customers", "index")) {
            endKey(context.getBean(RotationService.class).find(keyset).orElseThrow(), context);
          }
          factory.inTransaction(
              session -> assertThat(session.find(Vehicle.class, 1L).plate).isEqualTo("B-1"));
          assertThat(indexed("B-1", context)).isOne();
        });
  }

  @Test
  void keepsTheIndexOfWhatAnotherTransactionWrote() {
    vehicles(
        (factory, context) -> {
          factory.inTransaction(
              session -> {
                Car car = session.find(Car.class, 1L);
                factory.inTransaction(other -> other.find(Car.class, 1L).plate = "B-2");
                car.color = "red";
              });
          factory.inTransaction(
              session -> assertThat(session.find(Car.class, 1L).plate).isEqualTo("B-2"));
          assertThat(indexed("B-2", context)).isOne();

          Car merged = new Car();
          merged.id = 1L;
          merged.plate = "B-2";
          factory.inTransaction(session -> session.merge(merged));
          assertThat(indexed("B-2", context)).isOne();
        });
  }

  private static long indexed(String plate, ApplicationContext context) {
    return context
        .getBean(JdbcClient.class)
        .sql("select count(*) from mapping_tests$car where plate_index in (:index)")
        .param("index", context.getBean(BlindIndexes.class).of("index").of(plate))
        .query(Long.class)
        .single();
  }

  private static void vehicles(BiConsumer<SessionFactory, ApplicationContext> test) {
    withIndex(
        List.of(Vehicle.class, Car.class),
        (factory, context) -> {
          Car car = new Car();
          car.id = 1L;
          car.plate = "B-1";
          factory.inTransaction(session -> session.persist(car));
          test.accept(factory, context);
        });
  }

  @Test
  void writesWhatChangedInsideOfARecord() {
    firm(
        (factory, context) -> {
          factory.inTransaction(session -> session.find(Firm.class, 1L).tags.names().add("new"));

          factory.inTransaction(
              session ->
                  assertThat(session.find(Firm.class, 1L).tags.names()).containsExactly("new"));
        });
  }

  @Test
  void createsColumnsForCiphertextsAlthoughPlaintextIsConstrained() {
    firm(
        (factory, context) ->
            factory.inTransaction(
                session -> assertThat(session.find(Firm.class, 1L).employees).isEqualTo(3)));
  }

  @Test
  void indexesEmbeddablesThatCanBeNull() {
    firm(
        (factory, context) -> {
          factory.inTransaction(
              session -> {
                Firm firm = session.find(Firm.class, 1L);
                assertThat(firm.contact).isNull();
                firm.contact = new Contact();
                firm.contact.phone = "555";
              });
          factory.inTransaction(
              session -> {
                Firm firm = session.find(Firm.class, 1L);
                assertThat(firm.contact.phoneIndex).isNotNull();
                firm.contact = null;
              });
          factory.inTransaction(
              session -> assertThat(session.find(Firm.class, 1L).contact).isNull());
        });
  }

  @Test
  void keepsTheIndexOfAnAttributeThatIsNotUpdated() {
    firm(
        (factory, context) -> {
          byte[] index = factory.fromTransaction(session -> session.find(Firm.class, 1L).taxIndex);
          factory.inTransaction(
              session -> {
                Firm firm = session.find(Firm.class, 1L);
                firm.tax = "ignored";
                firm.city = "Rome";
              });
          factory.inTransaction(
              session -> {
                assertThat(session.find(Firm.class, 1L).tax).isEqualTo("secret tax");
                assertThat(session.find(Firm.class, 1L).taxIndex).isEqualTo(index);
              });
        });
  }

  private static void firm(BiConsumer<SessionFactory, ApplicationContext> test) {
    withIndex(
        List.of(Firm.class),
        (factory, context) -> {
          factory.inTransaction(session -> session.persist(new Firm()));
          test.accept(factory, context);
        });
  }

  @Test
  void encryptsWhatAGetterIsAnnotatedFor() {
    Entities.with(Device.class)
        .run(
            context -> {
              SessionFactory factory =
                  context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
              Device device = new Device();
              device.setId(1L);
              device.setBought(LocalDate.of(2026, 5, 4));
              factory.inTransaction(session -> session.persist(device));

              factory.inTransaction(
                  session ->
                      assertThat(session.find(Device.class, 1L).getBought())
                          .isEqualTo(device.getBought()));
              assertThat(
                      context
                          .getBean(JdbcClient.class)
                          .sql("select bought from device")
                          .query(String.class)
                          .single())
                  .startsWith("lk:");
            });
  }

  @Test
  void refusesToSearchTheHistory() {
    application.run(
        context -> {
          SessionFactory factory =
              context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
          factory.inTransaction(session -> session.persist(doctor(1)));
          factory.inTransaction(
              session -> {
                AuditQuery history =
                    AuditReaderFactory.get(session)
                        .createQuery()
                        .forRevisionsOfEntity(Doctor.class, true, false);
                List<?> revisions = history.getResultList();
                assertThat(revisions).hasSize(1);
                history.add(AuditEntity.property("name").eq("secret name"));
                assertThatExceptionOfType(LatchkeyException.class)
                    .isThrownBy(history::getResultList)
                    .withMessageContaining("name is encrypted: queries can only select it");
              });
        });
  }

  @Test
  void upsertsEncryptedEmbeddables() {
    Entities.with(House.class)
        .run(
            context -> {
              House house = new House();
              house.id = 1L;
              Application application = new Application(context);
              for (String street : List.of("secret", "changed")) {
                house.address.street = street;
                application.factory().inStatelessTransaction(session -> session.upsert(house));
                assertThat(application.find(House.class, 1L).address.street).isEqualTo(street);
              }
            });
  }
}
