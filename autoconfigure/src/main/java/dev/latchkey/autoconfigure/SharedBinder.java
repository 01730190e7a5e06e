package dev.latchkey.autoconfigure;

import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Makes it safe to bind properties on several threads. All binders of a process share a converter
 * that fills a plain map on first use. If two threads do that together, the map can lose entries,
 * and a type such as {@code Path} can no longer be bound.
 */
final class SharedBinder {

  static {
    new Binder(new MapConfigurationPropertySource(Map.of("first", "1")))
        .bind("first", Integer.class);
  }

  private SharedBinder() {}

  /** Returns after the first use. The JVM lets one thread run it, and the others wait. */
  static void initialize() {}
}
