package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;
import org.hibernate.event.spi.PostUpdateEvent;
import org.hibernate.event.spi.PostUpdateEventListener;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreLoadEvent;
import org.hibernate.event.spi.PreLoadEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The application's Hibernate listeners see and change plain values, wherever they are added. */
class ApplicationListenersTests {

  @Entity(name = "Guest")
  static class Guest {
    @Id Long id;

    @Encrypted(
        value = "customers",
        bindTo = "id",
        index = @BlindIndex(attribute = "nameIndex", keyset = "index"))
    String name;

    byte[] nameIndex;

    Guest() {}

    Guest(long id, String name) {
      this.id = id;
      this.name = name;
    }
  }

  /** Adds its mark before a write, and records what it sees afterwards. */
  static class Marking
      implements PreInsertEventListener,
          PreUpdateEventListener,
          PostInsertEventListener,
          PostUpdateEventListener,
          PreLoadEventListener {

    final List<Object> seen = new ArrayList<>();
    private final String mark;

    Marking(String mark) {
      this.mark = mark;
    }

    @Override
    public boolean onPreInsert(PreInsertEvent event) {
      return mark(event.getEntity(), event.getState());
    }

    @Override
    public boolean onPreUpdate(PreUpdateEvent event) {
      return mark(event.getEntity(), event.getState());
    }

    private boolean mark(Object entity, Object[] state) {
      ((Guest) entity).name = (String) state[0] + mark;
      state[0] = ((Guest) entity).name;
      return false;
    }

    @Override
    public void onPostInsert(PostInsertEvent event) {
      seen.add(event.getState()[0]);
    }

    @Override
    public void onPostUpdate(PostUpdateEvent event) {
      seen.add(event.getState()[0]);
    }

    @Override
    public void onPreLoad(PreLoadEvent event) {
      seen.add(event.getState()[0]);
    }
  }

  @Test
  void runsListenersInTheirOrderOnPlainValuesWheneverTheyAreAdded() {
    Application.run(
        Entities.with(Guest.class)
            .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF"),
        application -> {
          EventListenerRegistry registry =
              application
                  .factory()
                  .unwrap(SessionFactoryImplementor.class)
                  .getEventListenerRegistry();
          Marking first = new Marking("1") {};
          registry.prependListeners(EventType.PRE_INSERT, first);
          registry.prependListeners(EventType.PRE_UPDATE, first);
          registry.prependListeners(EventType.POST_INSERT, first);
          registry.prependListeners(EventType.POST_UPDATE, first);
          registry.prependListeners(EventType.PRE_LOAD, first);
          registry.appendListeners(EventType.PRE_INSERT, new Marking("2") {});

          application.factory().inStatelessTransaction(it -> it.insert(new Guest(1, "a")));
          registry.appendListeners(EventType.PRE_INSERT, new Marking("3") {}, new Marking("4") {});
          application.save(new Guest(2, "b"));
          application.save(new Guest(3, "c"));
          registry.appendListeners(EventType.PRE_UPDATE, new Marking("5") {});
          application.inTransaction(session -> session.find(Guest.class, 3L).name = "d");

          assertThat(first.seen).containsExactly("a12", "b1234", "c1234", "c1234", "d15");
          List<String> names = List.of("a12", "b1234", "d15");
          for (long id = 1; id <= names.size(); id++) {
            String name = names.get((int) id - 1);
            assertThat(application.find(Guest.class, id).name).isEqualTo(name);
            assertThat(indexedBy(name, application)).containsExactly(id);
          }
        });
  }

  private static List<Long> indexedBy(String name, Application application) {
    return application
        .context()
        .getBean(JdbcClient.class)
        .sql("select id from guest where name_index = ?")
        .param(application.context().getBean(BlindIndexes.class).of("index").toStore(name))
        .query(Long.class)
        .list();
  }
}
