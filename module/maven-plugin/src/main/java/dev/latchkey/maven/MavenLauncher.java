package dev.latchkey.maven;

import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.build.Version;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Spells a command as a goal of this plugin.
 *
 * @param maven the name of the program
 * @param directory where the user runs it
 */
record MavenLauncher(String maven, Path directory) implements Launcher {

  static MavenLauncher ofProcess() {
    Path directory = Path.of("").toAbsolutePath();
    boolean isWrapped =
        System.getProperty("maven.home", "").contains("wrapper")
            && Files.exists(directory.resolve("mvnw"));
    return new MavenLauncher(isWrapped ? "." + File.separator + "mvnw" : "mvn", directory);
  }

  @Override
  public String command(List<String> arguments) {
    String goal = arguments.get(0);
    List<String> words = new ArrayList<>(List.of(maven, "-q"));
    List<String> rest = new ArrayList<>();
    for (Iterator<String> each = arguments.listIterator(1); each.hasNext(); ) {
      String argument = each.next();
      switch (argument) {
        case "--class-path" -> each.next(); // the goal adds it
        case "--project" -> select(directory.resolve(each.next()).normalize(), words, rest);
        default -> rest.add(argument);
      }
    }
    String version = Version.current().map(each -> each + ":").orElse("");
    words.add("dev.latchkey:latchkey-maven-plugin:" + version + goal);
    if (goal.matches("init|migrate") && rest.remove("--apply")) {
      words.add("-Dapply");
    }
    if (!rest.isEmpty()) {
      words.add("-Dargs=" + String.join(" ", rest.stream().map(MavenLauncher::quoted).toList()));
    }
    return Launcher.line(words);
  }

  /** Maven appends an escape code to standard output. */
  @Override
  public boolean canPipe() {
    return false;
  }

  private void select(Path project, List<String> words, List<String> rest) {
    if (project.equals(directory)) {
      return;
    }
    String path =
        (project.startsWith(directory) ? directory.relativize(project) : project).toString();
    if (Files.exists(project.resolve("pom.xml"))) {
      words.addAll(List.of("-f", path));
    } else {
      rest.addAll(List.of("--project", path));
    }
  }

  /** Quotes an argument so that {@link CommandMojo#split} returns it. */
  private static String quoted(String argument) {
    if (argument.matches("[^\\s\"']+")) {
      return argument;
    }
    // PowerShell drops double quotes within an argument of mvn.cmd
    boolean prefersSingle = File.separatorChar == '\\' && !argument.contains("'");
    return prefersSingle ? "'" + argument + "'" : '"' + argument.replace("\"", "\"'\"'\"") + '"';
  }
}
