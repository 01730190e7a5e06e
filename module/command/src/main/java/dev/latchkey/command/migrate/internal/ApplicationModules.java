package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Applications;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.ProjectLayout;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.scan.Hit;
import dev.latchkey.command.internal.scan.Scan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The applications below a directory that have secrets, in their own configuration or in a library
 * module. A library has neither a name nor a store, so it is not migrated on its own.
 *
 * @param directories those of the applications
 * @param files the files with these secrets
 */
record ApplicationModules(Set<String> directories, Set<String> files) {

  private static final Pattern IN_MODULE = Pattern.compile("(.+?)/(src/main/.+)");

  static ApplicationModules below(
      Project project,
      Scan scan,
      ApplicationFiles own,
      ModuleFiles libraries,
      JasyptMarkers markers)
      throws IOException {
    Build build = project.build();
    Path root = build.directory();
    Set<String> withHits = scan.hits().stream().map(Hit::file).collect(Collectors.toSet());
    Set<Path> modules = new HashSet<>();
    Map<String, Matcher> withSecrets = new HashMap<>();
    for (Map.Entry<String, Path> each : scan.files().entrySet()) {
      String name = each.getKey();
      Matcher parts = IN_MODULE.matcher(name);
      if (parts.matches() && !own.contains(name) && !libraries.contains(name)) {
        modules.add(root.resolve(parts.group(1)));
        if (parts.group(2).startsWith(ImportLocation.RESOURCES)
            && (withHits.contains(name)
                || markers.occurInText(
                    TextFile.read(each.getValue(), name).text().replaceAll("#.*", "")))) {
          withSecrets.put(name, parts);
        }
      }
    }
    Map<Path, List<Path>> applications = new HashMap<>();
    new Applications(build, new ProjectLayout(project.configurationNames()))
        .among(List.copyOf(modules))
        .forEach(it -> applications.put(it, build.of(it).modules()));
    ApplicationModules found = new ApplicationModules(new TreeSet<>(), new HashSet<>());
    withSecrets.forEach(
        (name, parts) -> {
          Path module = root.resolve(parts.group(1));
          applications.forEach(
              (each, dependencies) -> {
                if (dependencies.contains(module)
                    || (each.equals(module) && own.hasName(parts.group(2)))) {
                  found.directories.add(root.relativize(each).toString().replace('\\', '/'));
                  found.files.add(name);
                }
              });
        });
    return found;
  }
}
