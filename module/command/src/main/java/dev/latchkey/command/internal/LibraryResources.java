package dev.latchkey.command.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.Directories;
import dev.latchkey.command.internal.file.FileLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the libraries of an application that package a resource. Spring Boot asks for dozens of
 * files with each profile, so each directory is listed once, and each choice is made once.
 */
final class LibraryResources {

  /**
   * The libraries that package a resource.
   *
   * @param library the one whose file the application loads; null if that is unknown
   * @param reason why none is chosen, as the end of a sentence
   */
  record Choice(List<Path> candidates, @Nullable Path library, String reason) {}

  private final Build build;
  private final Set<Path> certain;
  private final Map<String, Map<String, List<Path>>> directories = new HashMap<>();
  private final Map<String, Choice> choices = new HashMap<>();

  LibraryResources(Build build) {
    this.build = build;
    this.certain = Set.copyOf(build.runtime().certain());
  }

  synchronized Choice of(String name) {
    return choices.computeIfAbsent(name, this::choose);
  }

  private Choice choose(String name) {
    int slash = name.lastIndexOf('/') + 1;
    List<Path> found =
        directories
            .computeIfAbsent(name.substring(0, slash), this::librariesByFile)
            .getOrDefault(name.substring(slash), List.of())
            .stream()
            .filter(it -> Files.isRegularFile(ApplicationResources.in(it, name)))
            .filter(it -> build.of(it).packages(name))
            .toList();
    List<Path> sure = found.stream().filter(certain::contains).toList();
    String reason;
    if (sure.isEmpty()) {
      reason =
          "only some ways of packaging include a dependency that is provided, optional or in a Maven profile. If the application needs the file, declare a plain dependency.";
    } else if (sure.size() > 1 && sure.stream().map(it -> text(it, name)).distinct().count() > 1) {
      reason =
          "Spring Boot loads only the one that is first on the class path. Give each file a name of its own.";
    } else if (build.of(sure.get(0)).expandedFiles().contains(Build.RESOURCES + name)
        && text(sure.get(0), name).contains("\\$")) {
      reason = "Gradle's expand changes its placeholders. Use the filter ReplaceTokens instead.";
    } else {
      return new Choice(found, sure.get(0), "");
    }
    return new Choice(found, null, reason);
  }

  private Map<String, List<Path>> librariesByFile(String directory) {
    Map<String, List<Path>> libraries = new HashMap<>();
    for (Path library : build.runtime().possible()) {
      Directories.children(ApplicationResources.in(library, directory))
          .forEach(
              it ->
                  libraries.computeIfAbsent(it.getName(), name -> new ArrayList<>()).add(library));
    }
    return libraries;
  }

  private static String text(Path library, String name) {
    try {
      return new String(FileLimit.read(ApplicationResources.in(library, name)), ISO_8859_1);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
