package dev.latchkey.fields.internal.watch;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.rows.KeySample;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.property.internal.ProcessPurpose.Trait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Creates the former converters once all singletons exist, so that a missing setting stops a
 * rollout as it did with {@code @Convert}.
 */
final class ConverterStartup {

  private static final Logger logger = LoggerFactory.getLogger(ConverterStartup.class);

  private ConverterStartup() {}

  static void check(List<AttributeColumn> columns, ConfigurableEnvironment environment) {
    Map<String, Set<String>> withDefault = new LinkedHashMap<>();
    for (AttributeColumn column : columns) {
      FormerCipher converter = column.declared().cipher().former();
      if (converter != null
          && column.declared().cipher().acceptsPlaintext()
          && create(converter, column, environment)) {
        if (ProcessPurpose.has(Trait.ACCEPTS_UNCHANGED, environment)) {
          converter.acceptUnchanged();
        }
        if (converter.readsAsValue(null)) {
          withDefault
              .computeIfAbsent(converter.name(), name -> new TreeSet<>())
              .add(column.declared().attribute());
        }
      }
    }
    withDefault.forEach(
        (converter, attributes) ->
            logger.warn(
                "{} returns a value for NULL, but NULL now reads as null in {}. If the application relies on that value, return it from the getter",
                converter,
                String.join(", ", attributes)));
  }

  /** Returns false if that fails in an action that needs no converter, such as a backup. */
  private static boolean create(
      FormerCipher converter, AttributeColumn column, ConfigurableEnvironment environment) {
    try {
      converter.create();
      return true;
    } catch (RuntimeException | LinkageError ex) {
      LatchkeyException failure =
          new LatchkeyException(
              "%s, the former converter of %s, cannot be created: %s"
                  .formatted(converter, column.declared().attribute(), reason(ex)),
              "Supply the key and the settings that the converter needs. If no row needs the converter, remove %s, or whatever else sets this mode."
                  .formatted(RowProblems.modeProperty(column.declared().cipher())));
      StartupChecks.failIfWriting(failure, KeySample.keysetsOf(column), environment);
      return false;
    }
  }

  /** The messages of the causes may contain the old key. */
  private static String reason(Throwable failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    return switch (cause) {
      case PlaceholderResolutionException missing ->
          "the property %s is not set".formatted(missing.getPlaceholder());
      case NoSuchBeanDefinitionException _, LatchkeyException _ ->
          String.valueOf(cause.getMessage());
      default -> cause.getClass().getName();
    };
  }
}
