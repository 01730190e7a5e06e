package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import org.hibernate.KeyType;
import org.hibernate.Session;
import org.hibernate.annotations.NaturalId;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** With an index, a natural ID works as a unique key. */
@ExtendWith(OutputCaptureExtension.class)
class NaturalIdTests {

  @Entity(name = "Account")
  static class Account {
    @Id @GeneratedValue Long id;
    int visits;

    @NaturalId
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "ann@a";
  }

  @Entity(name = "Buyer")
  static class Buyer {
    @Id @GeneratedValue Long id;

    @NaturalId(mutable = true)
    String shop = "north";

    @NaturalId(mutable = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "ann@a";
  }

  private static ApplicationContextRunner with(Class<?> entity) {
    return Entities.with(entity)
        .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF");
  }

  @Test
  void staysUniqueAndImmutableAndIsFoundOnlyByAQuery(CapturedOutput output) {
    run(
        with(Account.class),
        application -> {
          application.save(new Account());
          application.inTransaction(session -> ann(session, Account.class).visits++);

          assertThatThrownBy(() -> application.save(new Account()))
              .hasCauseInstanceOf(ConstraintViolationException.class);
          assertThatThrownBy(
                  () ->
                      application.inTransaction(
                          session -> ann(session, Account.class).email = "bob@a"))
              .hasMessageContaining("immutable natural ID Account.email was changed");
          assertThatThrownBy(
                  () ->
                      application.inTransaction(
                          session -> session.find(Account.class, "ann@a", KeyType.NATURAL)))
              .hasMessageContaining("natural");
        });
    assertThat(output)
        .contains("Account.email is encrypted, so its @NaturalId works as a unique key");
  }

  @Test
  void isUniqueOnlyWithItsOtherPartsAndChangesIfItIsMutable() {
    run(
        with(Buyer.class),
        application -> {
          application.save(new Buyer());
          application.inTransaction(session -> ann(session, Buyer.class).email = "bob@a");
          application.save(new Buyer());
          application.inTransaction(session -> ann(session, Buyer.class).shop = "south");
          application.save(new Buyer());

          assertThatThrownBy(() -> application.save(new Buyer()))
              .hasCauseInstanceOf(ConstraintViolationException.class);
        });
  }

  private static <T> T ann(Session session, Class<T> entity) {
    return session
        .createQuery("from %s where email = 'ann@a'".formatted(entity.getSimpleName()), entity)
        .getSingleResult();
  }
}
