package dev.latchkey.fields.internal.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/**
 * Writes an ignored field only if its value reads back, so that a lock in one such field costs
 * neither the save nor the other ignored fields.
 */
final class IgnoredFieldWriter extends BeanPropertyWriter {

  /** The attribute of a context that only tries whether a value reads back. */
  private static final String TRIAL = "trial";

  private IgnoredFieldWriter(BeanPropertyWriter plain, PropertyName name) {
    super(plain, name);
  }

  @Override
  protected BeanPropertyWriter _new(PropertyName name) {
    return new IgnoredFieldWriter(this, name);
  }

  @Override
  public void serializeAsProperty(Object owner, JsonGenerator output, SerializationContext context)
      throws Exception {
    Object value = get(owner);
    if (value == null
        || value instanceof String
        || ClassUtils.isPrimitiveWrapper(value.getClass())
        || (!isBeingWritten(value, output.streamWriteContext())
            && (context.getAttribute(TRIAL) != null || readsBack(value)))) {
      super.serializeAsProperty(owner, output, context);
    }
  }

  @SuppressWarnings("ReferenceEquality") // a back reference is the same object
  private static boolean isBeingWritten(Object value, @Nullable TokenStreamContext position) {
    return position != null
        && (position.currentValue() == value || isBeingWritten(value, position.getParent()));
  }

  private boolean readsBack(Object value) {
    try {
      byte[] json =
          Mappers.WHOLE.writerFor(getType()).withAttribute(TRIAL, true).writeValueAsBytes(value);
      return !Difference.isLoss(
          ValueComparison.of(value, Mappers.WHOLE_READER.read(json, getType()), Mappers.VISIBLE));
    } catch (JacksonException ex) {
      return false;
    }
  }

  /** Gives each ignored field such a writer. */
  static final class Modifier extends ValueSerializerModifier {

    private static final long serialVersionUID = 1;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> all) {
      all.replaceAll(
          each ->
              each.getClass() == BeanPropertyWriter.class
                      && IgnoredFieldsIntrospector.fieldOf(each.getMember()).isPresent()
                  ? new IgnoredFieldWriter(each, each.getFullName())
                  : each);
      return all;
    }
  }
}
