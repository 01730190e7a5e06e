package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import java.time.Instant;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.internal.DefaultFlushEntityEventListener;
import org.hibernate.event.spi.EventType;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An index is written if, and only if, its value is. */
class IndexTests {

  private static ApplicationContextRunner with(Class<?>... entities) {
    return Entities.with(entities)
        .withPropertyValues(
            "latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "spring.jpa.properties.hibernate.check_nullability=true");
  }

  private static byte[] index(Object value, Application application) {
    return application.context().getBean(BlindIndexes.class).of("index").toStore(value);
  }

  @Embeddable
  static class Contact {
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "phoneIndex", keyset = "index"))
    String phone = "555";

    @Column(nullable = false)
    byte[] phoneIndex;
  }

  @Entity
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Party {
    @Id Long id = 1L;
    String city;
  }

  @Entity
  static class Firm extends Party {
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "mailIndex", keyset = "index"))
    String mail = "a";

    @Column(nullable = false)
    byte[] mailIndex;

    Contact contact = new Contact();

    @CreationTimestamp
    @Encrypted(value = "customers", index = @BlindIndex(attribute = "byTime", keyset = "index"))
    Instant created;

    byte[] byTime;
  }

  @Test
  void leavesTheTableOfASubclassAloneWhenOnlyItsParentChanges() {
    run(
        with(Party.class, Firm.class),
        application -> {
          application.save(new Firm());
          application.inTransaction(
              session -> {
                Firm loaded = session.find(Firm.class, 1L);
                application.inTransaction(other -> other.find(Firm.class, 1L).mail = "b");
                loaded.city = "Rome";
              });

          assertThat(application.find(Firm.class, 1L))
              .extracting(firm -> firm.mail, firm -> firm.mailIndex)
              .containsExactly("b", index("b", application));
        });
  }

  @Test
  void keepsTheIndexOfAValueThatIsOnlyGeneratedOnce() {
    run(
        with(Party.class, Firm.class),
        application -> {
          Firm saved = new Firm();
          application.save(saved);
          Firm merged = new Firm();
          merged.mail = "b";
          application.inTransaction(session -> session.merge(merged));

          assertThat(application.find(Firm.class, 1L))
              .extracting(firm -> firm.created, firm -> firm.byTime)
              .containsExactly(saved.created, index(saved.created, application));
        });
  }

  @Entity
  static class Frozen {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "mailIndex", keyset = "index"))
    String mail;

    @Column(updatable = false)
    byte[] mailIndex;
  }

  @Test
  void failsStartupWhenOnlyTheValueCanBeUpdated() {
    assertThat(refusal(with(Frozen.class)))
        .hasMessageContaining(
            "mail cannot be indexed: mailIndex is not written together with the encrypted attribute");
  }

  @Entity
  @DynamicUpdate
  static class Dynamic {
    @Id Long id = 1L;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "mailIndex", keyset = "index"))
    String mail = "a";

    byte[] mailIndex;
  }

  @Test
  void keepsTheIndexRightWhenTheApplicationReplacesTheCheckForChanges() {
    run(
        with(Dynamic.class),
        application -> {
          application.save(new Dynamic());
          application
              .factory()
              .unwrap(SessionFactoryImplementor.class)
              .getEventListenerRegistry()
              .setListeners(EventType.FLUSH_ENTITY, new DefaultFlushEntityEventListener() {});

          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session -> session.find(Dynamic.class, 1L).mail = "b")))
              .hasMessageContaining("the application replaced Hibernate's flush-entity listener");
        });
  }
}
