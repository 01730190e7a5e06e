package dev.latchkey.jpa.rollout;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Converter;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values and their indexes while other versions of the application write the same rows. */
class ValuesTests {

  @TempDir Path keys;

  private final Schema schema =
      Database.H2
          .create()
          .execute("create table member (id bigint primary key, email varchar, hash varbinary)");

  @Entity(name = "Member")
  static class Unindexed {
    @Id Long id;

    @Encrypted("customers")
    String email;
  }

  @Entity(name = "Member")
  static class IgnoringCase {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index =
            @BlindIndex(
                attribute = "hash",
                keyset = "index",
                normalization = Normalization.IGNORE_CASE))
    String email;

    byte[] hash;

    static IgnoringCase of(long id, String email) {
      IgnoringCase member = new IgnoringCase();
      member.id = id;
      member.email = email;
      return member;
    }
  }

  @Entity(name = "Member")
  static class Folding {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index =
            @BlindIndex(
                attribute = "hash",
                keyset = "index",
                normalization = Normalization.CASE_FOLD,
                formerly = Normalization.IGNORE_CASE))
    String email;

    byte[] hash;
  }

  private List<Long> search(String email, Application application) {
    return schema
        .jdbc()
        .sql("select id from member where hash in (:index) order by id")
        .param("index", application.context().getBean(BlindIndexes.class).of("index").of(email))
        .query(Long.class)
        .list();
  }

  @Test
  void repairsIndexesThatAnotherVersionLeftStale() {
    run(
        version(schema, keys, IgnoringCase.class),
        application -> {
          application.save(IgnoringCase.of(1, "old@example.com"));
          application.save(IgnoringCase.of(2, "gone@example.com"));
          application.save(IgnoringCase.of(3, "same@example.com"));
        });
    run(
        version(schema, keys, Unindexed.class),
        application ->
            application.inTransaction(
                session -> {
                  session.find(Unindexed.class, 1L).email = "new@example.com";
                  session.find(Unindexed.class, 2L).email = null;
                }));
    run(
        version(schema, keys, IgnoringCase.class),
        application -> {
          assertThat(application.reencrypt("index").reencrypted()).isEqualTo(2);

          assertThat(search("new@example.com", application)).containsExactly(1L);
          assertThat(search("old@example.com", application)).isEmpty();
          assertThat(search("gone@example.com", application)).isEmpty();
          assertThat(search("same@example.com", application)).containsExactly(3L);
        });
  }

  @Test
  void findsEveryRowWhileTheNormalizationChanges() {
    run(
        version(schema, keys, IgnoringCase.class),
        application -> {
          application.save(IgnoringCase.of(1, "mike@example.com"));
          application.save(IgnoringCase.of(2, "mıke@example.com"));
        });
    run(
        version(schema, keys, Folding.class),
        application -> {
          assertThat(search("Mıke@example.com", application)).contains(2L);

          assertThat(application.reencrypt("index").reencrypted()).isOne();

          assertThat(search("MIKE@example.com", application)).containsExactly(1L);
          assertThat(search("Mıke@example.com", application)).contains(2L);
        });
  }

  @Entity(name = "Party")
  static class Party {
    @Id Long id;
  }

  @Entity(name = "Person")
  static class Person extends Party {
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "hash", keyset = "index"))
    String passport = "P-1";

    byte[] hash;
  }

  @Entity(name = "Firm")
  static class Firm extends Party {
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "hash", keyset = "index"))
    String vat = "V-1";

    byte[] hash;
  }

  @Test
  void keepsTheIndexesOfSubclassesThatShareAColumn() {
    run(
        version(schema, keys, Party.class, Person.class, Firm.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only"),
        application -> {
          Person person = new Person();
          person.id = 1L;
          Firm firm = new Firm();
          firm.id = 2L;
          application.save(person);
          application.save(firm);
          application.rotate("index");

          assertThat(application.reencrypt("index").reencrypted()).isEqualTo(2);

          BlindIndexes indexes = application.context().getBean(BlindIndexes.class);
          assertThat(application.find(Person.class, 1L).hash)
              .isEqualTo(indexes.of("index").toStore("P-1"));
          assertThat(application.find(Firm.class, 2L).hash)
              .isEqualTo(indexes.of("index").toStore("V-1"));
        });
  }

  enum Risk {
    LOW,
    HIGH
  }

  @Converter(autoApply = true)
  static class RiskConverter implements AttributeConverter<Risk, Integer> {

    @Override
    public Integer convertToDatabaseColumn(Risk risk) {
      return risk == Risk.LOW ? 10 : 20;
    }

    @Override
    public Risk convertToEntityAttribute(Integer code) {
      return code == 10 ? Risk.LOW : Risk.HIGH;
    }
  }

  @Entity(name = "Rating")
  static class Rating {
    @Id Long id = 1L;

    @Convert(disableConversion = true)
    @Encrypted("customers")
    Risk risk = Risk.HIGH;
  }

  @Test
  void encryptsAnAttributeWhoseAutomaticConverterIsDisabled() {
    run(
        Entities.with(Rating.class, RiskConverter.class),
        application -> {
          application.save(new Rating());

          assertThat(application.find(Rating.class, 1L).risk).isEqualTo(Risk.HIGH);
        });
  }

  static class Card {
    String number = "4111";

    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    String pin;
  }

  @Entity(name = "Wallet")
  static class Wallet {
    @Id Long id = 1L;

    @Encrypted("customers")
    Card card = new Card();
  }

  @Test
  void refusesEveryWayOfSavingWhatWouldNotBeStored() {
    run(
        Entities.with(Wallet.class),
        application -> {
          Wallet wallet = new Wallet();
          wallet.card.pin = "1234";
          assertRefused(() -> application.save(wallet));
          application.save(new Wallet());

          assertRefused(() -> application.inTransaction(session -> session.merge(wallet)));
          assertRefused(
              () ->
                  application.inTransaction(
                      session -> session.find(Wallet.class, 1L).card.pin = "1234"));
        });
  }

  private static void assertRefused(ThrowingCallable write) {
    assertThatException()
        .isThrownBy(write)
        .withStackTraceContaining("Cannot encrypt wallet.card: Card.pin would not read back");
  }

  @Test
  void readsSeedDataWithThePropertyThatTheErrorNames() {
    schema.execute("insert into member values (1, 'seed@example.com', null)");
    String property = "latchkey.fields.accept-plaintext=true";

    run(
        version(schema, keys, Unindexed.class),
        application ->
            assertThatException()
                .isThrownBy(() -> application.find(Unindexed.class, 1L))
                .withStackTraceContaining("The value of member.email is not encrypted")
                .withStackTraceContaining(property));
    run(
        version(schema, keys, Unindexed.class).withPropertyValues(property),
        application ->
            assertThat(application.find(Unindexed.class, 1L).email).isEqualTo("seed@example.com"));
  }
}
