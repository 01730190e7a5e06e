package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles the sources of a project as Maven does. */
final class Sources {

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** Shared, since it reads the index of every library on the class path once. */
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, null, null);

  static {
    // as an option of each task, the class path would be read again
    FILES.handleOption("-cp", List.of(System.getProperty("java.class.path")).iterator());
  }

  private Sources() {}

  /** Adds a file to the package {@code shop}. */
  static void write(Path project, String name, String source) throws IOException {
    Path directory = Files.createDirectories(project.resolve("src/main/java/shop"));
    Files.writeString(directory.resolve(name + ".java"), "package shop;\n" + source);
  }

  /** Returns the directory of the classes. */
  static Path compile(Path project) throws IOException {
    return compile(project, "target/classes");
  }

  static Path compile(Path project, String output) throws IOException {
    return compile(project.resolve(output), List.of("main"), project);
  }

  /** Returns the directory of the tests' classes, which has the main classes too. */
  static Path compileTests(Path project) throws IOException {
    return compile(project.resolve("target/test-classes"), List.of("main", "test"), project);
  }

  private static Path compile(Path output, List<String> sets, Path project) throws IOException {
    Path classes = Files.createDirectories(output);
    List<String> options = List.of("-proc:none", "-parameters", "-d", classes.toString());
    StringWriter errors = new StringWriter();
    List<Path> paths = new ArrayList<>();
    for (String each : sets) {
      try (Stream<Path> files = Files.list(project.resolve("src/%s/java/shop".formatted(each)))) {
        files.forEach(paths::add);
      }
    }
    var sources = FILES.getJavaFileObjectsFromPaths(paths);
    assertThat(COMPILER.getTask(errors, FILES, null, options, null, sources).call())
        .as("%s", errors)
        .isTrue();
    return classes;
  }
}
