package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.internal.Printable;
import dev.latchkey.sealed.internal.SealedFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.core.env.ConfigurableEnvironment;

/** Another application of a project's build. A fault in its files never fails a command. */
public record Sibling(Project project, Path directory) {

  public static final String MANUAL = "Latchkey's docs/start/several-applications.md";

  public static List<Sibling> of(Project project) {
    try {
      return project.applications().stream()
          .filter(each -> !each.equals(project.directory()))
          .map(each -> new Sibling(project, each))
          .toList();
    } catch (UncheckedIOException | LatchkeyException ex) {
      return List.of(); // the readers of the build warn of a file that they cannot read
    }
  }

  /** The owner that the files of a configuration give its keysets; empty if there is none. */
  public static String ownerIn(ConfigurableEnvironment environment) {
    ConfigurableEnvironment files = Environments.onlyFiles(environment);
    String owner = Environments.text("latchkey.owner", files);
    return owner.isEmpty() ? Environments.text("spring.application.name", files) : owner;
  }

  /** Asks its configuration for the selected profiles; empty if this machine cannot read it. */
  public <T> Optional<T> ask(Function<ConfigurableEnvironment, T> question) {
    return ask(project.selection(), question);
  }

  <T> Optional<T> ask(Selection selection, Function<ConfigurableEnvironment, T> question) {
    try {
      return Optional.of(question.apply(project.environment(directory, selection)));
    } catch (RuntimeException ex) {
      return Optional.empty();
    }
  }

  /** The value of a property in its files, or an empty text. */
  public String text(String property) {
    return ask(it -> Environments.text(property, Environments.onlyFiles(it))).orElse("");
  }

  /** The file among its resources that a property names. */
  public Optional<Path> resource(String property) {
    return Optional.of(text(property))
        .filter(each -> each.matches("classpath:[\\w ./-]+"))
        .map(each -> resources().file(each.replaceFirst("classpath:/*", "")))
        .filter(Files::isRegularFile);
  }

  public Build build() {
    return project.build().of(directory);
  }

  ApplicationResources resources() {
    return ApplicationResources.of(build());
  }

  public String owner() {
    return ask(Sibling::ownerIn).orElse("");
  }

  public Optional<SealedFile> sealedFile() {
    return ask(it -> SealedFile.read(new ProjectSealedFile(build(), it).file()));
  }

  /** Its directory, relative to the project. */
  @Override
  public String toString() {
    return Printable.name(project.directory().relativize(directory).toString().replace('\\', '/'));
  }
}
