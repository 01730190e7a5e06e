package dev.latchkey.jpa.rollout;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PrePersist;
import jakarta.persistence.PreUpdate;
import java.nio.file.Path;
import java.util.List;
import org.jasypt.util.text.AES256TextEncryptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Move a value to a second column" from jasypt, with each pair of versions running. */
class SecondColumnTests {

  public static class Jasypt implements AttributeConverter<String, String> {

    private final AES256TextEncryptor encryptor = new AES256TextEncryptor();

    public Jasypt() {
      encryptor.setPassword("the old password");
    }

    @Override
    public String convertToDatabaseColumn(String value) {
      return encryptor.encrypt(value);
    }

    @Override
    public String convertToEntityAttribute(String stored) {
      return encryptor.decrypt(stored);
    }
  }

  @Entity(name = "Payee")
  static class Original {
    @Id Long id;

    @Convert(converter = Jasypt.class)
    String iban;
  }

  @Entity(name = "Payee")
  static class Copying {
    @Id Long id;

    @Convert(converter = Jasypt.class)
    String iban;

    @Encrypted("customers")
    @Column(name = "iban_encrypted")
    String ibanEncrypted;

    @PrePersist
    @PreUpdate
    void copy() {
      ibanEncrypted = iban;
    }
  }

  @Entity(name = "Payee")
  static class CopyingBack {
    @Id Long id;

    @Convert(converter = Jasypt.class)
    String iban;

    @Encrypted("customers")
    @Column(name = "iban_encrypted")
    String ibanEncrypted;

    @PrePersist
    @PreUpdate
    void copy() {
      iban = ibanEncrypted;
    }
  }

  @Entity(name = "Payee")
  static class Moved {
    @Id Long id;

    @Encrypted("customers")
    @Column(name = "iban_encrypted")
    String iban;
  }

  @TempDir Path keys;

  private final Schema schema =
      Database.H2
          .create()
          .execute(
              "create table payee (id bigint primary key, iban varchar(255), iban_encrypted"
                  + " varchar(1100))",
              "insert into payee (id) values (1), (2), (3), (4), (5)");

  @Test
  void keepsEveryValueWhileTwoVersionsRun() {
    run(
        version(schema, keys, Copying.class),
        copying -> {
          run(version(schema, keys, Original.class), original -> withOriginal(original, copying));
          copyAll(copying.factory());
          run(version(schema, keys, CopyingBack.class), back -> withCopyingBack(back, copying));
        });
  }

  private static void withOriginal(Application original, Application copying) {
    original.inTransaction(session -> session.find(Original.class, 1L).iban = "DE01");
    copying.inTransaction(session -> session.find(Copying.class, 2L).iban = "stale");
    assertThat(original.find(Original.class, 2L).iban).isEqualTo("stale");
    original.inTransaction(session -> session.find(Original.class, 2L).iban = "DE02");
    assertThat(copying.find(Copying.class, 2L).iban).isEqualTo("DE02");
  }

  private static void copyAll(EntityManagerFactory factory) {
    List<Long> ids =
        factory.callInTransaction(
            entities -> entities.createQuery("select id from Payee", Long.class).getResultList());
    for (Long id : ids) {
      factory.runInTransaction(
          entities -> entities.find(Copying.class, id, LockModeType.PESSIMISTIC_WRITE).copy());
    }
  }

  private void withCopyingBack(Application back, Application copying) {
    back.inTransaction(session -> session.find(CopyingBack.class, 3L).ibanEncrypted = "DE03");
    assertThat(copying.find(Copying.class, 3L).iban).isEqualTo("DE03");
    run(
        version(schema, keys, Moved.class),
        moved -> {
          moved.inTransaction(session -> session.find(Moved.class, 4L).iban = "DE04");
          assertThat(back.find(CopyingBack.class, 4L).ibanEncrypted).isEqualTo("DE04");
          schema.execute("alter table payee drop column iban");

          assertThat(List.of(1L, 2L, 3L, 4L, 5L))
              .map(id -> moved.find(Moved.class, id).iban)
              .containsExactly("DE01", "DE02", "DE03", "DE04", null);
          assertThat(schema.text("select count(*) from payee where iban_encrypted like 'lk:%'"))
              .isEqualTo("4");
        });
  }
}
