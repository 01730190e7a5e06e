package dev.latchkey.architecture.violations.jpa;

import org.hibernate.cache.internal.EnabledCaching;
import org.hibernate.cache.spi.QueryKey;
import org.hibernate.event.service.spi.EventListenerGroup;
import org.hibernate.mapping.GeneratorCreator;
import org.springframework.beans.DirectFieldAccessor;

interface Unsupported {

  record InternalPackage(EnabledCaching caching) {}

  record MarkedType(GeneratorCreator creator) {}

  record DeprecatedMethod(EventListenerGroup<?> group) {

    @SuppressWarnings("deprecation") // the violation
    Object listeners() {
      return group.listeners();
    }
  }

  record PrivateField(QueryKey key) {

    Object sql() {
      return new DirectFieldAccessor(key).getPropertyValue("sqlQueryString");
    }
  }
}
