package dev.latchkey.jpa.mapping;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.util.List;
import java.util.Map;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wherever {@code @Encrypted} cannot work, startup says so. */
@Tag("slow")
class IgnoredAnnotationTests {

  record Account(@Encrypted("customers") String iban) {}

  record Branch(List<Branch> branches, Map<String, Account[]> accounts) {}

  @JsonSubTypes(@JsonSubTypes.Type(Transfer.class))
  interface Payment {}

  record Transfer(Account from) implements Payment {}

  @MappedSuperclass
  static class Document<T> {
    @Id Long id = 1L;

    @JdbcTypeCode(SqlTypes.JSON)
    List<T> content;
  }

  @Entity
  static class InElements extends Document<Account> {}

  @Entity
  static class InFields extends Document<Branch> {}

  @Entity
  static class InSubtypes extends Document<Payment> {}

  @Embeddable
  static class Line {
    @JdbcTypeCode(SqlTypes.JSON)
    List<Account> accounts;
  }

  @Entity
  static class InACollection {
    @Id Long id;
    @ElementCollection List<Line> lines;
  }

  interface Paying {
    @Encrypted("customers")
    String getIban();
  }

  @Entity
  static class InAnInterface implements Paying {
    @Id Long id;
    String iban;

    @Override
    public String getIban() {
      return iban;
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        InElements.class,
        InFields.class,
        InSubtypes.class,
        InACollection.class,
        InAnInterface.class
      })
  void failsStartup(Class<?> entity) {
    assertThat(refusal(Entities.with(entity)))
        .hasMessageContaining("ban cannot be encrypted: Hibernate does not map it to a column");
  }

  @Embeddable
  static class Method {
    String currency;
  }

  @Embeddable
  static class Debit extends Method {
    @Encrypted("customers")
    String iban;
  }

  @Entity
  static class InAnEmbeddedSubclass {
    @Id Long id;

    @JdbcTypeCode(SqlTypes.JSON)
    Method method;
  }

  @Test
  void failsStartupForASubclassOfAnEmbeddable() {
    assertThat(refusal(Entities.with(InAnEmbeddedSubclass.class, Method.class, Debit.class)))
        .hasMessageContaining("Debit.iban cannot be encrypted");
  }

  @Entity
  static class InObjects extends Document<Object> {}

  @Test
  void refusesToSaveWhatOnlyTheValueShows() {
    run(
        Entities.with(InObjects.class),
        application -> {
          InObjects saved = new InObjects();
          saved.content = List.of(Map.of("from", new Transfer(null)));
          application.save(saved);

          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session ->
                                  session.find(InObjects.class, 1L).content =
                                      List.of(Map.of("from", new Transfer(new Account("DE02")))))))
              .hasMessageContaining(
                  "Account.iban cannot be saved: it would be stored as plaintext");
        });
  }

  @MappedSuperclass
  static class EncryptedDocument<T> {
    @Id Long id = 1L;

    @Encrypted("customers")
    List<T> content;
  }

  @Entity
  static class AsAWhole extends EncryptedDocument<Account> {}

  @Test
  void startsWhenTheWholeValueIsEncrypted() {
    run(
        Entities.with(AsAWhole.class),
        application -> {
          AsAWhole saved = new AsAWhole();
          saved.content = List.of(new Account("DE02"));
          application.save(saved);

          assertThat(application.find(AsAWhole.class, 1L).content).isEqualTo(saved.content);
        });
  }
}
