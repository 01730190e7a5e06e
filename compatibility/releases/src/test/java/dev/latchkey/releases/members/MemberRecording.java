package dev.latchkey.releases.members;

import static dev.latchkey.releases.members.MemberApplication.DAMAGED;
import static dev.latchkey.releases.members.MemberApplication.job;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes hidden index columns, a run with a failed row, and an interrupted decryption. */
public final class MemberRecording {

  private MemberRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext application =
        MemberApplication.start(Map.of("spring.jpa.hibernate.ddl-auto", "create"), arguments)) {
      application
          .getBean(EntityManagerFactory.class)
          .runInTransaction(
              entities -> {
                entities.persist(new Member(1, "Ann@example.com", "555-0101"));
                entities.persist(new Member(DAMAGED, "bob@example.com", "555-0102"));
              });
      failInOneRow(application);
    }
    try (ConfigurableApplicationContext application =
        MemberApplication.start(MemberApplication.PLAIN_PHONES, arguments)) {
      JdbcTemplate database = application.getBean(JdbcTemplate.class);
      database.execute("alter table member rename to hidden");
      application.getBean(RotationEndpoint.class).perform("phones", "decrypt", null, true);
      await().until(() -> job(application, "phones").hasNonNull("problem"));
      database.execute("alter table hidden rename to member");
    }
  }

  private static void failInOneRow(ApplicationContext application) {
    application
        .getBean(JdbcTemplate.class)
        .update("update member set email = left(email, 43) where id = ?", DAMAGED);
    RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
    endpoint.perform("emails", "rotate", null, true);
    endpoint.perform("emails", "reencrypt", null, null);
    await().until(() -> job(application, "emails").path("complete").asBoolean(false));
  }
}
