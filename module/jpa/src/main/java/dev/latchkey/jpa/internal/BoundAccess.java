package dev.latchkey.jpa.internal;

import java.lang.reflect.Method;
import org.hibernate.mapping.Property;
import org.hibernate.property.access.spi.Getter;
import org.hibernate.property.access.spi.PropertyAccess;
import org.hibernate.property.access.spi.PropertyAccessStrategy;
import org.hibernate.property.access.spi.Setter;
import org.jspecify.annotations.Nullable;

/**
 * How Hibernate sets an attribute with {@code bindTo}: the entity gets the value, and never a
 * {@link RowValue}. Hibernate also reads columns without loading an entity, for example when it
 * locks its tables one by one.
 */
@SuppressWarnings("removal") // Hibernate 7 has no other way to set an attribute
record BoundAccess(Property original, RowBinding rows) implements PropertyAccessStrategy {

  /** Maps an attribute with {@code bindTo}, or an attribute that it names. */
  static void map(Property attribute, RowBinding rows) {
    if (attribute.getPropertyAccessStrategy() instanceof BoundAccess) {
      return;
    }
    Property original = attribute.copy();
    original.setPropertyAccessStrategy(attribute.getPropertyAccessStrategy());
    attribute.setPropertyAccessStrategy(new BoundAccess(original, rows));
  }

  @Override
  public PropertyAccess buildPropertyAccess(Class<?> owner, String name, boolean needsSetter) {
    PropertyAccess access =
        original.getPropertyAccessStrategy(owner).buildPropertyAccess(owner, name, needsSetter);
    Setter setter = access.getSetter();
    return setter == null
        ? access
        : new Access(this, access.getGetter(), new Opening(setter, name, rows));
  }

  private record Access(
      PropertyAccessStrategy getPropertyAccessStrategy, Getter getGetter, Setter getSetter)
      implements PropertyAccess {}

  private record Opening(Setter setter, String name, RowBinding rows) implements Setter {

    @Override
    public void set(Object entity, @Nullable Object value) {
      rows.set(entity, name, value, plain -> setter.set(entity, plain));
    }

    @Override
    public @Nullable String getMethodName() {
      return setter.getMethodName();
    }

    @Override
    public @Nullable Method getMethod() {
      return setter.getMethod();
    }
  }
}
