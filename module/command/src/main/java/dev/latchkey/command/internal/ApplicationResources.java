package dev.latchkey.command.internal;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.build.RuntimeModules;
import dev.latchkey.command.internal.file.FileLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Finds the source file of a resource on an application's class path. The application's own file
 * hides those of its libraries. Only the build knows the order among the libraries, so if their
 * files differ, none is chosen.
 *
 * @param classes one loader for all readings, since Spring searches every jar for each new one
 * @param warnings receives a text for each library's file that the application may have, but is not
 *     chosen
 */
public record ApplicationResources(Build build, ClassLoader classes, Consumer<String> warnings) {

  static ApplicationResources of(Build build) {
    try {
      URL[] own = {build.directory().toUri().resolve(Build.RESOURCES).toURL()};
      ClassLoader classes = new URLClassLoader(own, ApplicationResources.class.getClassLoader());
      return new ApplicationResources(build, classes, warning -> {});
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  ApplicationResources reportingTo(Consumer<String> listener) {
    return new ApplicationResources(build, classes, listener);
  }

  Path application() {
    return build.directory();
  }

  public RuntimeModules libraries() {
    return build.runtime();
  }

  /** The directories of the application and of its libraries. */
  Stream<Path> modules() {
    return Stream.concat(Stream.of(application()), libraries().certain().stream());
  }

  /** The file of a resource, or the place in the application for a resource that does not exist. */
  public Path file(String name) {
    return in(moduleOf(name), name);
  }

  /** Whether a new file in the application would hide that of a library. */
  public boolean wouldHide(String name) {
    return !librariesWith(name).isEmpty();
  }

  /** The library that supplies a resource, or else the application. */
  Path moduleOf(String name) {
    List<Path> found = librariesWith(name);
    if (found.isEmpty()) {
      return application();
    }
    List<Path> certain = found.stream().filter(libraries().certain()::contains).toList();
    String reason;
    if (certain.isEmpty()) {
      reason =
          "only some ways of packaging include a dependency that is provided, optional or in a Maven profile. If the application needs the file, declare a plain dependency.";
    } else if (certain.stream().map(it -> text(in(it, name))).distinct().count() > 1) {
      reason =
          "Spring Boot loads only the one that is first on the class path. Give each file a name of its own.";
    } else if (build.of(certain.get(0)).expandedFiles().contains(Build.RESOURCES + name)
        && text(in(certain.get(0), name)).contains("\\$")) {
      reason = "Gradle's expand changes its placeholders. Use the filter ReplaceTokens instead.";
    } else {
      return certain.get(0);
    }
    warnings.accept(
        "the command does not read %s, since %s"
            .formatted(names(found.stream().map(it -> in(it, name)), " or "), reason));
    return application();
  }

  /**
   * Returns the application's name with its placeholders; empty if it has none, or if only a
   * library sets it, which other applications may share.
   */
  public Optional<String> ownName(ConfigurableEnvironment environment) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of("spring.application.name");
    return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
        .filter(
            it ->
                !(it.getUnderlyingSource() instanceof PropertySource<?> file
                    && libraryOf(file).isPresent()))
        .flatMap(it -> Stream.ofNullable(it.getConfigurationProperty(name)))
        .findFirst()
        .map(it -> it.getValue().toString());
  }

  /** Returns the library from whose file Spring Boot has loaded some properties. */
  public Optional<Path> libraryOf(PropertySource<?> source) {
    String name = source.getName().replace('\\', '/');
    return libraries().certain().stream()
        .filter(it -> name.contains(in(it, "").toString().replace('\\', '/')))
        .findFirst();
  }

  /** Names files or directories relative to the application. */
  public String names(Stream<Path> paths, String separator) {
    return paths
        .map(it -> application().relativize(it).toString().replace('\\', '/'))
        .collect(Collectors.joining(separator));
  }

  private List<Path> librariesWith(String name) {
    return libraries().possible().stream()
        .filter(it -> Files.isRegularFile(in(it, name)) && !Files.exists(in(application(), name)))
        .filter(it -> build.of(it).packages(name))
        .toList();
  }

  static Path in(Path module, String name) {
    return module.resolve(Build.RESOURCES + name);
  }

  private static String text(Path file) {
    try {
      return new String(FileLimit.read(file), StandardCharsets.ISO_8859_1);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
