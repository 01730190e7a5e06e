package dev.latchkey.releases.contacts;

import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.members.MemberApplication;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Writes a run with a row whose key is missing, and a run that stopped while it wrote two columns
 * together. With the step {@code null-first}, the first of those columns is null in every row.
 */
public final class ContactRecording {

  private ContactRecording() {}

  /** Takes a step, a directory that it ignores, and the store's properties. */
  public static void main(String[] arguments) throws SQLException {
    try (Connection other = DriverManager.getConnection(failWithoutKey(arguments));
        Statement lock = other.createStatement();
        ConfigurableApplicationContext application =
            ContactApplication.start(Map.of(), arguments)) {
      if (arguments[0].equals("null-first")) {
        lock.execute("update contact set email = null");
      }
      other.setAutoCommit(false);
      lock.execute(
          "select 1 from contact where id = %d for update".formatted(ContactApplication.CONTACTS));
      rotateAndRun(application, "contacts");
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> ContactApplication.jobHasWrittenAhead(application.getBean(JdbcTemplate.class)));
    }
  }

  /** Returns the URL of the database. */
  private static String failWithoutKey(String[] arguments) {
    try (ConfigurableApplicationContext application =
        ContactApplication.start(Map.of(), arguments)) {
      application
          .getBean(EntityManagerFactory.class)
          .runInTransaction(
              entities ->
                  LongStream.rangeClosed(1, ContactApplication.CONTACTS)
                      .mapToObj(Contact::new)
                      .forEach(entities::persist));
      // These characters of a ciphertext are part of the ID of its key.
      application
          .getBean(JdbcTemplate.class)
          .update(
              "update contact set note = overlay(note placing 'AAAA' from 6) where id = ?",
              ContactApplication.WITHOUT_KEY);
      rotateAndRun(application, "notes");
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> MemberApplication.job(application, "notes").path("complete").asBoolean(false));
      return application.getEnvironment().getRequiredProperty("spring.datasource.url");
    }
  }

  private static void rotateAndRun(ApplicationContext application, String keyset) {
    RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
    endpoint.perform(keyset, "rotate", null, true);
    endpoint.perform(keyset, "reencrypt", null, null);
  }
}
