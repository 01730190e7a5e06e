package dev.latchkey.fields.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.hibernate.boot.registry.StandardServiceRegistry;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.junit.jupiter.api.Test;

final class EncryptedTypesTests {

  @Test
  void namesEachFixWhenHibernateStartsWithoutLatchkey() {
    try (StandardServiceRegistry services = new StandardServiceRegistryBuilder().build()) {
      assertThatThrownBy(() -> EncryptedTypes.of(services))
          .asString()
          .contains("latchkey-jpa", "HibernatePropertiesCustomizer", "latchkey.enabled=false");
    }
  }
}
