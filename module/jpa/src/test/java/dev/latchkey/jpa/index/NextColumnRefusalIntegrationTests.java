package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.UUID;
import org.hibernate.annotations.SQLInsert;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Declarations of a next column that fail startup, and similar declarations that do not. */
class NextColumnRefusalIntegrationTests {

  private static ApplicationContextRunner with(Class<?>... entities) {
    return Entities.with(entities)
        .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF");
  }

  @Entity
  static class OwnIndex {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "EMAIL_INDEX"))
    String email;
  }

  @Entity
  static class OtherAttribute {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "zip"))
    String email;

    String zip;
  }

  @Embeddable
  record Phone(
      @Encrypted(
              value = "customers",
              index = @BlindIndex(keyset = "index", nextColumn = "line_next"))
          String line) {}

  @Entity
  static class EmbeddedTwice {
    @Id Long id;
    Phone home;

    @AttributeOverride(name = "line", column = @Column(name = "office"))
    Phone office;
  }

  @Test
  void refusesAColumnThatIsInUse() {
    for (Class<?> entity : List.of(OwnIndex.class, OtherAttribute.class, EmbeddedTwice.class)) {
      assertThat(refusal(with(entity)))
          .hasMessageFindingMatch("cannot be indexed: its nextColumn \\w+ is already in use");
    }
  }

  @Entity
  static class Blank {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = " "))
    String email;
  }

  @Entity
  static class WithAttribute {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", attribute = "hash", nextColumn = "hash_next"))
    String email;

    byte[] hash;
  }

  @Entity
  @SQLInsert(sql = "insert into handwritten (email, id) values (?, ?)")
  static class Handwritten {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email;
  }

  @Test
  void refusesAColumnThatCannotBeWritten() {
    assertThat(refusal(with(Blank.class))).hasMessageContaining("nextColumn is blank");
    assertThat(refusal(with(WithAttribute.class)))
        .hasMessageContaining("both attribute and nextColumn");
    assertThat(refusal(with(Handwritten.class)).action()).contains("Remove nextColumn");
  }

  @Entity(name = "Party")
  static class Party {
    @Id UUID id = UUID.randomUUID();
  }

  @Entity(name = "Person")
  static class Person extends Party {
    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email = "a";
  }

  @Entity(name = "Firm")
  static class Firm extends Party {
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", column = "email_index", nextColumn = "email_next"))
    String contact = "a";
  }

  @Entity(name = "Club")
  static class Club extends Party {
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String chair;
  }

  @Entity(name = "School")
  static class School extends Party {
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", column = "email_index"))
    String office;
  }

  @Test
  void letsSubclassesShareBothColumnsButNotOne() {
    for (Class<?> sibling : List.of(Club.class, School.class)) {
      assertThat(refusal(with(Party.class, Person.class, sibling)))
          .hasMessageContaining("shares only one of its index columns");
    }
    run(
        with(Party.class, Person.class, Firm.class),
        application -> {
          application.save(new Person());
          application.awaitReencryption("index");
          application
              .context()
              .getBean(JdbcClient.class)
              .sql("update party set email_index = null")
              .update();
          assertThatThrownBy(() -> application.save(new Firm()))
              .hasCauseInstanceOf(ConstraintViolationException.class);
        });
  }
}
