package dev.latchkey.command.migrate.internal;

import static dev.latchkey.command.migrate.internal.ImportLocation.RESOURCES;

import dev.latchkey.command.internal.Project;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/** Finds the lines of libraries that compete with a line of the application. */
record LibraryLines(Project project, ConfigurableEnvironment environment) {

  boolean define(String name) {
    return environment.getPropertySources().stream().anyMatch(it -> defining(name, it).isPresent());
  }

  /** The library whose line for a property would outrank one in the file of a profile. */
  Optional<String> outranking(String name, String profile, String file) {
    List<String> higher =
        Stream.concat(
                Stream.of(environment.getActiveProfiles())
                    .dropWhile(each -> !each.equals(profile))
                    .skip(1)
                    .flatMap(this::files),
                files(profile).takeWhile(each -> !each.equals(file)))
            .toList();
    Optional<String> library = Optional.empty();
    for (PropertySource<?> source : environment.getPropertySources()) {
      library = library.or(() -> defining(name, source)); // imports precede the importing file
      if (library.isPresent() && higher.stream().anyMatch(it -> isFrom(it + "]", source))) {
        return library;
      }
    }
    return Optional.empty();
  }

  /** In the order of their precedence. */
  private Stream<String> files(String profile) {
    return Stream.of(RESOURCES + "config/", RESOURCES)
        .flatMap(folder -> project.configurationNames().stream().map(folder::concat))
        .flatMap(it -> Stream.of(".properties", ".yml", ".yaml").map((it + "-" + profile)::concat));
  }

  /** A line that only passes on the variable of its own name gets the new line's value. */
  private Optional<String> defining(String name, PropertySource<?> source) {
    boolean defines =
        source instanceof OriginTrackedMapPropertySource file
            && Stream.of(file.getPropertyNames())
                .filter(each -> VariableNames.areSame(each, name))
                .map(each -> String.valueOf(file.getProperty(each)))
                .map(value -> value.replaceFirst("^\\$\\{(\\w+)(?::.*)?}$", "$1"))
                .anyMatch(it -> new VariableNames(Set.of(it)).supplying(name).isEmpty());
    return project
        .resources()
        .libraryOf(source)
        .filter(each -> defines)
        .map(each -> project.resources().names(Stream.of(each), ""));
  }

  private static boolean isFrom(String path, PropertySource<?> source) {
    return source.getName().replace('\\', '/').contains(path.replace('\\', '/'));
  }
}
