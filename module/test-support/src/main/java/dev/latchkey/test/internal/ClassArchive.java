package dev.latchkey.test.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.process.Programs;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Shares loaded classes between the JVMs that a module's tests start with the same jars. The first
 * JVMs list the classes that they load. Once two of them have ended, later ones start from an
 * archive of those classes. Writing it costs about three starts, so it pays from about ten.
 */
public final class ClassArchive {

  private static final int RECORDED_STARTS = 2;

  /** The JVM replaces {@code %p} in the name of a list with this text and its process ID. */
  private static final String LIST = "pid";

  private ClassArchive() {}

  /** See {@link #java(List)}. */
  public static ProcessBuilder java(String... arguments) {
    return java(List.of(arguments));
  }

  /**
   * Like {@link JavaProcess#of(List)}, but not for {@code -jar}. The directories of the class path
   * move behind its jars, since an archive covers only the jars at the beginning.
   */
  public static ProcessBuilder java(List<String> arguments) {
    ProcessBuilder java = JavaProcess.of(arguments);
    List<String> command = java.command();
    int classPath = command.indexOf("-cp") + 1;
    List<String> entries = List.of(command.get(classPath).split(File.pathSeparator, -1));
    List<String> jars = entries.stream().filter(each -> each.endsWith(".jar")).toList();
    Set<String> ordered = new LinkedHashSet<>(jars);
    ordered.addAll(entries);
    ordered.remove(""); // after a final separator, which would add the working directory
    command.set(classPath, String.join(File.pathSeparator, ordered));
    try {
      command.add(1, option(jars));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    return java;
  }

  private static synchronized String option(List<String> jars) throws IOException {
    Path directory = directory(jars);
    Path archive = directory.resolve("classes.jsa");
    if (!Files.exists(archive)) {
      List<Path> lists = finishedLists(directory);
      if (lists.size() < RECORDED_STARTS) {
        return "-XX:DumpLoadedClassList=" + directory.resolve("%p");
      }
      write(archive, lists, jars);
    }
    return "-XX:SharedArchiveFile=" + archive;
  }

  /** Writes the archive, or waits for the other fork that is writing it. */
  private static void write(Path archive, List<Path> lists, List<String> jars) throws IOException {
    try (FileChannel lock = FileChannel.open(archive.resolveSibling("lock"), CREATE, WRITE)) {
      lock.lock();
      if (Files.exists(archive)) {
        return;
      }
      Path classes = Files.write(archive.resolveSibling("classes.txt"), union(lists));
      Path unfinished = archive.resolveSibling("unfinished.jsa");
      Programs.run(
          JavaProcess.of(
              "-Xshare:dump",
              "-XX:SharedClassListFile=" + classes,
              "-XX:SharedArchiveFile=" + unfinished,
              "-cp",
              String.join(File.pathSeparator, jars)));
      Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** An archive is valid only for its JDK, and until one of its jars is built again. */
  private static Path directory(List<String> jars) throws IOException {
    String inputs =
        System.getProperty("java.vm.version")
            + jars.stream().map(each -> each + new File(each).lastModified()).toList();
    String name = UUID.nameUUIDFromBytes(inputs.getBytes(UTF_8)).toString();
    return Files.createDirectories(Path.of("target", "class-archives", name).toAbsolutePath());
  }

  private static List<Path> finishedLists(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith(LIST))
          .filter(name -> ProcessHandle.of(Long.parseLong(name.substring(LIST.length()))).isEmpty())
          .map(directory::resolve)
          .toList();
    }
  }

  /**
   * The classes and lambdas of the JDK's own class loaders, without the IDs that differ between
   * lists. The last line of a killed JVM can be incomplete.
   */
  private static Set<String> union(List<Path> lists) throws IOException {
    Set<String> union = new LinkedHashSet<>();
    for (Path list : lists) {
      String text = Files.readString(list, ISO_8859_1);
      text.substring(0, text.lastIndexOf('\n') + 1)
          .lines()
          .filter(line -> !line.contains(" source: ") && !line.startsWith("@cp "))
          .forEach(line -> union.add(line.replaceFirst(" id: \\d+$", "")));
    }
    return union;
  }
}
