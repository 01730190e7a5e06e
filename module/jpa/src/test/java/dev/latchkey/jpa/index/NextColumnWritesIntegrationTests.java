package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.reencryption.ReencryptionSource;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.SecondaryTable;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.SQLDelete;
import org.hibernate.annotations.UpdateTimestamp;
import org.hibernate.envers.Audited;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Every way to write an index also writes its next column. */
class NextColumnWritesIntegrationTests {

  @TempDir Path keys;

  @Embeddable
  record Phone(
      String kind,
      @Encrypted(
              value = "customers",
              index = @BlindIndex(keyset = "index", nextColumn = "phoneNext"))
          String line) {}

  @Entity(name = "Client")
  @DynamicUpdate
  @Inheritance(strategy = InheritanceType.JOINED)
  @SecondaryTable(name = "client_tax")
  static class Client {
    @Id Long id = 1L;

    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email = "a";

    @Column(table = "client_tax")
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "tax_next"))
    String tax = "t";

    @UpdateTimestamp
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "seen_next"))
    Instant seen;

    @AttributeOverride(name = "line", column = @Column(name = "phone"))
    Phone phone = new Phone("home", "555");
  }

  @Entity(name = "Firm")
  static class Firm extends Client {
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "vat_next"))
    String vat = "v";
  }

  @Entity(name = "Guest")
  @SQLDelete(sql = "update guest set email = 'erased' where id = ?")
  static class Guest {
    @Id Long id = 1L;

    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email = "a";
  }

  @Entity(name = "Patient")
  @Audited
  static class Patient {
    @Id Long id = 1L;

    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email = "a";
  }

  private ApplicationContextRunner version(Schema schema, Class<?>... entities) {
    return Application.version(schema, keys, entities)
        .withPropertyValues(
            "spring.jpa.hibernate.ddl-auto=create-only",
            "spring.jpa.properties.hibernate.hbm2ddl.halt_on_error=true");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void writesBothColumns(Database database) {
    run(
        version(database.create(), Client.class, Firm.class, Guest.class, Patient.class),
        application -> {
          Rows rows = new Rows(application);
          byEntities(application, rows);
          byStatelessSessions(application, rows);
          byBulkStatements(application, rows);
          byStatementsOnSeveralTables(rows);
          byRuns(application, rows);
          application.inTransaction(session -> session.remove(session.find(Guest.class, 1L)));
          rows.assertIndexes("guest", "email", "erased");
        });
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "H2")
  void writesBothColumnsOnH2(Database database) {
    writesBothColumns(database);
  }

  private static void byEntities(Application application, Rows rows) {
    Firm firm = new Firm();
    application.save(firm);
    rows.assertIndexes("client", "email", "a");
    rows.assertIndexes("client", "seen", firm.seen);
    rows.assertIndexes("client", "phone", "555");
    rows.assertIndexes("client_tax", "tax", "t");
    rows.assertIndexes("firm", "vat", "v");

    firm.email = "b";
    firm.phone = null;
    firm.tax = "u";
    Firm merged = application.factory().fromTransaction(session -> session.merge(firm));
    rows.assertIndexes("client", "email", "b");
    rows.assertIndexes("client", "seen", merged.seen);
    rows.assertIndexes("client", "phone", null);
    rows.assertIndexes("client_tax", "tax", "u");
    rows.assertIndexes("firm", "vat", "v");

    application.save(new Patient());
    for (String email : List.of("b", "a")) { // the history has a value twice
      application.inTransaction(session -> session.find(Patient.class, 1L).email = email);
      rows.assertIndexes("patient", "email", email);
    }
  }

  private static void byStatelessSessions(Application application, Rows rows) {
    Guest guest = new Guest();
    application.factory().inStatelessTransaction(session -> session.insert(guest));
    rows.assertIndexes("guest", "email", "a");
    guest.email = "b";
    application.factory().inStatelessTransaction(session -> session.update(guest));
    rows.assertIndexes("guest", "email", "b");
    guest.email = "c";
    application.factory().inStatelessTransaction(session -> session.upsert(guest));
    rows.assertIndexes("guest", "email", "c");
  }

  private static void byBulkStatements(Application application, Rows rows) {
    for (String email : new String[] {"d", null, "e"}) { // with a cached plan
      application.inTransaction(
          session ->
              session
                  .createMutationQuery("update Guest set email = ?1")
                  .setParameter(1, email)
                  .executeUpdate());
      rows.assertIndexes("guest", "email", email);
    }
    rows.change("update Guest set email = null where email = 'e'");
    rows.assertIndexes("guest", "email", null);
    rows.change("insert into Guest (id) values (1) on conflict (id) do update set email = 'f'");
    rows.assertIndexes("guest", "email", "f");
    application.inTransaction(
        session -> {
          var update = session.getCriteriaBuilder().createCriteriaUpdate(Guest.class);
          update.set(update.from(Guest.class).<String>get("email"), "g");
          session.createMutationQuery(update).executeUpdate();
        });
    rows.assertIndexes("guest", "email", "g");
  }

  private static void byStatementsOnSeveralTables(Rows rows) {
    rows.change("update Firm set email = 'c', vat = 'w', tax = 'x', phone.line = '556'");
    rows.assertIndexes("client", "email", "c");
    rows.assertIndexes("client", "phone", "556");
    rows.assertIndexes("client_tax", "tax", "x");
    rows.assertIndexes("firm", "vat", "w");
    rows.change("update Firm set vat = null, phone = null, tax = null");
    rows.assertIndexes("client", "phone", null);
    rows.assertIndexes("firm", "vat", null);

    rows.jdbc().sql("delete from client_tax").update();
    rows.change("update Firm set tax = 'y'");
    rows.assertIndexes("client_tax", "tax", "y");
  }

  /** A version without the next column leaves it empty, stale, or set for an erased value. */
  private static void byRuns(Application application, Rows rows) {
    rows.jdbc()
        .sql(
            "update client set email_next = null, seen_next = email_index, phone_next = email_index")
        .update();
    for (int round = 0; round < 2; round++) {
      application
          .context()
          .getBean(ReencryptionSource.class)
          .reencryptions()
          .forEach(each -> assertThat(each.run().failed()).isZero());
      rows.assertIndexes("client", "email", "c");
      rows.assertIndexes("client", "seen", application.find(Firm.class, 1L).seen);
      rows.assertIndexes("client", "phone", null);
      if (round == 0) {
        application.rotate("index");
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "ACCEPT"})
  void writesAndFillsBothColumnsDuringARollout(Plaintext mode) {
    run(
        version(Database.H2.create(), Guest.class)
            .withPropertyValues("latchkey.fields.plaintext.guest.email=" + mode),
        application -> {
          Rows rows = new Rows(application);
          application.save(new Guest());
          rows.assertIndexes("guest", "email", "a");

          rows.jdbc().sql("update guest set email = 'plain'").update();
          assertThat(application.reencrypt("customers").failed()).isZero();
          rows.assertIndexes("guest", "email", "plain");
        });
  }

  /** Tables that have one row each. */
  private record Rows(Application application) {

    JdbcClient jdbc() {
      return application.context().getBean(JdbcClient.class);
    }

    void change(String statement) {
      application.inTransaction(session -> session.createMutationQuery(statement).executeUpdate());
    }

    void assertIndexes(String table, String column, Object value) {
      var expected =
          value == null
              ? null
              : application
                  .context()
                  .getBean(BlindIndexes.class)
                  .of("index")
                  .toStoreWithNext(value);
      assertThat(jdbc().sql("select * from " + table).query().singleRow())
          .containsEntry(column + "_index", expected == null ? null : expected.index())
          .containsEntry(column + "_next", expected == null ? null : expected.next());
    }
  }
}
