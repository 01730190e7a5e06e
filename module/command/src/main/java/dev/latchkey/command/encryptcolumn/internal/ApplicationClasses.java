package dev.latchkey.command.encryptcolumn.internal;

import static java.util.stream.Collectors.toMap;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.internal.UserPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/**
 * Reads the encrypted attributes of an application that may have several modules. If its own
 * classes or the named ones have such attributes, they decide the work and the exit code, and the
 * other modules only add to the report, unless one of their methods will fail.
 *
 * @param named the values of {@code --classes}
 */
record ApplicationClasses(Build build, List<String> named, Reach reach, Console console) {

  /**
   * Returns at least one attribute.
   *
   * @param needsAll whether one migration must serve the entities of all modules
   */
  List<AttributeDescription> attributes(Environment environment, boolean needsAll)
      throws IOException {
    List<Path> chosen =
        named.isEmpty()
            ? EncryptedAttributes.buildOutput(build.directory())
            : named.stream()
                .map(it -> UserPaths.in(build.directory(), it).normalize())
                .filter(Files::exists)
                .toList();
    List<Path> all = Stream.concat(chosen.stream(), ofBuild().stream()).distinct().toList();
    List<AttributeDescription> own = EncryptedAttributes.in(chosen, environment, reach);
    boolean usesAll = named.isEmpty() && (own.isEmpty() || needsAll);
    List<AttributeDescription> every =
        all.equals(chosen) ? own : withModules(all, environment, usesAll);
    if (usesAll && !every.isEmpty()) {
      return every;
    }
    if (own.isEmpty()) {
      throw new LatchkeyException(
          "No attribute in %s is annotated with @Encrypted"
              .formatted(
                  named.isEmpty() ? "target/classes or build/classes" : String.join(" or ", named)),
          "Annotate the attribute, and compile the project with all its modules. If the command does"
              + " not find a module with entities or repositories, add --classes for each such module.");
    }
    named.stream()
        .filter(each -> Files.notExists(UserPaths.in(build.directory(), each)))
        .forEach(each -> console.line("Not examined: --classes %s does not exist.", each));
    Map<List<String>, AttributeDescription> ofOwn = byIdentity(own);
    Map<List<String>, AttributeDescription> ofEvery = byIdentity(every);
    noteOthers(every.stream().filter(each -> !ofOwn.containsKey(identity(each))).toList(), all);
    return own.stream()
        .map(
            each ->
                Optional.ofNullable(ofEvery.get(identity(each)))
                    .map(it -> completed(each, it))
                    .orElse(each))
        .toList();
  }

  /** Empty if a module cannot be read, and would only add to the report. */
  private List<AttributeDescription> withModules(
      List<Path> all, Environment environment, boolean isRequired) throws IOException {
    try {
      return EncryptedAttributes.in(all, environment, reach);
    } catch (LatchkeyException | IOException | UncheckedIOException ex) {
      if (isRequired) {
        throw ex;
      }
      console.line(
          "Not examined: the other modules cannot be read (%s). Compile them again.",
          String.valueOf(ex.getMessage()));
      return List.of();
    }
  }

  private List<Path> ofBuild() throws IOException {
    List<Path> directories = new ArrayList<>(EncryptedAttributes.buildOutput(build.directory()));
    for (Path module : build.modules()) {
      List<Path> output = EncryptedAttributes.buildOutput(module);
      directories.addAll(output);
      if (output.isEmpty()
          && (Files.exists(module.resolve("src/main")) || Files.notExists(module))) {
        console.line(
            "Not examined: the module %s has no classes. Compile it, or name them with --classes.",
            build.directory().relativize(module));
      }
    }
    return directories;
  }

  private void noteOthers(List<AttributeDescription> others, List<Path> all) {
    if (!others.isEmpty()) {
      console.line(
          "Not examined: %s, in other modules. To examine all, use %s",
          String.join(", ", others.stream().map(AttributeDescription::toString).toList()),
          Launcher.line(all.stream().map(each -> "--classes=" + each).toList()));
      others.forEach(
          each -> each.brokenMethods().forEach(it -> console.line("  %s.", it.sentence())));
    }
  }

  private static Map<List<String>, AttributeDescription> byIdentity(
      List<AttributeDescription> all) {
    return all.stream()
        .collect(toMap(ApplicationClasses::identity, each -> each, (first, later) -> first));
  }

  private static List<String> identity(AttributeDescription attribute) {
    return List.of(attribute.name(), attribute.toString());
  }

  /** The ID of an entity can be in a superclass of another module. */
  private static AttributeDescription completed(
      AttributeDescription alone, AttributeDescription withModules) {
    return !alone.place().isCertain() && withModules.place().isCertain()
        ? withModules
        : alone.withMethods(withModules.brokenMethods());
  }
}
