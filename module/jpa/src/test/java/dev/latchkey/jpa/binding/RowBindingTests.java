package dev.latchkey.jpa.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import jakarta.persistence.Cacheable;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Version;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.UuidGenerator;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Ciphertexts that are bound to their row. */
@Tag("slow")
class RowBindingTests {

  @Entity(name = "Account")
  @Audited
  @Cacheable
  @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
  static class Account {
    @Id Long id;

    @Version int version;

    @Column(updatable = false)
    UUID publicId = UUID.randomUUID();

    String city;

    @Encrypted(
        value = "customers",
        bindTo = "publicId",
        index = @BlindIndex(attribute = "ibanIndex", keyset = "index"))
    String iban;

    byte[] ibanIndex;

    @Encrypted(value = "customers", bindTo = "id")
    byte[] scan;

    @Column(updatable = false)
    @JdbcTypeCode(SqlTypes.BINARY)
    UUID stored = UUID.randomUUID();

    @Encrypted(value = "customers", bindTo = "stored")
    String owner = "Alice";

    /** The database pads it. */
    @Column(updatable = false, columnDefinition = "char(10)")
    String branch = "Rome";

    @Encrypted(value = "customers", bindTo = "branch")
    String adviser = "Bob";

    Account() {}

    Account(long id) {
      this.id = id;
      this.iban = "DE0" + id;
      this.scan = new byte[] {(byte) id};
    }
  }

  private static void run(Scenario test) {
    Entities.with(Account.class)
        .withPropertyValues(
            "latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "spring.jpa.properties.hibernate.jdbc.batch_size=20",
            "spring.jpa.properties.hibernate.cache.region.factory_class=jcache",
            "spring.jpa.properties.hibernate.javax.cache.missing_cache_strategy=create")
        .run(
            context -> {
              SessionFactory factory =
                  context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
              factory.inTransaction(
                  session -> {
                    session.persist(new Account(1));
                    session.persist(new Account(2));
                  });
              test.run(factory, context);
            });
  }

  private interface Scenario {
    void run(SessionFactory factory, ApplicationContext context);
  }

  @Test
  void readsWhatItWrote() {
    run(
        (factory, context) -> {
          factory.inTransaction(session -> assertAccount(1, session)); // from the cache
          factory.getCache().evictAllRegions();
          factory.inTransaction(session -> assertAccount(1, session));
          factory.inTransaction(session -> session.find(Account.class, 1L).city = "Rome");
          factory.inTransaction(
              session -> {
                Account account = session.find(Account.class, 1L);
                assertThat(account.version).isOne();
                account.iban = "changed";
                account.scan[0] = 5;
                session.flush();
                session.refresh(account);
                assertThat(account.iban).isEqualTo("changed");
                assertThat(account.scan).containsExactly(5);
                assertThat(account.version).isEqualTo(2);
              });
          factory.inTransaction(
              session -> {
                Account before = AuditReaderFactory.get(session).find(Account.class, 1L, 1);
                assertThat(before.iban).isEqualTo("DE01");
                assertThat(before.scan).containsExactly(1);
              });
        });
  }

  private static void assertAccount(long id, Session session) {
    Account account = session.find(Account.class, id);
    assertThat(account.iban).isEqualTo("DE0" + id);
    assertThat(account.scan).containsExactly((int) id);
    session.flush();
    assertThat(account.version).isZero();
  }

  @Test
  void readsWhatAStatelessSessionWrote() {
    run(
        (factory, context) -> {
          Account third = new Account(3);
          factory.inStatelessTransaction(session -> session.insert(third));
          factory.inTransaction(session -> assertAccount(3, session));
          third.iban = "changed";
          factory.inStatelessTransaction(session -> session.update(third));
          factory.getCache().evictAllRegions();
          factory.inTransaction(
              session -> assertThat(session.find(Account.class, 3L).iban).isEqualTo("changed"));
        });
  }

  @Test
  void readsAndUpsertsInAStatelessSession() {
    run(
        (factory, context) -> {
          factory.getCache().evictAllRegions();
          Account first = factory.fromStatelessTransaction(it -> it.get(Account.class, 1L));
          assertThat(List.of(first.iban, first.owner, first.adviser))
              .containsExactly("DE01", "Alice", "Bob");
          factory.inTransaction(session -> assertAccount(1, session)); // from the cache

          first.iban = "changed";
          factory.inStatelessTransaction(session -> session.upsert(first));
          factory.inStatelessTransaction(session -> session.upsert(new Account(3)));

          factory.getCache().evictAllRegions();
          factory.inTransaction(
              session -> {
                assertThat(session.find(Account.class, 1L).iban).isEqualTo("changed");
                assertThat(session.find(Account.class, 3L).iban).isEqualTo("DE03");
              });
        });
  }

  @Test
  void refusesWhatWasCopiedFromAnotherRow() {
    for (String column : List.of("iban", "scan")) {
      run(
          (factory, context) -> {
            factory.getCache().evictAllRegions();
            context
                .getBean(JdbcClient.class)
                .sql(
                    "update account set %s = (select a.%s from account a where a.id = 2)"
                        .formatted(column, column))
                .update();
            assertFails(
                () -> factory.inTransaction(session -> session.find(Account.class, 1L)),
                "account." + column);
            factory.inTransaction(session -> session.find(Account.class, 2L));
          });
    }
  }

  @Test
  void refusesChangesOfWhatIdentifiesTheRow() {
    run(
        (factory, context) ->
            assertFails(
                () ->
                    factory.inTransaction(
                        session -> {
                          Account account = session.find(Account.class, 1L);
                          account.publicId = UUID.randomUUID();
                          account.city = "Oslo";
                        }),
                "Account.iban is bound to publicId, which changed"));
  }

  /** The column keeps its value, so the row would be unreadable. */
  @Test
  void refusesChangesOfWhatIdentifiesTheRowInAStatelessSession() {
    run(
        (factory, context) ->
            assertFails(
                () ->
                    factory.inStatelessTransaction(
                        session -> session.update(new Account(1))), // has another public ID
                "Account.iban is bound to publicId, which changed"));
  }

  @Test
  void mergesRowsThatAPaddedColumnIdentifies() {
    run(
        (factory, context) -> {
          factory.getCache().evictAllRegions();
          Account account = factory.fromTransaction(session -> session.find(Account.class, 1L));
          assertThat(account.adviser).isEqualTo("Bob");
          account.branch = "Rome";
          account.adviser = "Eve";
          factory.inTransaction(session -> session.merge(account));
          factory.getCache().evictAllRegions();
          factory.inTransaction(
              session -> assertThat(session.find(Account.class, 1L).adviser).isEqualTo("Eve"));
        });
  }

  @Test
  void refusesUpsertsOfAnotherRowAndProjections() {
    run(
        (factory, context) -> {
          assertFails(
              () -> factory.inStatelessTransaction(session -> session.upsert(new Account(1))),
              "is bound to publicId, which changed");
          assertFails(
              () ->
                  factory.inTransaction(
                      session ->
                          session
                              .createSelectionQuery("select iban from Account", String.class)
                              .getResultList()),
              "Account.iban is bound to its row: queries can only select its entity");
        });
  }

  private static void assertFails(ThrowingCallable task, String message) {
    assertThatExceptionOfType(RuntimeException.class)
        .isThrownBy(task)
        .satisfies(ex -> assertThat(ex).hasStackTraceContaining(message));
  }

  @Test
  void reencryptsBoundRows() {
    run(
        (factory, context) -> {
          RotationService keysets = context.getBean(RotationService.class);
          keysets.find("customers").orElseThrow().perform(KeyAction.ROTATE, null, true, "unknown");
          keysets.find("index").orElseThrow().perform(KeyAction.ROTATE, null, true, "unknown");
          for (Reencryption<?> table : context.getBean(ReencryptionSource.class).reencryptions()) {
            assertThat(table.run())
                .as(table.what())
                .extracting(Progress::reencrypted, Progress::failed)
                .containsExactly(2L, 0L);
          }
          factory.getCache().evictAllRegions();
          factory.inTransaction(session -> assertAccount(2, session));
          byte[] index = context.getBean(BlindIndexes.class).of("index").toStore("DE02");
          assertThat(
                  context
                      .getBean(JdbcClient.class)
                      .sql("select id from account where iban_index = ?")
                      .param(index)
                      .query(Long.class)
                      .list())
              .containsExactly(2L);
        });
  }

  @Test
  void hasTheFormatOfFieldCipher() {
    run(
        (factory, context) -> {
          JdbcClient jdbc = context.getBean(JdbcClient.class);
          EncryptedColumn<String> iban =
              context
                  .getBean(FieldCiphers.class)
                  .of("customers")
                  .column("account", "iban", String.class);
          UUID id = factory.fromTransaction(session -> session.find(Account.class, 1L).publicId);

          assertThat(
                  iban.boundTo(id)
                      .fromText(
                          jdbc.sql("select iban from account where id = 1")
                              .query(String.class)
                              .single()))
              .isEqualTo("DE01");
          jdbc.sql("update account set iban = ? where id = 1")
              .param(iban.boundTo(id).toText("changed"))
              .update();
          factory.getCache().evictAllRegions();
          factory.inTransaction(
              session -> assertThat(session.find(Account.class, 1L).iban).isEqualTo("changed"));
        });
  }

  @Entity
  static class ToGeneratedId {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    @Encrypted(value = "customers", bindTo = "id")
    String secret;
  }

  @Entity
  static class ToChangingAttribute {
    @Id Long id;
    String name;

    @Encrypted(value = "customers", bindTo = "name")
    String secret;
  }

  @Entity
  static class ToNothing {
    @Id Long id;

    @Encrypted(value = "customers", bindTo = "name")
    String secret;
  }

  @Entity
  @SecondaryTable(name = "details")
  static class ToAnotherTable {
    @Id Long id;

    @Column(updatable = false)
    String name;

    @Column(table = "details")
    @Encrypted(value = "customers", bindTo = "name")
    String secret;
  }

  @Embeddable
  static class Part {
    @Encrypted(value = "customers", bindTo = "id")
    String secret;
  }

  @Entity
  static class WithPart {
    @Id Long id;
    Part part;
  }

  @Entity
  static class ToGeneratedAttribute {
    @Id Long id;

    @UuidGenerator
    @Column(updatable = false)
    UUID reference = UUID.randomUUID();

    @Encrypted(value = "customers", bindTo = "reference")
    String secret;
  }

  static Stream<Arguments> unbindable() {
    return Stream.of(
        arguments(ToGeneratedId.class, "id: the database generates it"),
        arguments(ToChangingAttribute.class, "name: it can change"),
        arguments(ToGeneratedAttribute.class, "reference: its value is generated"),
        arguments(ToNothing.class, "name: the entity has no such attribute"),
        arguments(ToAnotherTable.class, "name: it is a column of another table"),
        arguments(WithPart.class, "id: only attributes of the entity itself can be bound"));
  }

  @ParameterizedTest
  @MethodSource("unbindable")
  void failsStartupNamingTheAttribute(Class<?> entity, String reason) {
    Entities.with(entity, Part.class)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasStackTraceContaining("secret cannot be bound to " + reason));
  }
}
