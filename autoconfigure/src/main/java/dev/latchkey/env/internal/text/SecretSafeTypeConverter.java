package dev.latchkey.env.internal.text;

import dev.latchkey.LatchkeyException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.beans.TypeConverter;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.io.Resource;

/**
 * Converts the texts of {@code @Value} annotations as Spring does, but does not show a secret that
 * cannot be converted: Spring's message, and each of its causes, contains the text.
 */
public final class SecretSafeTypeConverter implements TypeConverter {

  private final ConfigurableBeanFactory beans;
  private final SecretTexts secrets;

  public SecretSafeTypeConverter(ConfigurableBeanFactory beans, SecretTexts secrets) {
    this.beans = beans;
    this.secrets = secrets;
  }

  @Override
  public <T> @Nullable T convertIfNecessary(@Nullable Object value, @Nullable Class<T> type) {
    return convert(value, type, null, delegate -> delegate.convertIfNecessary(value, type));
  }

  @Override
  public <T> @Nullable T convertIfNecessary(
      @Nullable Object value, @Nullable Class<T> type, @Nullable MethodParameter parameter) {
    return convert(
        value, type, parameter, delegate -> delegate.convertIfNecessary(value, type, parameter));
  }

  @Override
  public <T> @Nullable T convertIfNecessary(
      @Nullable Object value, @Nullable Class<T> type, @Nullable Field field) {
    return convert(value, type, field, delegate -> delegate.convertIfNecessary(value, type, field));
  }

  @Override
  public <T> @Nullable T convertIfNecessary(
      @Nullable Object value, @Nullable Class<T> type, @Nullable TypeDescriptor descriptor) {
    return convert(
        value,
        type,
        descriptor == null ? null : descriptor.getSource(),
        delegate -> delegate.convertIfNecessary(value, type, descriptor));
  }

  private <T> @Nullable T convert(
      @Nullable Object value,
      @Nullable Class<T> type,
      @Nullable Object target,
      Function<TypeConverter, @Nullable T> conversion) {
    try {
      T converted = conversion.apply(delegate());
      if (converted instanceof Resource resource
          && type != null
          && type.equals(Resource.class)
          && value instanceof String location
          && secrets.mayBeShownBy(location)) {
        return type.cast(MisplacedContent.insteadOf(resource, location, placeOf(location, target)));
      }
      return converted;
    } catch (RuntimeException ex) {
      throw withoutSecret(ex, value, type, target);
    }
  }

  private String placeOf(String text, @Nullable Object target) {
    String properties = secrets.placesOf(List.of(text));
    return properties.isEmpty() ? Objects.toString(target, "a bean") : "'" + properties + "'";
  }

  /** A new one for each conversion, as in Spring's bean factory: property editors have state. */
  private TypeConverter delegate() {
    SimpleTypeConverter converter = new SimpleTypeConverter();
    converter.setConversionService(beans.getConversionService());
    beans.copyRegisteredEditorsTo(converter);
    return converter;
  }

  private RuntimeException withoutSecret(
      RuntimeException failure,
      @Nullable Object value,
      @Nullable Class<?> type,
      @Nullable Object target) {
    if (!secrets.mayBeShownBy(value)) {
      return failure;
    }
    return new LatchkeyException(
        "A value that contains the text of a secret cannot be converted to %s%s"
            .formatted(
                type == null ? "the required type" : type.getName(),
                target == null ? "" : " for " + target),
        "Correct the value, which is not shown, or use a type that can hold it."
            + MisplacedContent.adviceFor(ResolvableType.forClass(type)));
  }
}
