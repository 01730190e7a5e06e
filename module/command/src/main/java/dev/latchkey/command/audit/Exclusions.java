package dev.latchkey.command.audit;

import dev.latchkey.command.internal.InvalidArgumentException;
import dev.latchkey.internal.UserPaths;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;

/** Tests whether a pattern of {@code --exclude} matches a path that is relative to the project. */
final class Exclusions implements Predicate<Path> {

  private final Path project;
  private final List<PathMatcher> matchers = new ArrayList<>();

  Exclusions(Path project, Path home, List<String> globs) {
    this.project = project;
    globs.forEach(each -> add(UserPaths.expand(each, home.toString())));
  }

  /**
   * A backslash is an escape or the separator of Windows. Both readings count on every system,
   * since a team shares the patterns in its build file.
   */
  private void add(String glob) {
    int before = matchers.size();
    String error = "";
    for (String reading : List.of(glob.replace('\\', '/'), glob)) {
      try {
        matchers.add(project.getFileSystem().getPathMatcher("glob:" + relative(reading)));
      } catch (PatternSyntaxException ex) {
        error = ex.getDescription();
      }
    }
    if (matchers.size() == before) {
      throw new InvalidArgumentException(
          "Invalid --exclude '%s': %s".formatted(glob, error),
          "Use a path in the project, or a pattern such as data/*.csv or **.log.");
    }
  }

  private String relative(String glob) {
    String root = project.toString().replace('\\', '/') + "/";
    return (glob.startsWith(root) ? glob.substring(root.length()) : glob)
        .replaceAll("^\\./|/$", "");
  }

  @Override
  public boolean test(Path path) {
    return matchers.stream().anyMatch(each -> each.matches(path));
  }
}
