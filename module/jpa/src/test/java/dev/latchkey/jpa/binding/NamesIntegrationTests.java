package dev.latchkey.jpa.binding;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import dev.latchkey.key.live.internal.KeysetRegistry;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import java.nio.file.Path;
import org.hibernate.annotations.Audited;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.Subselect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The names, the keyset and the row to which a ciphertext is bound, and how they change. */
@ExtendWith(OutputCaptureExtension.class)
class NamesIntegrationTests {

  private static final String OTHER = "latchkey.keysets.payments.template=AES256_GCM";

  @TempDir Path keys;

  @MappedSuperclass
  static class Row {
    @Id Long id = 1L;
  }

  @Entity(name = "Customer")
  static class Customer extends Row {
    @Encrypted("customers")
    String iban = "DE02";
  }

  @Entity(name = "Client")
  static class Renamed extends Row {
    @Encrypted("customers")
    String iban;
  }

  @Entity(name = "Client")
  static class Pinned extends Row {
    @Encrypted(value = "customers", context = "customer.iban")
    String iban;
  }

  @Entity(name = "Client")
  static class Moving extends Row {
    @Encrypted(
        value = "payments",
        bindTo = "id",
        formerly =
            @Formerly(keyset = "customers", context = "customer.iban", bindTo = Formerly.UNBOUND))
    String iban;
  }

  @Entity(name = "Client")
  static class Moved extends Row {
    @Encrypted(value = "payments", bindTo = "id")
    String iban;
  }

  @Entity(name = "Client")
  static class Unbinding extends Row {
    @Encrypted(value = "payments", formerly = @Formerly(bindTo = "id"))
    String iban;
  }

  private Schema customers(int rows) {
    Schema schema =
        Database.H2.create().execute("create table customer (id bigint primary key, iban varchar)");
    run(
        version(schema, keys, Customer.class),
        application -> {
          for (long id = 1; id <= rows; id++) {
            Customer customer = new Customer();
            customer.id = id;
            application.save(customer);
          }
        });
    return schema;
  }

  @Test
  void failsStartupAfterARenameUntilTheContextIsPinned() {
    Schema schema = customers(7).execute("alter table customer rename to client");

    LatchkeyException refusal = refusal(version(schema, keys, Renamed.class));

    assertThat(refusal).hasMessageContaining("none of 7 sampled rows of client.iban decrypts");
    assertThat(refusal.action()).contains("context = ", "@Formerly(", "\"client.iban\"");
    run(
        version(schema, keys, Pinned.class),
        application -> {
          assertThat(application.context().getBean(KeysetRegistry.class).usage("customers").usage())
              .as("the sample is no use of a key")
              .allSatisfy((key, usage) -> assertThat(usage.processedCount()).isZero());
          assertThat(application.find(Pinned.class, 1L).iban).isEqualTo("DE02");
        });
  }

  @Test
  void movesAColumnToAnotherKeysetContextAndBinding() {
    Schema schema = customers(3).execute("alter table customer rename to client");
    run(
        version(schema, keys, Moving.class).withPropertyValues(OTHER),
        application -> {
          assertThat(application.find(Moving.class, 1L).iban).isEqualTo("DE02");
          application.inTransaction(session -> session.find(Moving.class, 2L).iban = "DE03");
          application.keyset("customers").forget("rows of customer.iban", "operator");
          long old = application.rotate("customers");
          assertThat(refusal(() -> application.destroy("customers", old)))
              .hasMessageContaining("2 rows of client.iban are still encrypted");

          assertThat(application.reencrypt("payments"))
              .extracting("read", "reencrypted", "failed")
              .containsExactly(3L, 2L, 0L);
          application.destroy("customers", old);
        });
    run(
        version(schema, keys, Moved.class).withPropertyValues(OTHER),
        application -> {
          assertThat(application.find(Moved.class, 1L).iban).isEqualTo("DE02");
          assertThat(application.find(Moved.class, 2L).iban).isEqualTo("DE03");
        });
    run(
        version(schema, keys, Unbinding.class).withPropertyValues(OTHER),
        application -> {
          assertThat(application.reencrypt("payments").reencrypted()).isEqualTo(3);
          schema.execute("update client set iban = (select iban from client where id = 2)");
          assertThat(application.find(Unbinding.class, 1L).iban).isEqualTo("DE03");
        });
  }

  @Test
  void warnsOfBadRowsAndCountsThemAsFailed(CapturedOutput output) {
    Schema schema = customers(9).execute("update customer set iban = left(iban, 43) where id <= 6");

    run(
        version(schema, keys, Customer.class),
        application -> assertThat(application.reencrypt("customers").failed()).isEqualTo(6));

    assertThat(output)
        .contains("5 of 5 sampled rows of customer.iban cannot be read")
        .doesNotContain("written with other keys");
  }

  @Test
  void warnsOfATableThatWasWrittenWithOtherKeys(CapturedOutput output, @TempDir Path others) {
    run(
        version(customers(2), others, Customer.class)
            .withPropertyValues("latchkey.keysets.customers.create=despite-rows"),
        application -> {});

    assertThat(output)
        .contains("customer.iban was written with other keys: none of 2 sampled rows decrypts");
  }

  @Test
  void warnsOfAMissingTableAndOfAnUnreachableDatabase(CapturedOutput output) {
    run(version(Database.POSTGRESQL.create(), keys, Customer.class), application -> {});
    assertThat(output).contains("Encrypted column customer.iban is not checked");

    Schema missing = new Schema("jdbc:h2:mem:missing;IFEXISTS=TRUE", "sa");
    run(
        version(missing, keys, Customer.class)
            .withPropertyValues(
                "spring.jpa.database-platform=org.hibernate.dialect.H2Dialect",
                "spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource",
                "spring.jpa.properties.hibernate.boot.allow_jdbc_metadata_access=false"),
        application -> {});
    assertThat(output).contains("[customer.iban] are not checked: no connection");
  }

  @Entity(name = "Overview")
  @Immutable
  static class OnView extends Row {
    @Encrypted("customers")
    String iban;
  }

  @Entity(name = "Selected")
  @Subselect("select id, iban from customer")
  static class OnQuery extends Row {
    @Encrypted("customers")
    String iban;
  }

  @Entity(name = "Overview")
  @Immutable
  static class PinnedOnView extends Row {
    @Encrypted(value = "customers", context = "customer.iban")
    String iban;
  }

  @Entity(name = "Selected")
  @Subselect("select id, iban from customer")
  static class PinnedOnQuery extends Row {
    @Encrypted(value = "customers", context = "customer.iban")
    String iban;
  }

  @Test
  void readsThroughViewsAndQueriesWhoseContextIsPinned() {
    Schema schema =
        customers(2)
            .execute(
                "create view overview as"
                    + " select a.id, a.iban from customer a join customer b on a.id < b.id");
    for (Class<?> unpinned : new Class<?>[] {OnView.class, OnQuery.class}) {
      assertThat(refusal(version(schema, keys, Customer.class, unpinned)))
          .hasMessageContaining(unpinned.getSimpleName() + ".iban cannot be read");
    }
    run(
        version(schema, keys, Customer.class, PinnedOnView.class, PinnedOnQuery.class),
        application -> {
          application.endKey("customers");
          assertThat(application.find(PinnedOnView.class, 1L).iban).isEqualTo("DE02");
          assertThat(application.find(PinnedOnQuery.class, 2L).iban).isEqualTo("DE02");
        });
  }

  @Entity(name = "Party")
  @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
  abstract static class Party extends Row {
    @Encrypted(value = "customers", context = "customer.iban")
    String iban;
  }

  @Entity(name = "Customer")
  static class Buyer extends Party {}

  @Test
  void pinsTheContextOfAnAbstractClass() {
    run(
        version(customers(1), keys, Party.class, Buyer.class),
        application -> assertThat(application.find(Party.class, 1L).iban).isEqualTo("DE02"));
  }

  @Entity(name = "Login")
  static class Login {
    @Id String name = "bob";

    @Encrypted(value = "customers", bindTo = "name")
    String token;
  }

  @Test
  void bindsToAnIdAsItsRowSpellsIt() {
    run(
        version(Database.MARIADB.create(), keys, Login.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only"),
        application -> {
          application.save(new Login());

          application.inTransaction(session -> session.find(Login.class, "BOB").token = "t");

          application.inTransaction(
              session ->
                  assertThat(session.createSelectionQuery("from Login", Login.class).list())
                      .extracting(login -> login.token)
                      .containsExactly("t"));
          assertThat(application.find(Login.class, "Böb").token).isEqualTo("t");
          application.endKey("customers");
        });
  }

  @Entity(name = "Account")
  static class Account extends Row {
    @Column(updatable = false)
    String branch;

    @Encrypted(value = "customers", bindTo = "branch", plaintext = Plaintext.ACCEPT)
    String iban;
  }

  @Test
  void goesOnAfterARowWhoseBoundColumnIsNull() {
    Schema schema =
        Database.H2
            .create()
            .execute(
                "create table account (id bigint primary key, branch varchar, iban varchar)",
                "insert into account values (1, null, 'DE01'), (2, 'Rome', 'DE02')");
    run(
        version(schema, keys, Account.class),
        application -> {
          assertThat(application.reencrypt("customers"))
              .extracting("complete", "reencrypted", "failed")
              .containsExactly(true, 1L, 1L);
          assertThat(application.find(Account.class, 1L).iban).isEqualTo("DE01");
          assertThat(application.find(Account.class, 2L).iban).isEqualTo("DE02");
        });
  }

  @Entity
  @Audited
  static class BoundWithHistory {
    @Id Long id = 1L;

    @Encrypted(value = "customers", bindTo = "id")
    String iban;
  }

  @Entity(name = "Contract")
  @Audited
  static class WithHistory {
    @Id Long id = 1L;

    @Encrypted("customers")
    String holder = "Alice";

    @Audited.Excluded
    @Encrypted(value = "customers", bindTo = "id")
    String iban = "DE02";
  }

  @Test
  void refusesToBindWhatHibernateAuditsAndReencryptsTheRest() {
    assertThat(refusal(Entities.with(BoundWithHistory.class)))
        .hasMessageContaining("iban cannot be bound to id: Hibernate's @Audited");
    run(
        version(Database.H2.create(), keys, WithHistory.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only"),
        application -> {
          application.save(new WithHistory());
          application.rotate("customers");
          assertThat(application.reencrypt("customers").reencrypted()).isEqualTo(3);
          assertThat(application.find(WithHistory.class, 1L).iban).isEqualTo("DE02");
        });
  }

  @Entity
  @Table(schema = "crm", name = "person")
  static class Contact extends Row {
    @Encrypted("customers")
    String phone = "555";
  }

  @Entity
  @Table(schema = "hr", name = "person")
  static class Employee extends Row {
    String phone = "556";
  }

  @Entity
  @Table(name = "person")
  static class Anyone extends Row {
    String phone;
  }

  @Test
  void tellsTablesOfDifferentSchemasApart() {
    Schema schema = Database.H2.create().execute("create schema crm", "create schema hr");
    ApplicationContextRunner version =
        version(schema, keys, Contact.class, Employee.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only");
    run(
        version,
        application -> {
          application.save(new Contact());
          application.save(new Employee());
        });

    assertThat(schema.text("select phone from crm.person")).startsWith("lk:");
    assertThat(schema.text("select phone from hr.person")).isEqualTo("556");
    assertThat(
            refusal(
                version(schema, keys, Contact.class, Anyone.class)
                    .withPropertyValues("spring.jpa.properties.hibernate.default_schema=CRM")))
        .hasMessageContaining("has the same column");
  }

  @Entity
  static class WithoutTable extends Row {
    @Encrypted(value = "customers", context = "iban")
    String iban;
  }

  @Test
  void refusesAContextWithoutATable() {
    assertThat(refusal(Entities.with(WithoutTable.class)))
        .hasMessageContaining("iban has an invalid context 'iban'");
  }
}
