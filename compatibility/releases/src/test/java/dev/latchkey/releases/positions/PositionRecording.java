package dev.latchkey.releases.positions;

import com.google.crypto.tink.Aead;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.StoppedJob;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes a run for each {@link IdType}, which stops in the middle of its table. */
public final class PositionRecording {

  private PositionRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) throws Exception {
    SpringApplication definition = PositionApplication.create();
    StoppedJob job = StoppedJob.at(5, definition);
    try (ConfigurableApplicationContext application = definition.run(arguments)) {
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
      JdbcTemplate database = application.getBean(JdbcTemplate.class);
      for (IdType ids : IdType.values()) {
        Aead aead = PositionApplication.aead(application, ids);
        database.execute(
            "create table %s (id %s primary key, body varbinary(255))"
                .formatted(ids.table(), ids.column));
        for (int row = 1; row <= PositionApplication.ROWS; row++) {
          database.update(
              "insert into %s values (?, ?)".formatted(ids.table()),
              ids.idOf(row),
              aead.encrypt(new byte[] {(byte) row}, new byte[0]));
        }
        endpoint.perform(ids.keyset(), "rotate", null, true);
        endpoint.perform(ids.keyset(), "reencrypt", null, null);
        job.await();
      }
    }
  }
}
