package dev.latchkey.command.internal.scan;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches everything that was ever committed. The {@code git} command prints the changes, and the
 * secrets never leave this process.
 */
public final class GitHistory {

  private static final List<String> GIT =
      List.of("git", "-c", "core.fsmonitor=false", "--no-pager");

  private static final List<String> LOG = List.of("log", "--all", "--no-show-signature");

  /** Prints the files of the last commit, which is much less than their history. */
  private static final List<String> LAST =
      List.of("grep", "--text", "--no-color", "--no-textconv", "-h", "-e", "", "HEAD", "--");

  private static final List<String> CHANGES =
      List.of(
          "--patch",
          "--text",
          "--unified=0",
          "--format=",
          "--no-color",
          "--no-ext-diff",
          "--no-textconv",
          "--no-renames",
          "--");

  private static final List<String> CONFIGURATION =
      List.of("*.properties", "*.yml", "*.yaml", "*.env", ".env*", "*ockerfile*");

  private static final Pattern HEADER = Pattern.compile("diff --git |index |--- |\\+\\+\\+ |@@ ");

  /** With more names than fit on a command line of Windows, all files are searched. */
  private static final int MAX_NAMES = 24_000;

  private GitHistory() {}

  /**
   * The hits whose secrets were committed, in any branch.
   *
   * @return empty if the directory is not in a Git repository, or Git is not installed
   */
  public static Optional<Set<Hit>> committed(
      Path directory, Collection<Hit> hits, Consumer<String> progress) {
    List<Hit> inTexts = hits.stream().filter(each -> !each.isWholeFile()).toList();
    List<String> names = inTexts.stream().map(GitHistory::path).distinct().toList();
    boolean areMany = String.join(" ", names).length() > MAX_NAMES;
    Traces traces = new Traces(inTexts);
    Consumer<String> search =
        line -> {
          progress.accept("Searching Git's history");
          traces.search(line);
        };
    try {
      log(directory, List.of("-1", "--format=%h"), id -> {}); // fails without a repository
      if (!traces.areAllSeen()) {
        git(directory, LAST, areMany ? List.of(".") : names, search);
      }
      if (!traces.areAllSeen()) {
        log(
            directory,
            Stream.of(CHANGES, CONFIGURATION, areMany ? List.of(".") : names)
                .flatMap(List::stream)
                .toList(),
            line -> {
              if (!HEADER.matcher(line).lookingAt()) {
                search.accept(line);
              }
            });
      }
      Set<Hit> committed = new HashSet<>(traces.seen());
      for (Hit hit : hits) {
        if (hit.isWholeFile()) {
          log(directory, List.of("-1", "--format=%h", "--", path(hit)), id -> committed.add(hit));
        }
      }
      return Optional.of(committed);
    } catch (IOException ex) {
      return Optional.empty();
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /**
   * Whether Git ignores a file, which it never does once the file is tracked.
   *
   * @return empty if the file is not in a Git repository, or Git is not installed
   */
  public static Optional<Boolean> ignores(Path file) {
    try {
      int code =
          git(
              file.toAbsolutePath().resolveSibling("."),
              List.of("check-ignore", "--quiet", "--"),
              List.of("./" + file.getFileName()),
              line -> {});
      return code > 1 ? Optional.empty() : Optional.of(code == 0);
    } catch (IOException ex) {
      return Optional.empty();
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static String path(Hit hit) {
    return ":(literal)" + hit.file();
  }

  private static void log(Path directory, List<String> arguments, Consumer<String> lines)
      throws IOException, InterruptedException {
    if (git(directory, LOG, arguments, lines) != 0) {
      throw new IOException("git log failed");
    }
  }

  /** Returns the exit code. */
  private static int git(
      Path directory, List<String> subcommand, List<String> arguments, Consumer<String> lines)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(GIT);
    command.addAll(subcommand);
    command.addAll(arguments);
    Process git =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectError(Redirect.DISCARD)
            .start();
    git.getOutputStream().close();
    try (InputStream output = git.getInputStream()) {
      OutputLines.read(output, lines);
    }
    return git.waitFor();
  }
}
