package dev.latchkey.jpa.column.internal;

import java.util.List;
import java.util.stream.Stream;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.Property;

/** Replaces embeddables by their attributes, at any depth. */
public final class Leaves {

  private Leaves() {}

  public static Stream<Property> of(List<Property> properties) {
    return properties.stream()
        .flatMap(
            each ->
                each.getValue() instanceof Component component
                    ? of(component.getProperties())
                    : Stream.of(each));
  }

  /** The embeddables among some properties that contain a leaf, followed by the leaf. */
  public static List<Property> pathTo(Property leaf, List<Property> properties) {
    return properties.stream()
        .filter(each -> of(List.of(each)).anyMatch(leaf::equals))
        .flatMap(
            each ->
                Stream.concat(
                    Stream.of(each),
                    each.getValue() instanceof Component inner
                        ? pathTo(leaf, inner.getProperties()).stream()
                        : Stream.empty()))
        .toList();
  }
}
