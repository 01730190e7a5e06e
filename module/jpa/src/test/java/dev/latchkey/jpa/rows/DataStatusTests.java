package dev.latchkey.jpa.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status of a keyset says what is left to do for its columns. */
class DataStatusTests {

  private static final String IBAN = "rows of invoice.iban";
  private static final String NOTE = "rows of invoice.note";

  @TempDir Path keys;

  private final Database.Schema schema =
      Database.H2
          .create()
          .execute(
              "create table invoice (id bigint primary key, iban varchar, note varchar)",
              "insert into invoice values (1, 'DE01', null), (2, 'DE02', null)");

  @Entity(name = "invoice")
  static class Invoice {
    @Id Long id = 3L;

    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    String iban = "DE03";

    @Encrypted("customers")
    String note = "paid";
  }

  @Test
  void namesTheColumnsAndThoseThatAcceptPlaintext() {
    run(
        application ->
            assertThat(status(application).data())
                .containsExactlyInAnyOrder(
                    new Data(IBAN, true, true, false), new Data(NOTE, true, false, false)));
  }

  @Test
  void rotationOutdatesTheLastRunUntilTheRowsHaveMoved() {
    run(
        application -> {
          application.save(new Invoice());
          KeysetStatus.Reencryption first = application.reencrypt("customers");
          long old = application.rotate("customers");
          long active = status(application).metadata().active().id();

          assertThat(first.key()).isEqualTo(Long.toString(old));
          assertThat(first.outdated()).isFalse();
          assertThat(status(application).reencryption())
              .returns(true, KeysetStatus.Reencryption::outdated)
              .returns(false, KeysetStatus.Reencryption::complete)
              .returns(first.key(), KeysetStatus.Reencryption::key);
          awaitCount(application, old, Map.of(IBAN, 3L, NOTE, 1L));
          awaitCount(application, active, Map.of(IBAN, 0L, NOTE, 0L));

          assertThat(application.reencrypt("customers"))
              .returns(false, KeysetStatus.Reencryption::outdated)
              .returns(Long.toString(active), KeysetStatus.Reencryption::key);
          awaitCount(application, old, Map.of(IBAN, 0L, NOTE, 0L));
          awaitCount(application, active, Map.of(IBAN, 3L, NOTE, 1L));
        });
  }

  @Test
  void readingTheStatusCountsNothing() {
    run(
        application -> {
          application.save(new Invoice());
          long old = application.rotate("customers");
          awaitCount(application, old, Map.of(IBAN, 1L, NOTE, 1L));
          KeysetStatus.References counted = status(application).references().get(old);

          schema.execute("delete from invoice");

          assertThat(status(application).references()).containsEntry(old, counted);
        });
  }

  private void run(Consumer<Application> test) {
    Application.run(Application.version(schema, keys, Invoice.class), test);
  }

  private static KeysetStatus status(Application application) {
    return application.keyset("customers").status();
  }

  private static void awaitCount(Application application, long key, Map<String, Long> rows) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(
            () ->
                assertThat(status(application).references())
                    .hasEntrySatisfying(
                        key,
                        counted -> {
                          assertThat(counted.byData()).isEqualTo(rows);
                          assertThat(counted.complete()).isTrue();
                        }));
  }
}
