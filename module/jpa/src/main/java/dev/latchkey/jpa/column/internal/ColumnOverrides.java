package dev.latchkey.jpa.column.internal;

import static java.util.stream.Collectors.joining;

import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.models.spi.AnnotationTarget;
import org.hibernate.models.spi.ClassDetails;
import org.hibernate.models.spi.MemberDetails;
import org.hibernate.models.spi.ModelsContext;
import org.jspecify.annotations.Nullable;

/** Finds the {@code @AttributeOverride} that replaces the {@code @Column} of an attribute. */
public final class ColumnOverrides {

  private final ModelsContext models;

  private ColumnOverrides(ModelsContext models) {
    this.models = models;
  }

  /** The column of the outermost override; null if there is none. */
  public static @Nullable Column in(PersistentClass entity, Property attribute) {
    return new ColumnOverrides(
            attribute.getValue().getBuildingContext().getBootstrapContext().getModelsContext())
        .find(entity, attribute);
  }

  private @Nullable Column find(PersistentClass entity, Property attribute) {
    List<Property> path = Leaves.pathTo(attribute, entity.getPropertyClosure());
    ClassDetails owner = details(entity.getClassName());
    Column found = first(hierarchy(owner), path);
    for (int i = 1; i < path.size() && found == null; i++) {
      Property embedded = path.get(i - 1);
      found = first(members(owner, embedded.getName()), path.subList(i, path.size()));
      owner = details(embedded.getType().getReturnedClass().getName());
    }
    return found;
  }

  private ClassDetails details(String name) {
    return models.getClassDetailsRegistry().resolveClassDetails(name);
  }

  private static Stream<ClassDetails> hierarchy(ClassDetails type) {
    return Stream.iterate(type, Objects::nonNull, ClassDetails::getSuperClass);
  }

  private static Stream<MemberDetails> members(ClassDetails owner, String attribute) {
    return hierarchy(owner)
        .flatMap(
            each ->
                Stream.<MemberDetails>concat(each.getFields().stream(), each.getMethods().stream()))
        .filter(each -> attribute.equals(each.resolveAttributeName()));
  }

  private @Nullable Column first(Stream<? extends AnnotationTarget> targets, List<Property> path) {
    String name = path.stream().map(Property::getName).collect(joining("."));
    return targets
        .flatMap(
            each ->
                Stream.ofNullable(
                    each.getRepeatedAnnotationUsages(AttributeOverride.class, models)))
        .flatMap(Stream::of)
        .filter(each -> each.name().equals(name))
        .map(AttributeOverride::column)
        .findFirst()
        .orElse(null);
  }
}
