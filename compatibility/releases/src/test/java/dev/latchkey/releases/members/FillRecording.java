package dev.latchkey.releases.members;

import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes a run that fills an index, and that stopped at its last row. */
public final class FillRecording {

  /** The number of members. The ID of each is also its phone number. */
  public static final long MEMBERS = 20;

  private FillRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) throws SQLException {
    try (Connection other = DriverManager.getConnection(save("true", arguments));
        Statement lock = other.createStatement();
        ConfigurableApplicationContext application = MemberApplication.start(Map.of(), arguments)) {
      other.setAutoCommit(false);
      lock.execute("update member set phone_hash = null where id = " + MEMBERS);
      application.getBean(RotationEndpoint.class).perform("phone-index", "reencrypt", null, null);
      JdbcTemplate database = application.getBean(JdbcTemplate.class);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () ->
                  database
                      .queryForList(
                          "select utf8tostring(document) from latchkey_keysets", String.class)
                      .toString()
                      .contains("\"fills\""));
    }
  }

  /**
   * Saves the members, and returns the URL of the database.
   *
   * @param withoutIndex the SQL condition for the rows whose phone number gets no index
   */
  static String save(String withoutIndex, String[] arguments) {
    try (ConfigurableApplicationContext application =
        MemberApplication.start(Map.of("spring.jpa.hibernate.ddl-auto", "create"), arguments)) {
      application
          .getBean(EntityManagerFactory.class)
          .runInTransaction(
              entities -> {
                for (long id = 1; id <= MEMBERS; id++) {
                  entities.persist(new Member(id, id + "@example.com", Long.toString(id)));
                }
              });
      application
          .getBean(JdbcTemplate.class)
          .update("update member set phone_hash = null where " + withoutIndex);
      return application.getEnvironment().getRequiredProperty("spring.datasource.url");
    }
  }
}
