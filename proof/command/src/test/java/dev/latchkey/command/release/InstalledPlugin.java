package dev.latchkey.command.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.command.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One version of the Maven plugin in a local repository of its own, for the real Maven. */
record InstalledPlugin(Path repository, String version) {

  private static final String DESCRIPTOR = "META-INF/maven/plugin.xml";

  /**
   * Installs the plugin of a built checkout.
   *
   * @param libraries a class path that has the dependencies of that plugin
   */
  static InstalledPlugin of(Path checkout, List<Path> libraries, Path repository)
      throws IOException {
    Path classes = checkout.resolve("module/maven-plugin/target/classes").toRealPath();
    String descriptor = Files.readString(classes.resolve(DESCRIPTOR));
    InstalledPlugin plugin = new InstalledPlugin(repository, descriptor.split("</?version>", 3)[1]);
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Stream.concat(Stream.of(classes), libraries.stream())
                .filter(it -> isNeeded(it, descriptor))
                .map(it -> it.toUri().toString())
                .collect(Collectors.joining(" ")));
    try (JarOutputStream jar =
        plugin.install("dev.latchkey", "latchkey-maven-plugin", plugin.version(), manifest)) {
      jar.putNextEntry(new JarEntry(DESCRIPTOR));
      jar.write(descriptor.getBytes(UTF_8));
    }
    plugin.install("com.example", "core", "1", new Manifest()).close();
    plugin.install("com.example", "api", "1", new Manifest()).close();
    plugin.install("dev.latchkey", "latchkey-core", "1", new Manifest()).close();
    return plugin;
  }

  private static boolean isNeeded(Path entry, String descriptor) {
    String artifact = String.valueOf(entry.getFileName()).replaceFirst("-\\d.*", "");
    return artifact.equals("classes") || descriptor.contains("<artifactId>" + artifact + "<");
  }

  private JarOutputStream install(String group, String artifact, String release, Manifest manifest)
      throws IOException {
    Path directory =
        Files.createDirectories(
            repository.resolve(String.join("/", group.replace('.', '/'), artifact, release)));
    String name = artifact + "-" + release;
    Files.writeString(
        directory.resolve(name + ".pom"),
        "<project><modelVersion>4.0.0</modelVersion><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></project>"
            .formatted(group, artifact, release));
    return new JarOutputStream(Files.newOutputStream(directory.resolve(name + ".jar")), manifest);
  }

  /** Runs a goal, which is the first of the words, offline. */
  Run run(Path directory, Map<String, String> variables, List<String> words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-q", "-o"));
    command.add("-Dmaven.repo.local=" + repository);
    command.add("dev.latchkey:latchkey-maven-plugin:%s:%s".formatted(version, words.get(0)));
    command.addAll(words.subList(1, words.size()));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("(MAVEN|VAULT|BAO|LATCHKEY)_.*"));
    builder.environment().putAll(variables);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Run(process.waitFor(), output, "");
  }
}
