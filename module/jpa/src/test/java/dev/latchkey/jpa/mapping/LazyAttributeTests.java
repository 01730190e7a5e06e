package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.EntityManagerFactory;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.bytecode.enhance.spi.DefaultEnhancementContext;
import org.hibernate.bytecode.enhance.spi.Enhancer;
import org.hibernate.bytecode.internal.bytebuddy.BytecodeProviderImpl;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Entities that Hibernate's bytecode enhancement changed, with attributes that are lazy. */
class LazyAttributeTests {

  @BeforeAll
  static void enhanceEntities() throws Exception {
    Enhancer enhancer = new BytecodeProviderImpl().getEnhancer(new DefaultEnhancementContext());
    for (String name : List.of("Note", "BoundNote")) {
      try (InputStream compiled = LazyAttributeTests.class.getResourceAsStream(name + ".class")) {
        MethodHandles.lookup()
            .defineClass(
                enhancer.enhance("dev.latchkey.jpa.mapping." + name, compiled.readAllBytes()));
      }
    }
  }

  @Test
  void keepsIndexesOfAttributesThatAreNotLoaded() {
    Entities.with(Note.class)
        .withPropertyValues("latchkey.keysets.customers-index.template=HMAC_SHA256_PRF")
        .run(
            context -> {
              SessionFactory factory =
                  context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
              BlindIndexes indexes = context.getBean(BlindIndexes.class);
              factory.inTransaction(session -> session.persist(new Note(1, "Alice", "keys")));

              factory.inTransaction(
                  session -> {
                    Note note = session.find(Note.class, 1L);
                    note.setTitle("changed");
                    assertThat(Hibernate.isPropertyInitialized(note, "author")).isFalse();
                  });
              assertFound("Alice", "keys", factory, indexes);

              factory.inTransaction(session -> session.find(Note.class, 1L).setSubject("locks"));
              assertFound("Alice", "locks", factory, indexes);

              factory.inTransaction(
                  session -> {
                    Note note = session.find(Note.class, 1L);
                    assertThat(note.author()).isEqualTo("Alice");
                    note.setAuthor("Bob");
                  });
              assertFound("Bob", "locks", factory, indexes);
            });
  }

  private static void assertFound(
      String author, String subject, SessionFactory factory, BlindIndexes indexes) {
    factory.inTransaction(
        session ->
            assertThat(
                    session
                        .createSelectionQuery(
                            "select title from Note where authorIndex in :a and subjectIndex in :s",
                            String.class)
                        .setParameterList("a", indexes.of("customers-index").of(author))
                        .setParameterList("s", indexes.of("customers-index").of(subject))
                        .getResultList())
                .containsExactly("changed"));
  }

  @Test
  void refusesToBindWhatIsLoadedLater() {
    Entities.with(BoundNote.class)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasStackTraceContaining(
                        "BoundNote.text cannot be bound to id: one of the two attributes is"
                            + " loaded lazily"));
  }
}
