package dev.latchkey.jpa.search;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.test.internal.database.MySqlServer;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search finds the plaintext bytes that a {@code bit} column or literal has left in a column. */
class PlaintextBitsIntegrationTests {

  @TempDir Path keys;

  @Entity(name = "Patient")
  static class Patient {
    @Id Long id = 6L;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        index = @BlindIndex(keyset = "index"))
    Boolean donor = true;
  }

  @Test
  void findsWhatLoadsAsTheValueOnMariaDb() {
    findsWhatLoadsAsTheValue(Database.MARIADB.create());
  }

  @Test
  @Tag("mysql")
  void findsWhatLoadsAsTheValueOnMySql() {
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database bits");
    findsWhatLoadsAsTheValue(new Schema(url.replace("/shop", "/bits"), "root"));
  }

  private void findsWhatLoadsAsTheValue(Schema schema) {
    schema.execute(
        "create table patient (id bigint primary key, donor bit, donor_index varbinary(21))",
        "insert into patient (id, donor) values (1, 1), (2, 0), (3, null)",
        "alter table patient modify donor varchar(255) collate utf8mb4_unicode_ci",
        "insert into patient (id, donor) values (4, b'1'), (5, b'0')");
    run(
        Application.version(schema, keys, Patient.class),
        application -> {
          application.save(new Patient());
          assertThat(application.find(Patient.class, 4L).donor).isTrue();
          assertThat(application.find(Patient.class, 5L).donor).isFalse();

          assertThat(ids("donor = true", application)).containsExactly(1L, 4L, 6L);
          assertThat(ids("donor = false", application)).containsExactly(2L, 5L);
          assertThat(ids("donor <> true", application)).containsExactly(2L, 5L);
          assertThat(ids("donor in (true, false)", application))
              .containsExactly(1L, 2L, 4L, 5L, 6L);
        });
  }

  private static List<Long> ids(String condition, Application application) {
    String query = "select id from Patient where %s order by id".formatted(condition);
    return application
        .factory()
        .fromTransaction(session -> session.createSelectionQuery(query, Long.class).list());
  }
}
