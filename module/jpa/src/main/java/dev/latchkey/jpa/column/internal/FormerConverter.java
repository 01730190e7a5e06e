package dev.latchkey.jpa.column.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.value.ConverterInstances;
import dev.latchkey.fields.internal.value.ConverterInstances.Instance;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.jpa.hibernate.internal.DefaultConstructors;
import jakarta.persistence.AttributeConverter;
import org.hibernate.resource.beans.container.spi.BeanContainer;
import org.hibernate.resource.beans.spi.BeanInstanceProducer;
import org.hibernate.resource.beans.spi.ManagedBeanRegistry;
import org.hibernate.service.ServiceRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Checks and creates the converter that {@code @Formerly} names. */
public final class FormerConverter {

  private FormerConverter() {}

  /**
   * Returns the converter of an attribute, or null if it has none. Instances are created later,
   * since it may need beans that need the entities.
   *
   * @throws LatchkeyException if it does not convert the attribute's type to text
   */
  public static @Nullable FormerCipher of(
      DeclaredEncryption.Attribute attribute, ServiceRegistry services) {
    Class<?> type =
        DeclaredEncryption.converter(attribute.name(), attribute.annotation()).orElse(null);
    if (type == null) {
      return null;
    }
    check(type, attribute);
    ManagedBeanRegistry beans = services.requireService(ManagedBeanRegistry.class);
    return new FormerCipher(
        type.getSimpleName(),
        new ConverterInstances(
            SingletonSupplier.of(() -> shared(type, beans)), () -> further(type, beans)));
  }

  private static Instance shared(Class<?> type, ManagedBeanRegistry beans) {
    synchronized (beans) { // Hibernate expects only the thread of its own startup
      return methodsOf(beans.getBean(type).getBeanInstance());
    }
  }

  /**
   * Creates and injects an instance as Hibernate does, even if the class is also a singleton bean.
   */
  private static Instance further(Class<?> type, ManagedBeanRegistry beans) {
    BeanContainer container = beans.getBeanContainer();
    BeanInstanceProducer constructor = DefaultConstructors.producer();
    return methodsOf(
        container == null
            ? constructor.produceBeanInstance(type)
            : container.getBean(type, new Uncached(), constructor).getBeanInstance());
  }

  private static final class Uncached implements BeanContainer.LifecycleOptions {

    @Override
    public boolean canUseCachedReferences() {
      return false;
    }

    @Override
    public boolean useJpaCompliantCreation() {
      return true;
    }
  }

  @SuppressWarnings("unchecked") // its types are checked
  private static Instance methodsOf(Object bean) {
    AttributeConverter<Object, String> converter = (AttributeConverter<Object, String>) bean;
    return new Instance(converter::convertToDatabaseColumn, converter::convertToEntityAttribute);
  }

  private static void check(Class<?> type, DeclaredEncryption.Attribute attribute) {
    if (!AttributeConverter.class.isAssignableFrom(type)) {
      throw refusal(
          attribute,
          type,
          "is not an AttributeConverter",
          "Name the class that @Convert named, or wrap your code in an AttributeConverter.");
    }
    ResolvableType converter = ResolvableType.forClass(type).as(AttributeConverter.class);
    Class<?> converted = converter.getGeneric(0).toClass();
    Class<?> declared = ResolvableType.forType(attribute.type()).toClass();
    if (!ClassUtils.isAssignable(converted, declared)) {
      throw refusal(
          attribute,
          type,
          "converts %s, not %s".formatted(converted.getSimpleName(), declared.getSimpleName()),
          "Name the class that @Convert named, and keep the type of the attribute.");
    }
    if (converter.getGeneric(1).toClass() != String.class) {
      throw refusal(
          attribute,
          type,
          "does not write a String",
          "Latchkey can distinguish its own ciphertexts from others only in text. Move the value to a second column, as Latchkey's docs/fields/existing-rows.md describes.");
    }
    if (attribute.form() != StoredForm.TEXT) {
      throw refusal(
          attribute,
          type,
          "writes text, but the attribute is stored as bytes",
          "Annotate the attribute with @JdbcTypeCode(SqlTypes.VARCHAR), and keep that when you remove the converter.");
    }
  }

  private static LatchkeyException refusal(
      DeclaredEncryption.Attribute attribute, Class<?> type, String reason, String action) {
    return new LatchkeyException(
        "%s cannot be encrypted: its former converter %s %s"
            .formatted(attribute.name(), type.getSimpleName(), reason),
        action);
  }
}
