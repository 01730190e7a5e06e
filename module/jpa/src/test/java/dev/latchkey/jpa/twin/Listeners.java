package dev.latchkey.jpa.twin;

import dev.latchkey.jpa.twin.Attribute.Extra;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.event.spi.PreInsertEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.springframework.context.ApplicationContext;

/** The application's own listeners, which change text before it is written. */
record Listeners(List<Model> models) implements PreInsertEventListener, PreUpdateEventListener {

  void register(ApplicationContext application, boolean areFirst) {
    EventListenerRegistry registry =
        application
            .getBean(EntityManagerFactory.class)
            .unwrap(SessionFactoryImplementor.class)
            .getEventListenerRegistry();
    if (areFirst) {
      registry.prependListeners(EventType.PRE_INSERT, this);
      registry.prependListeners(EventType.PRE_UPDATE, this);
    } else {
      registry.appendListeners(EventType.PRE_INSERT, this);
      registry.appendListeners(EventType.PRE_UPDATE, this);
    }
  }

  @Override
  public boolean onPreInsert(PreInsertEvent event) {
    change(event.getPersister(), event.getEntity(), event.getState());
    return false;
  }

  @Override
  public boolean onPreUpdate(PreUpdateEvent event) {
    change(event.getPersister(), event.getEntity(), event.getState());
    return false;
  }

  private void change(EntityPersister persister, Object entity, Object[] state) {
    models.stream()
        .filter(model -> persister.getEntityName().endsWith("." + model.entity()))
        .flatMap(model -> model.attributes().stream())
        .filter(attribute -> attribute.extra() == Extra.LISTENED)
        .mapToInt(attribute -> persister.getPropertyIndex(attribute.name()))
        .forEach(
            position -> {
              if (state[position] instanceof String text && text.endsWith("1")) {
                state[position] = text.replace('1', '2');
                persister.setValue(entity, position, state[position]);
              }
            });
  }
}
