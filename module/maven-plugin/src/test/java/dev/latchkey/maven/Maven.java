package dev.latchkey.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.springframework.core.io.ClassPathResource;

/** Runs the real Maven offline, with a local repository that has the plugin of this build. */
record Maven(Path repository) {

  private static final String DESCRIPTOR = "META-INF/maven/plugin.xml";

  static Maven withPlugin(Path repository) throws IOException {
    Maven maven = new Maven(repository);
    String descriptor = descriptor();
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath(descriptor));
    Path plugin = maven.install("dev.latchkey", "latchkey-maven-plugin", version(), "");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plugin), manifest)) {
      jar.putNextEntry(new JarEntry(DESCRIPTOR));
      jar.write(descriptor.getBytes(UTF_8));
    }
    return maven;
  }

  static String version() throws IOException {
    return descriptor().split("</?version>", 3)[1];
  }

  private static String descriptor() throws IOException {
    return new ClassPathResource(DESCRIPTOR).getContentAsString(UTF_8);
  }

  /** Returns the plugin's classes and dependencies, without the libraries of these tests. */
  private static String classPath(String descriptor) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .filter(
            entry -> {
              String artifact = entry.getFileName().toString().replaceFirst("-\\d.*", "");
              return artifact.equals("classes")
                  || descriptor.contains("<artifactId>" + artifact + "<");
            })
        .map(entry -> entry.toUri().toString())
        .collect(Collectors.joining(" "));
  }

  /** Writes the POM of an artifact, and returns the place of its jar. */
  Path install(String group, String artifact, String version, String content) throws IOException {
    Path directory =
        Files.createDirectories(
            repository.resolve(String.join("/", group.replace('.', '/'), artifact, version)));
    Files.writeString(
        directory.resolve(artifact + "-" + version + ".pom"),
        pom(group, artifact, version, content));
    return directory.resolve(artifact + "-" + version + ".jar");
  }

  static String pom(String group, String artifact, String version, String content) {
    return """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
          %s
        </project>
        """
        .formatted(group, artifact, version, content);
  }

  Result run(Path directory, String... arguments) throws IOException, InterruptedException {
    return pipe("", directory, arguments);
  }

  Result pipe(String input, Path directory, String... arguments)
      throws IOException, InterruptedException {
    String program = OS.WINDOWS.isCurrentOs() ? "mvn.cmd" : "mvn";
    String home = System.getProperty("maven.home");
    List<String> command = new ArrayList<>();
    command.add(home == null ? program : Path.of(home, "bin", program).toString());
    command.addAll(List.of("-B", "-q", "-o", "-Dmaven.repo.local=" + repository));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("(MAVEN|VAULT|BAO|LATCHKEY)_.*"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
    Process process = builder.start();
    process.getOutputStream().write(input.getBytes(UTF_8));
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output);
  }

  /** The end of a call, with its standard output and its errors. */
  record Result(int exitCode, String output) {

    String ofSuccess() {
      return withExitCode(0);
    }

    String ofFailure() {
      return withExitCode(1);
    }

    private String withExitCode(int expected) {
      assertThat(exitCode).as("%s", output).isEqualTo(expected);
      return output;
    }
  }
}
