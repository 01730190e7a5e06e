package dev.latchkey.jpa.binding;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading what a value is bound to does not change which rows a transaction sees. */
class BoundSnapshotIntegrationTests {

  @Entity(name = "Voucher")
  static class Voucher {
    @Id String id = "A";

    @Column(updatable = false)
    Long issue = 1L;

    @Encrypted(value = "customers", bindTo = "id")
    String holder = "Ann";

    @Encrypted(value = "customers", bindTo = "issue")
    String note = "Gift";
  }

  @Test
  void seesWhatAnotherTransactionCommitsAfterItsUpdate(@TempDir Path keys) {
    Schema schema =
        Database.MARIADB
            .create()
            .execute(
                "create table voucher (id varchar(9) primary key, issue bigint, holder text, note text)");

    run(
        version(schema, keys, Voucher.class),
        application -> {
          application.save(new Voucher());
          application
              .factory()
              .inStatelessTransaction(
                  session -> {
                    session.update(new Voucher());
                    schema.execute("insert into voucher (id, issue) values ('B', 2)");

                    Long count =
                        session
                            .createSelectionQuery("select count(*) from Voucher", Long.class)
                            .getSingleResult();
                    assertThat(count).isEqualTo(2);
                  });
        });
  }
}
