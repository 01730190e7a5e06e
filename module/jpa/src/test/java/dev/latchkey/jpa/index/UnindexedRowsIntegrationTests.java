package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.data.repository.Repository;

/** Rows from before an attribute had its blind index. */
class UnindexedRowsIntegrationTests {

  @TempDir Path keys;

  @Entity(name = "account")
  static class Account {
    @Id Long id = 2L;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        index = @BlindIndex(attribute = "hash", keyset = "index"))
    String email = "alice@example.com";

    byte[] hash;
  }

  interface Accounts extends Repository<Account, Long> {

    @NativeQuery("select * from account where hash in :index or email = :plaintext")
    List<Account> findByIndexOrPlaintext(Collection<byte[]> index, String plaintext);
  }

  @Test
  void areFoundByTheirPlaintextUntilTheyAreIndexed() {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table account (id bigint primary key, email text, hash bytea)",
                "insert into account values (1, 'alice@example.com'), (3, null)");

    run(
        version(schema, keys, Account.class),
        application -> {
          application.save(new Account());
          assertFindsBoth(application);
          assertThat(application.reencrypt("customers").failed()).isZero();
        });
    run(version(schema, keys, Account.class), UnindexedRowsIntegrationTests::assertFindsBoth);
  }

  private static void assertFindsBoth(Application application) {
    Account saved = application.find(Account.class, 2L);
    application.inTransaction(
        session ->
            assertThat(
                    new JpaRepositoryFactory(session)
                        .getRepository(Accounts.class)
                        .findByIndexOrPlaintext(List.of(saved.hash), saved.email))
                .map(account -> account.id)
                .containsExactlyInAnyOrder(1L, 2L));
  }
}
