package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.MainClass;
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
      Build build, Scan scan, ApplicationFiles own, ModuleFiles libraries, JasyptMarkers markers)
      throws IOException {
    Path root = build.directory();
    Set<String> withHits = scan.hits().stream().map(Hit::file).collect(Collectors.toSet());
    Set<Path> startable = new HashSet<>();
    Set<Path> candidates = new HashSet<>();
    Map<String, Matcher> withSecrets = new HashMap<>();
    for (Map.Entry<String, Path> each : scan.files().entrySet()) {
      String name = each.getKey();
      Matcher parts = IN_MODULE.matcher(name);
      if (parts.matches() && !own.contains(name) && !libraries.contains(name)) {
        TextFile file = TextFile.read(each.getValue(), name);
        if (MainClass.isIn(file)) {
          startable.add(root.resolve(parts.group(1)));
        } else if (own.hasName(parts.group(2))) {
          candidates.add(root.resolve(parts.group(1)));
        }
        if (parts.group(2).startsWith(ImportLocation.RESOURCES)
            && (withHits.contains(name)
                || markers.occurInText(file.text().replaceAll("#.*", "")))) {
          withSecrets.put(name, parts);
        }
      }
    }
    candidates.addAll(startable);
    Set<Path> used = build.usedBy(List.copyOf(candidates));
    Map<Path, List<Path>> applications = new HashMap<>();
    for (Path each : candidates) {
      if (startable.contains(each) || !used.contains(each)) {
        applications.put(each, build.of(each).modules());
      }
    }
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
