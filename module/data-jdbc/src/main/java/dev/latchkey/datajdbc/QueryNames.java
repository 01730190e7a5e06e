package dev.latchkey.datajdbc;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.data.core.PropertyPath;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;

/** Finds what a name in a query refers to: an attribute, an embedded object, or else a column. */
record QueryNames(EncryptedProperties properties, MappingContexts contexts) {

  /** The name of an encrypted attribute that it refers to, such as {@code Customer.iban}. */
  Optional<String> encrypted(String name, Class<?> type) {
    return contexts
        .of(type)
        .flatMap(context -> encrypted(name, type, context))
        .map(path -> EncryptedProperties.name(path.getRequiredLeafProperty()));
  }

  private Optional<AggregatePath> encrypted(
      String name, Class<?> type, RelationalMappingContext context) {
    RelationalPersistentEntity<?> entity = context.getPersistentEntity(type);
    if (entity == null) {
      return Optional.empty();
    }
    List<AggregatePath> encrypted =
        List.copyOf(properties.inRow(context.getAggregatePath(entity)).keySet());
    return encrypted.isEmpty()
        ? Optional.empty()
        : encrypted.stream().filter(isNamed(name, entity)).findFirst();
  }

  private static Predicate<AggregatePath> isNamed(
      String name, RelationalPersistentEntity<?> entity) {
    try {
      String literal = entity.getPersistentProperty(name) == null ? name : Pattern.quote(name);
      String named = PropertyPath.from(literal, entity.getTypeInformation()).toDotPath();
      return path ->
          path.toDotPath().equals(named)
              || (isInOwnTable(path) && path.toDotPath().startsWith(named + "."));
    } catch (PropertyReferenceException | IllegalArgumentException ex) {
      return path ->
          isInOwnTable(path) && path.getColumnInfo().name().getReference().equalsIgnoreCase(name);
    }
  }

  private static boolean isInOwnTable(AggregatePath attribute) {
    return EncryptedProperties.row(attribute).isRoot();
  }

  static LatchkeyException notComparable(String attribute) {
    return new LatchkeyException(
        "%s is encrypted: queries can only test it for null".formatted(attribute),
        "To search for equal values, store the values of a BlindIndex in another"
            + " attribute. If this is a save, declare the DataAccessStrategy that performs it"
            + " as a bean.");
  }
}
