package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import java.util.List;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.OptimisticLock;
import org.hibernate.annotations.OptimisticLockType;
import org.hibernate.annotations.OptimisticLocking;
import org.junit.jupiter.api.Test;

/** Settings of Hibernate that change how it reads and compares encrypted attributes. */
class LoadingAndLockingTests {

  @Entity(name = "Holder")
  static class Holder {
    @Id Long id = 1L;

    @OneToMany(mappedBy = "holder")
    List<Card> cards;
  }

  @Entity(name = "Card")
  static class Card {
    @Id Long id = 2L;

    @ManyToOne(fetch = FetchType.LAZY)
    Holder holder;

    @Column(updatable = false)
    String serial = "A7";

    @Encrypted(value = "customers", bindTo = "id")
    String pin = "1234";

    @Encrypted(value = "customers", bindTo = "serial")
    String digits = "4111";
  }

  @Entity(name = "Locked")
  @DynamicUpdate
  @OptimisticLocking(type = OptimisticLockType.ALL)
  static class Locked {
    @Id Long id = 1L;

    String city = "Rome";

    @OptimisticLock(excluded = true)
    @Encrypted("customers")
    String secret = "first";
  }

  @Test
  void loadsBoundAttributesLazilyOutsideATransaction() {
    Application.run(
        Entities.with(Holder.class, Card.class)
            .withPropertyValues("spring.jpa.properties.hibernate.enable_lazy_load_no_trans=true"),
        application -> {
          Card card = new Card();
          card.holder = new Holder();
          card.pin = "saved pin";
          card.digits = "saved digits";
          card.serial = "B8";
          application.save(card.holder);
          application.save(card);

          assertThat(application.find(Holder.class, 1L).cards)
              .map(each -> each.pin + ", " + each.digits)
              .containsExactly("saved pin, saved digits");
        });
  }

  @Test
  void locksWithoutAVersionWhenTheAttributeIsExcluded() {
    Application.run(
        Entities.with(Locked.class),
        application -> {
          application.save(new Locked());
          application.inTransaction(
              session -> {
                Locked row = session.find(Locked.class, 1L);
                row.secret = "second";
                row.city = "Oslo";
              });
          assertThat(application.find(Locked.class, 1L).secret).isEqualTo("second");

          application.inTransaction(session -> session.remove(session.find(Locked.class, 1L)));
          assertThat(application.find(Locked.class, 1L)).isNull();
        });
  }
}
