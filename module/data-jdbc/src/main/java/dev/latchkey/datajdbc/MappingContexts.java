package dev.latchkey.datajdbc;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;

/** The mapping contexts of the application's converters. There may be one for each database. */
final class MappingContexts {

  private final Set<RelationalMappingContext> all = new CopyOnWriteArraySet<>();

  void add(RelationalMappingContext context) {
    all.add(context);
  }

  /** Returns the first mapping context that knows an entity, or else the first of all contexts. */
  Optional<RelationalMappingContext> of(Class<?> entity) {
    return all.stream()
        .filter(context -> context.hasPersistentEntityFor(entity))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }
}
