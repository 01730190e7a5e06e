package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.LocalDate;
import java.util.List;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.hibernate.StatelessSession;
import org.hibernate.annotations.SQLDelete;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.annotations.SQLUpdate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.xa.PGXADataSource;

/** A value and its index change together, also if SQL decides the value. */
class ValueAndIndexIntegrationTests {

  @TempDir Path keys;

  @MappedSuperclass
  static class Person {
    @Id Long id = 1L;

    @Encrypted(value = "customers", bindTo = "id", index = @BlindIndex(keyset = "index"))
    @Column(unique = true)
    String email = "ann@a";
  }

  @Entity(name = "cleared")
  @SQLDelete(sql = "update cleared set email = null where id = ?")
  static class Cleared extends Person {}

  @Entity(name = "replaced")
  @SQLDelete(
      sql = "update replaced set email = concat('gone-', id), born = '1900-01-01' where id = ?")
  static class Replaced extends Person {
    @Encrypted("customers")
    LocalDate born = LocalDate.EPOCH;
  }

  @Entity(name = "repeated")
  @SQLDelete(sql = "update repeated set email = 'gone' where id = ?")
  static class Repeated extends Person {}

  @Entity(name = "hidden")
  @SQLDelete(sql = "update hidden set login = 'erased' where id = ?")
  @SQLRestriction("(login like 'lk:%' or login <> 'erased')")
  static class Hidden extends Person {
    @Encrypted("customers")
    String login = "ann";
  }

  @Entity(name = "kept")
  @SQLUpdate(sql = "update kept set email = coalesce(?, email), hash = ? where id = ?")
  static class Kept {
    @Id Long id = 1L;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "hash", keyset = "index"))
    String email = "ann@a";

    byte[] hash;
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void encryptsAndIndexesWhatAStatementAssigns(Database database) {
    run(
        version(
                database.create(),
                keys,
                Cleared.class,
                Replaced.class,
                Hidden.class,
                Kept.class,
                Repeated.class)
            .withPropertyValues(
                "spring.jpa.hibernate.ddl-auto=create-only",
                "spring.jpa.properties.hibernate.jdbc.batch_size=20"),
        application -> {
          List.of(new Cleared(), new Replaced(), new Hidden(), new Kept())
              .forEach(application::save);

          application.inTransaction(
              session -> {
                session.remove(session.getReference(Cleared.class, 1L));
                session.remove(session.find(Hidden.class, 1L));
                session.find(Kept.class, 1L).email = null;
              });
          application.factory().inStatelessTransaction(session -> session.delete(new Replaced()));

          assertThat(search("cleared", "ann@a", application)).isEmpty();
          assertThat(search("replaced", "ann@a", application)).isEmpty();
          assertThat(search("replaced", "gone-1", application)).containsExactly(1L);
          assertThat(application.find(Replaced.class, 1L))
              .extracting(each -> each.email, each -> each.born)
              .containsExactly("gone-1", LocalDate.of(1900, 1, 1));
          assertThat(search("hidden", "ann@a", application))
              .as("its restriction reads the constant")
              .isEmpty();
          assertThat(search("kept", "ann@a", application)).containsExactly(1L);
          Cleared again = new Cleared();
          again.id = 2L;
          application.save(again);
          assertDeletesDespiteADuplicateConstant(application);
        });
  }

  @Test
  void deletesDespiteADuplicateConstantInADistributedTransaction() throws Exception {
    Schema schema = Database.POSTGRESQL.create();
    PGXADataSource database = new PGXADataSource();
    database.setUrl(schema.url());
    database.setUser(schema.user());
    database.setAutosave(AutoSave.CONSERVATIVE);
    XAConnection distributed = database.getXAConnection();
    try (Connection connection = distributed.getConnection()) {
      distributed.getXAResource().start(mock(Xid.class), XAResource.TMNOFLAGS);
      run(
          version(schema, keys, Repeated.class)
              .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only"),
          application ->
              assertDeletesThreeRows(application.factory().openStatelessSession(connection)));
    } finally {
      distributed.close();
    }
  }

  @Test
  void deletesDespiteADuplicateConstantWithoutATransaction() {
    run(
        version(Database.POSTGRESQL.create(), keys, Repeated.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only"),
        application -> assertDeletesThreeRows(application.factory().openStatelessSession()));
  }

  private static void assertDeletesThreeRows(StatelessSession session) {
    try (session) {
      for (long id = 1; id <= 3; id++) {
        Repeated row = new Repeated();
        row.id = id;
        session.insert(row);
        session.delete(row);
      }
      assertThat(session.createQuery("select id from repeated", Long.class).list()).hasSize(3);
    }
  }

  private static void assertDeletesDespiteADuplicateConstant(Application application) {
    for (long id = 1; id <= 3; id++) {
      Repeated row = new Repeated();
      row.id = id;
      application.save(row);
      application.inTransaction(session -> session.remove(session.find(Repeated.class, row.id)));
      assertThat(search("repeated", "ann@a", application)).isEmpty();
    }
  }

  /** The trigger is a writer without Latchkey, just after the run has computed the index. */
  @Test
  void leavesARowInPlaintextWhileItsIndexIsStale() {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table cleared (id bigint primary key, email text, email_index bytea unique)",
                "insert into cleared values (1, 'old@a'), (2, 'bob@a')");
    run(
        version(schema, keys, Cleared.class)
            .withPropertyValues(
                "latchkey.fields.plaintext.cleared.email=accept",
                "latchkey.reencryption.allowed-triggers=move"),
        application -> {
          schema.execute(
              """
    create function move() returns trigger language plpgsql as $$ begin
      update cleared set email = 'new@a' where id = 1 and old.email = 'old@a'; return null;
    end $$""",
              "create constraint trigger move after update of email_index on cleared initially deferred"
                  + " for each row execute function move()");

          assertThat(application.reencrypt("customers").failed()).isOne();
          assertThat(search("cleared", "old@a", application)).isEmpty();
          assertThat(search("cleared", "new@a", application)).containsExactly(1L);

          assertThat(application.reencrypt("customers").failed()).isZero();
          assertThat(schema.text("select email from cleared where id = 1")).startsWith("lk:");
          assertThat(search("cleared", "new@a", application)).containsExactly(1L);
        });
  }

  private static List<Long> search(String entity, String email, Application application) {
    return application
        .factory()
        .fromSession(
            session ->
                session
                    .createQuery("select id from %s where email = ?1".formatted(entity), Long.class)
                    .setParameter(1, email)
                    .list());
  }
}
