package dev.latchkey.jpa.search;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.search.SearchForms.Form;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.NestedExceptionUtils;

/** Each form of a search gives the results of a plain attribute, also from its cached plan. */
class SearchFormsIntegrationTests {

  @TempDir Path keys;

  @Test
  void giveTheResultsOfAPlainAttribute() {
    compare(Database.POSTGRESQL, false);
  }

  @Test
  void giveThemAmongPlaintextRowsWithMissingAndStaleIndexes() {
    compare(Database.H2, true);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"POSTGRESQL, true", "H2, false", "MARIADB, false", "MARIADB, true"})
  void giveThemOnEachDatabase(Database database, boolean hasPlaintext) {
    compare(database, hasPlaintext);
  }

  private void compare(Database database, boolean hasPlaintext) {
    Schema schema = database.create();
    run(
        Application.version(schema, keys, SearchModel.ENTITIES)
            .withPropertyValues(
                "latchkey.keysets.folded.template=HMAC_SHA256_PRF",
                "latchkey.keysets.numbers.template=HMAC_SHA256_PRF",
                "latchkey.fields.accept-plaintext=" + hasPlaintext,
                "spring.jpa.hibernate.ddl-auto=create-only",
                "spring.jpa.properties.hibernate.hbm2ddl.halt_on_error=true"),
        application -> {
          application.inTransaction(session -> SearchModel.rows(1).forEach(session::persist));
          List.of("index", "folded", "numbers").forEach(application::rotate);
          application.inTransaction(session -> SearchModel.rows(11).forEach(session::persist));
          if (hasPlaintext) {
            decryptLaterRows(schema, database);
          }

          List<String> differences = new ArrayList<>();
          new SearchForms(database != Database.MARIADB, hasPlaintext)
              .all.forEach((name, form) -> compare(name, form, application, differences));
          new QuerydslForms()
              .all.forEach((name, form) -> compare(name, form, application, differences));
          assertThat(differences).withFailMessage(() -> String.join("\n", differences)).isEmpty();
        });
  }

  /** As a version without Latchkey leaves them: with no index, or with that of another value. */
  private static void decryptLaterRows(Schema schema, Database database) {
    String asText =
        "%1$s = cast(%1$s_plain as " + (database == Database.MARIADB ? "char" : "varchar") + ")";
    for (String column :
        List.of("email", "token", "code", "street", "serial", "badge", "born", "shift")) {
      schema.execute("update club_member set " + asText.formatted(column) + " where id > 10");
    }
    schema.execute(
        "update club_member set digest = digest_plain, donor = case when donor_plain then 't' when"
            + " not donor_plain then 'f' end, email_index = null, serial_index = null,"
            + " digest_index = null, shift_index = null, badge_index = null where id > 10",
        "update firm set vat = vat_plain, vat_index = null where id > 10");
    byte[] stale =
        schema
            .jdbc()
            .sql("select token_index from club_member where id = 1")
            .query(byte[].class)
            .single();
    schema
        .jdbc()
        .sql("update club_member set token_index = ?, code_index = ? where id > 10")
        .params(stale, stale)
        .update();
  }

  private static void compare(
      String name, Form form, Application application, List<String> differences) {
    Object plain = outcome(form, "Plain", application);
    for (String plan : List.of("new plan", "cached plan")) {
      Object encrypted = outcome(form, "", application);
      if (!plain.equals(encrypted) || plain instanceof Failure) {
        differences.add(
            "%s, %s%n  plain: %s%n  encrypted: %s".formatted(name, plan, plain, encrypted));
        return;
      }
    }
  }

  private record Failure(String cause) {}

  private static Object outcome(Form form, String twin, Application application) {
    try (Session session = application.factory().openSession()) {
      session.beginTransaction();
      try {
        return form.apply(session, twin);
      } catch (RuntimeException | AssertionError ex) { // Hibernate has assertions
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
        return new Failure(cause + " at " + List.of(cause.getStackTrace()).subList(0, 4));
      } finally {
        session.getTransaction().rollback();
      }
    }
  }
}
