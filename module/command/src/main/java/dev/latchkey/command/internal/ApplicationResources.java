package dev.latchkey.command.internal;

import dev.latchkey.command.internal.LibraryResources.Choice;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.build.RuntimeModules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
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
 */
public final class ApplicationResources {

  private final Build build;
  private final ClassLoader classes;
  private final LibraryResources ofLibraries;
  private final Consumer<String> warnings;

  private ApplicationResources(
      Build build, ClassLoader classes, LibraryResources ofLibraries, Consumer<String> warnings) {
    this.build = build;
    this.classes = classes;
    this.ofLibraries = ofLibraries;
    this.warnings = warnings;
  }

  static ApplicationResources of(Build build) {
    try {
      URL[] own = {build.directory().toUri().resolve(Build.RESOURCES).toURL()};
      ClassLoader classes = new URLClassLoader(own, ApplicationResources.class.getClassLoader());
      return new ApplicationResources(build, classes, new LibraryResources(build), warning -> {});
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Returns a copy that reports each file of a library that is not chosen. */
  ApplicationResources reportingTo(Consumer<String> listener) {
    return new ApplicationResources(build, classes, ofLibraries, listener);
  }

  /** Returns one loader for all readings, since Spring searches every jar for each new one. */
  ClassLoader classes() {
    return classes;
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
    return inLibraries(name).isPresent();
  }

  /** The library that supplies a resource, or else the application. */
  Path moduleOf(String name) {
    Optional<Choice> choice = inLibraries(name);
    choice
        .filter(it -> it.library() == null)
        .map(
            it ->
                "the command does not read %s, since %s"
                    .formatted(
                        names(it.candidates().stream().map(each -> in(each, name)), " or "),
                        it.reason()))
        .ifPresent(warnings);
    return choice.map(Choice::library).orElseGet(this::application);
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

  private Optional<Choice> inLibraries(String name) {
    return Files.exists(in(application(), name))
        ? Optional.empty()
        : Optional.of(ofLibraries.of(name)).filter(it -> !it.candidates().isEmpty());
  }

  static Path in(Path module, String name) {
    return module.resolve(Build.RESOURCES + name);
  }
}
