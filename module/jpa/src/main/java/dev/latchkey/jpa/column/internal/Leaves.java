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
}
