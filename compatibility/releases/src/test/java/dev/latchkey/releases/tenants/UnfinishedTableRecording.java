package dev.latchkey.releases.tenants;

import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.keysets.KeysetApplication;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes a job that failed in the table of the first tenant, and finished that of the second. */
public final class UnfinishedTableRecording {

  private UnfinishedTableRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) throws Exception {
    String[] withSchema =
        Stream.concat(Stream.of(arguments), Stream.of("--spring.sql.init.mode=always"))
            .toArray(String[]::new);
    try (ConfigurableApplicationContext application =
        TenantApplication.create("tenants").run(withSchema)) {
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
      JdbcTemplate database = application.getBean(JdbcTemplate.class);
      TenantRecording.insertLetters(application);
      endpoint.perform("letters", "rotate", null, true);

      database.execute("alter table acme.letter rename to acme.hidden");
      endpoint.perform("letters", "reencrypt", null, null);
      await()
          .until(
              () ->
                  KeysetApplication.status(application, "letters")
                      .path("reencryption")
                      .hasNonNull("problem"));
      database.execute("alter table acme.hidden rename to acme.letter");
    }
  }
}
