package dev.latchkey.benchmarks.growth;

import jakarta.persistence.EntityManagerFactory;
import java.util.UUID;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** An application with Hibernate, and H2 in the same process. */
final class Database {

  private Database() {}

  static String newUrl() {
    return "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID());
  }

  /** Returns the sessions of the application at a URL, which the first caller starts. */
  static SessionFactory open(
      Applications applications, String url, String properties, Class<?>... entities)
      throws Exception {
    String all =
        """
        spring.datasource.url=%s
        spring.jpa.hibernate.ddl-auto=update
        latchkey.store.type=memory
        latchkey.keysets.customers.template=AES256_GCM
        latchkey.keysets.customers-index.template=HMAC_SHA256_PRF
        %s"""
            .formatted(url, properties);
    PersistenceManagedTypes types =
        PersistenceManagedTypes.of(Stream.of(entities).map(Class::getName).toArray(String[]::new));
    return applications
        .shared(
            url,
            () ->
                applications
                    .configure(Applications.JPA, all)
                    .get()
                    .initializers(
                        (GenericApplicationContext context) ->
                            context.registerBean(PersistenceManagedTypes.class, () -> types))
                    .run())
        .getBean(EntityManagerFactory.class)
        .unwrap(SessionFactory.class);
  }
}
