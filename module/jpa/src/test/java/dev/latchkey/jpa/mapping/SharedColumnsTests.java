package dev.latchkey.jpa.mapping;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.ConstraintMode;
import jakarta.persistence.DiscriminatorColumn;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.ForeignKey;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MapKeyColumn;
import jakarta.persistence.OneToMany;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.hibernate.annotations.ColumnTransformer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other mappings of an encrypted column, or of the one to which it is bound, lose no value. */
@Tag("slow")
class SharedColumnsTests {

  @Entity(name = "Owner")
  static class Owner {
    @Id Long id = 1L;

    /** Hibernate maps it first, by its name. */
    @Column(name = "mail", insertable = false, updatable = false)
    String ciphertext;

    @Encrypted("customers")
    String mail = "a@example.com";
  }

  @Entity(name = "Deed")
  static class Deed {
    @Id Long id = 1L;

    @ManyToOne
    @JoinColumn(name = "owner_id")
    Owner owner;

    @Column(name = "owner_id", insertable = false, updatable = false)
    Long ownerId = 1L;

    @Encrypted(value = "customers", bindTo = "ownerId")
    String text = "secret";
  }

  @Entity(name = "Coupon")
  static class Coupon {
    @Id Long id = 1L;

    @Column(updatable = false)
    @ColumnTransformer(write = "upper(?)")
    String code = "abc";

    @Encrypted(value = "customers", bindTo = "code")
    String pin = "secret";
  }

  @Test
  void losesNoValueThroughAnotherMapping(@TempDir Path keys) {
    run(
        version(Database.H2.create(), keys, Owner.class, Deed.class, Coupon.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=create-only"),
        application -> {
          Deed deed = new Deed();
          deed.owner = new Owner();
          Owner buyer = new Owner();
          buyer.id = 2L;
          List.of(deed.owner, buyer, deed).forEach(application::save);

          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session -> session.find(Deed.class, 1L).owner = buyer)))
              .hasMessageContaining("does not have the ownerId to which it is bound");
          assertThat(refusal(() -> application.save(new Coupon())))
              .hasMessageContaining("does not have the code to which it is bound");
          assertThat(refusal(() -> execute("update Deed set owner.id = 2", application)))
              .hasMessageContaining("bound to ownerId, which a statement cannot change");
          assertThat(
                  refusal(() -> execute("delete from Owner where ciphertext <> 'a'", application)))
              .hasMessageContaining("Owner.mail is encrypted");
          execute(
              "delete from Owner where ciphertext not like 'lk:%' or ciphertext is null",
              application);
          application.endKey("customers");

          assertThat(application.find(Owner.class, 2L).mail).isEqualTo("a@example.com");
          assertThat(application.find(Owner.class, 2L).ciphertext).startsWith("lk:");
          assertThat(application.find(Deed.class, 1L).text).isEqualTo("secret");
        });
  }

  private static void execute(String statement, Application application) {
    application.inTransaction(session -> session.createMutationQuery(statement).executeUpdate());
  }

  @Entity
  static class Joining {
    @Id String id;

    @Encrypted("customers")
    String code;

    @ManyToOne
    @JoinColumn(
        name = "code",
        insertable = false,
        updatable = false,
        foreignKey = @ForeignKey(ConstraintMode.NO_CONSTRAINT))
    Joining other;
  }

  @Entity
  static class Keyed {
    @Id Long id;

    @Encrypted("customers")
    String code;

    @OneToMany
    @JoinColumn(name = "parent")
    @MapKeyColumn(name = "code")
    Map<String, Keyed> children;
  }

  @Entity
  @DiscriminatorColumn(name = "kind")
  static class Discriminated {
    @Id Long id;

    @Column(insertable = false, updatable = false)
    @Encrypted("customers")
    String kind;
  }

  @Entity
  static class Adopted {
    @Id Long id;

    @Column(insertable = false, updatable = false)
    Long parent;

    @Encrypted(value = "customers", bindTo = "parent")
    String code;

    @OneToMany
    @JoinColumn(name = "parent")
    List<Adopted> children;
  }

  @Embeddable
  record Part(@Encrypted("customers") String code) {}

  @Embeddable
  record Key(Part part, Long number) {}

  @Entity
  static class Identified {
    @EmbeddedId Key id;
  }

  @ParameterizedTest
  @CsvSource({
    "Joining, an association refers to it",
    "Keyed, it is the key or order column of",
    "Discriminated, it is a discriminator",
    "Adopted, children can change its column",
    "Identified, it is part of an ID"
  })
  void failsStartupWhenHibernateUsesTheColumnItself(String entity, String reason)
      throws ClassNotFoundException {
    assertThat(refusal(Entities.with(Class.forName(getClass().getName() + "$" + entity))))
        .hasMessageContaining(reason);
  }
}
