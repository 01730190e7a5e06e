package dev.latchkey.releases.accounts;

import static dev.latchkey.releases.members.MemberApplication.job;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Writes next columns: at rest, between two steps, and with a request whose run was interrupted.
 */
public final class AccountRecording {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private AccountRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    JdbcTemplate database;
    try (ConfigurableApplicationContext application =
        AccountApplication.start(Map.of("spring.jpa.hibernate.ddl-auto", "create"), arguments)) {
      String url = application.getEnvironment().getRequiredProperty("spring.datasource.url");
      database = new JdbcTemplate(new DriverManagerDataSource(url));
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
      AccountApplication.insert(application, Account.ann());
      endpoint.perform("promoted", "rotate", null, true);
      for (String keyset : List.of("resting", "requested", "promoted")) {
        await()
            .atMost(TIMEOUT)
            .until(() -> job(application, keyset).path("complete").asBoolean(false));
      }
      endpoint.perform("requested", "rotate", null, null);
      database.execute("alter table account rename to hidden");
      endpoint.perform("requested", "reencrypt", null, null);
      await().atMost(TIMEOUT).until(() -> job(application, "requested").hasNonNull("problem"));
    }
    database.execute("alter table hidden rename to account");
  }
}
