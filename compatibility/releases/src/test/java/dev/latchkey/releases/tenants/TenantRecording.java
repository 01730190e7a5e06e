package dev.latchkey.releases.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.actuate.RotationEndpointWebExtension;
import dev.latchkey.releases.StoppedJob;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes names of counted data, one of them forgotten, and a job that stops in its last tenant. */
public final class TenantRecording {

  /** In the third batch of the second tenant: a run reads ahead, and has then written one. */
  private static final int STOPPED_AT = TenantApplication.LETTERS + 5;

  private TenantRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) throws Exception {
    String[] withSchema =
        Stream.concat(Stream.of(arguments), Stream.of("--spring.sql.init.mode=always"))
            .toArray(String[]::new);
    TenantApplication.create("tenants", "archive", "drafts").run(withSchema).close();

    SpringApplication definition = TenantApplication.create("tenants", "archive");
    StoppedJob job = StoppedJob.at(STOPPED_AT, definition);
    try (ConfigurableApplicationContext application = definition.run(arguments)) {
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
      assertThat(
              new RotationEndpointWebExtension(endpoint, Map::of, Clock.systemUTC())
                  .perform(
                      "parcels",
                      "forget",
                      null,
                      "rows of draft.label (bean drafts)",
                      null,
                      null,
                      SecurityContext.NONE)
                  .getStatus())
          .isEqualTo(200);

      insertLetters(application);
      endpoint.perform("letters", "rotate", null, true);
      endpoint.perform("letters", "reencrypt", null, null);
      job.await();
    }
  }

  static void insertLetters(ApplicationContext application) throws GeneralSecurityException {
    Aead letters = application.getBean(TenantApplication.Keys.class).letters();
    JdbcTemplate database = application.getBean(JdbcTemplate.class);
    int id = 0;
    for (String tenant : TenantApplication.TENANTS) {
      for (int each = 0; each < TenantApplication.LETTERS; each++) {
        id++;
        database.update(
            "insert into %s.letter (id, body) values (?, ?)".formatted(tenant),
            id,
            letters.encrypt(new byte[] {(byte) id}, new byte[0]));
      }
    }
  }
}
