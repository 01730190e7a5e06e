package dev.latchkey.command.internal.build;

import java.util.List;
import org.springframework.util.AntPathMatcher;

/**
 * The resources that a build selects with Ant's patterns.
 *
 * @param includes empty for all resources
 */
record ResourceSet(List<String> includes, List<String> excludes) {

  boolean contains(String resource) {
    // a variable can have any value
    return (includes.isEmpty()
            || includes.stream()
                .anyMatch(it -> matches(it.replaceAll("\\$\\{[^}]*}|\\$\\w+", "*"), resource)))
        && excludes.stream().noneMatch(it -> matches(it, resource));
  }

  private static boolean matches(String pattern, String resource) {
    return new AntPathMatcher()
        .match(
            pattern.replace('\\', '/').replaceAll("^/|[{}]", "").replaceFirst("/$", "/**"),
            resource);
  }
}
