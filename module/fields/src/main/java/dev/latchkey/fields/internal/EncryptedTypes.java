package dev.latchkey.fields.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.InMemory;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.models.spi.MemberDetails;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.usertype.UserType;
import org.jspecify.annotations.Nullable;

/**
 * Maps the encrypted attributes of one Hibernate session factory. The JPA module implements it and
 * passes it to Hibernate as a setting; the annotation can only name classes of its own module.
 */
public interface EncryptedTypes {

  /** Name of the Hibernate setting. */
  String SETTING = "latchkey.encrypted-types";

  /** The type of an attribute, before Hibernate knows its column. */
  UserType<Object> of(MemberDetails attribute, ServiceRegistry services);

  /** The type of a column that is already {@linkplain #bind bound}, for a copy of its table. */
  UserType<Object> of(String column);

  /**
   * Connects an attribute with its column.
   *
   * @param entity null for an attribute in a collection
   */
  void bind(@Nullable PersistentClass entity, Property attribute);

  /** Those of the session factory to which the services belong. */
  static EncryptedTypes of(ServiceRegistry services) {
    Object types = services.requireService(ConfigurationService.class).getSettings().get(SETTING);
    if (types instanceof EncryptedTypes configured) {
      return configured;
    }
    throw new LatchkeyException(
        "Hibernate has no keysets for @Encrypted attributes",
        "Add the dependency dev.latchkey:latchkey-jpa. If you define an EntityManagerFactory"
            + " yourself, apply all HibernatePropertiesCustomizer beans to its properties."
            + " Do not set latchkey.enabled=false. "
            + InMemory.INSTEAD_OF_DISABLING);
  }
}
