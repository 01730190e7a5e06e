package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.internal.mapping.UnreadableRow;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import jakarta.persistence.AttributeConverter;
import java.util.function.Supplier;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.type.TypeDescription.Generic;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.dynamic.loading.MultipleParentClassLoader;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the values of an attribute and what its column stores.
 *
 * @param <T> type of the attribute
 * @param <S> type of the column
 */
public abstract class ColumnConverter<T, S> implements AttributeConverter<T, S> {

  private @Nullable Supplier<ValueCipher<T>> column;
  private @Nullable DeclaredLimits limits;

  /**
   * Hibernate reads the type of the values from the class of the converter, and needs it to pass
   * them to constructors in queries. So each type gets a class of its own.
   *
   * @param column the column, which is not known yet
   */
  @SuppressWarnings("unchecked")
  public static AttributeConverter<Object, ?> of(
      Class<?> type, boolean isText, Supplier<ValueCipher<Object>> column, DeclaredLimits limits) {
    Generic converter =
        Generic.Builder.parameterizedType(isText ? Text.class : Bytes.class, type).build();
    try {
      ColumnConverter<Object, ?> created =
          (ColumnConverter<Object, ?>)
              new ByteBuddy()
                  .subclass(converter)
                  .make()
                  .load(
                      // with DevTools, only the class loader of the type knows it
                      new MultipleParentClassLoader.Builder()
                          .appendMostSpecific(type, ColumnConverter.class)
                          .build(),
                      ClassLoadingStrategy.Default.WRAPPER)
                  .getLoaded()
                  .getDeclaredConstructor()
                  .newInstance();
      created.column = column;
      created.limits = limits;
      return created;
    } catch (ReflectiveOperationException ex) {
      throw new IllegalStateException("Cannot create a converter for " + type, ex);
    }
  }

  @Override
  public @Nullable S convertToDatabaseColumn(@Nullable T value) {
    if (column == null || limits == null) {
      return null;
    }
    return value == null ? ofNull(column.get()) : encrypt(column.get(), limits.write(value));
  }

  @Override
  public @Nullable T convertToEntityAttribute(@Nullable S stored) {
    return stored == null
            || column == null
            || limits == null
            || (stored instanceof String text && column.get().standsForNull(text))
        ? null
        : limits.read(decrypt(column.get(), stored));
  }

  @Nullable S ofNull(ValueCipher<T> column) {
    return null;
  }

  abstract S encrypt(ValueCipher<T> column, T value);

  abstract T decrypt(ValueCipher<T> column, S stored);

  public static class Text<T> extends ColumnConverter<T, String> {

    @Override
    String encrypt(ValueCipher<T> column, T value) {
      return column.toText(value);
    }

    @Override
    @Nullable String ofNull(ValueCipher<T> column) {
      return column.textOfNull();
    }

    @Override
    T decrypt(ValueCipher<T> column, String stored) {
      return UnreadableRow.read(column, stored, null, () -> column.fromText(stored));
    }
  }

  public static class Bytes<T> extends ColumnConverter<T, byte[]> {

    @Override
    byte[] encrypt(ValueCipher<T> column, T value) {
      return column.toBytes(value);
    }

    @Override
    T decrypt(ValueCipher<T> column, byte[] stored) {
      return UnreadableRow.read(column, stored, null, () -> column.read(stored, StoredForm.BYTES));
    }
  }
}
