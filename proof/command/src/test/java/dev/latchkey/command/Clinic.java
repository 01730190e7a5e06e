package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.springframework.core.io.ClassPathResource;

/**
 * An application with secrets in its profiles, SQL scripts and slice tests. It is built as Maven
 * would build it, but with the libraries of this test.
 */
record Clinic(TestProject project) {

  static Clinic in(Path directory) throws IOException {
    TestProject project = new TestProject(directory);
    String files = new ClassPathResource("clinic.txt", Clinic.class).getContentAsString(UTF_8);
    Stream.of(files.split("(?m)^--- ", -1))
        .skip(1)
        .map(each -> each.split("\n", 2))
        .forEach(each -> project.file(each[0], each[1]));
    return new Clinic(project);
  }

  /** Replaces what a regular expression matches in a file. */
  void edit(String name, String pattern, String replacement) throws IOException {
    String text = Files.readString(project.directory().resolve(name));
    assertThat(text).containsPattern(pattern);
    project.file(name, text.replaceAll(pattern, replacement));
  }

  void compile() throws IOException {
    compile("src/main/java", "target/classes");
    compile("src/test/java", "target/test-classes");
  }

  private void compile(String sources, String classes) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-d", path(classes), "-cp", classPath("target/classes")));
    try (Stream<Path> files = Files.walk(project.directory().resolve(sources))) {
      files.filter(Files::isRegularFile).forEach(each -> arguments.add(each.toString()));
    }
    String[] all = arguments.toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, all)).isZero();
  }

  /** Starts the application, which prints the owners. */
  String run(Map<String, String> variables) throws IOException, InterruptedException {
    return java(
        variables,
        classPath("target/classes", "src/main/resources"),
        "clinic.Clinic",
        "--spring.main.web-application-type=none",
        "--spring.profiles.active=postgres");
  }

  /** Runs its tests, without a login to Vault. */
  String test() throws IOException, InterruptedException {
    return java(
        Map.of(),
        classPath(
            "target/test-classes", "src/test/resources", "target/classes", "src/main/resources"),
        "clinic.AllTests");
  }

  private String java(Map<String, String> variables, String classPath, String... arguments)
      throws IOException, InterruptedException {

    ProcessBuilder builder =
        JavaProcess.of("-cp", classPath).directory(project.directory().toFile());
    builder.command().addAll(List.of(arguments));
    builder.environment().putAll(variables);
    Run run = Terminal.execute(builder, "");
    assertThat(run.code()).as(run.out()).isZero();
    return run.out();
  }

  private String classPath(String... own) {
    Stream<String> libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(each -> !each.matches(".*(module|proof)/command/.*"));
    return String.join(
        File.pathSeparator, Stream.concat(Stream.of(own).map(this::path), libraries).toList());
  }

  private String path(String name) {
    return project.directory().resolve(name).toString();
  }
}
