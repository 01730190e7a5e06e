package dev.latchkey.jdbc.internal;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * A bean that exists once the application has initialized its databases.
 *
 * @since 0.1
 */
public record DatabaseInitialized() {

  private static final Logger logger = LoggerFactory.getLogger(DatabaseInitialized.class);

  /**
   * Waits until the databases are initialized, unless that needs a keyset itself: for example if
   * JPA creates the tables of entities with encrypted attributes, or a migration encrypts data.
   *
   * @return the beans that need a keyset first; null if the databases are initialized
   */
  static @Nullable String await(ListableBeanFactory beans) {
    try {
      beans.getBean(DatabaseInitialized.class);
      return null;
    } catch (BeansException ex) {
      if (!ex.contains(BeanCurrentlyInCreationException.class)) {
        throw ex;
      }
      logger.info(
          "Keysets are opened before the database is initialized, because its"
              + " initialization needs them: {}",
          BeanCycle.of(ex));
      return BeanCycle.of(ex);
    }
  }
}
