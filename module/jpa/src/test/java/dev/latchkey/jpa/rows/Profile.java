package dev.latchkey.jpa.rows;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;

/** An entity whose table can get triggers that keep a time and an audit trail. */
@Entity(name = "profile")
class Profile {

  @Id Long id;

  String city = "Ulm";

  @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
  String email;

  static Schema tableIn(Database database) {
    return tableIn(database.create());
  }

  static Schema tableIn(Schema schema) {
    return schema.execute(
        "create table profile (id bigint primary key, city text, email text, email_index %s, updated_at timestamp null)"
            .formatted(schema.url().startsWith("jdbc:postgresql") ? "bytea" : "varbinary(21)"),
        "create table audit (email text)");
  }

  /** Adds the triggers {@code audited} and {@code stamped}. */
  static void addTriggers(Schema schema) {
    String audit = "insert into audit values (old.email)";
    if (schema.url().startsWith("jdbc:postgresql")) {
      schema.execute(
          "create function audit() returns trigger language plpgsql as $$ begin %s; return null; end $$"
              .formatted(audit),
          "create function stamp() returns trigger language plpgsql as $$ begin new.updated_at = now(); return new; end $$",
          "create trigger audited after delete or update on profile for each row execute function audit()",
          "create trigger stamped before update on profile for each row execute function stamp()");
    } else {
      schema.execute(
          "create trigger audited after update on profile for each row " + audit,
          "create trigger stamped before update on profile for each row set new.updated_at = now()");
    }
  }

  /** Returns how many rows have a time, and how many the audit trail has. */
  static List<Integer> traces(Schema schema) {
    return List.of(
        Integer.valueOf(schema.text("select count(updated_at) from profile")),
        Integer.valueOf(schema.text("select count(*) from audit")));
  }

  /** Saves the rows with the IDs from 1, whose values are such as {@code 1@x}. */
  static void saveFirst(int rows, Application application) {
    application.inTransaction(
        session -> {
          for (long id = 1; id <= rows; id++) {
            Profile profile = new Profile();
            profile.id = id;
            profile.email = id + "@x";
            session.persist(profile);
          }
        });
  }

  static List<Long> search(String email, Application application) {
    return application
        .factory()
        .fromSession(
            session ->
                session
                    .createQuery("select id from profile where email = ?1", Long.class)
                    .setParameter(1, email)
                    .list());
  }
}
