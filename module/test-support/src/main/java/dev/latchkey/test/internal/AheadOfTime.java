package dev.latchkey.test.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.test.internal.process.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The result of an application that ran after {@code spring-boot:process-aot}.
 *
 * @param hasGeneratedRepositories whether Spring Data has generated the code of a repository
 */
public record AheadOfTime(String output, boolean hasGeneratedRepositories) {

  /** Compiles, processes and runs the class {@code generated.App}, with its keys in memory. */
  public static AheadOfTime run(String source, Path directory, String... arguments)
      throws IOException, InterruptedException {
    String classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
    String root = directory.toString();
    Path sources = Files.createDirectories(directory.resolve("sources"));
    Path work = directory.resolve("work");
    compile(
        List.of(Files.writeString(directory.resolve("App.java"), source).toString()),
        root,
        classPath);
    java(
        classPath,
        List.of(
            "org.springframework.boot.SpringApplicationAotProcessor",
            "generated.App",
            sources.toString(),
            work.toString(),
            work.toString(),
            "dev.latchkey",
            "app"),
        arguments);
    List<String> generated;
    try (Stream<Path> files = Files.walk(sources)) {
      generated = files.map(Path::toString).filter(it -> it.endsWith(".java")).toList();
    }
    String processed = work + File.pathSeparator + classPath;
    compile(generated, root, processed);
    return new AheadOfTime(
        java(processed, List.of("-Dspring.aot.enabled=true", "generated.App"), arguments),
        generated.stream().anyMatch(it -> it.endsWith("__AotRepository.java")));
  }

  private static void compile(List<String> files, String target, String classPath) {
    Stream<String> options = Stream.of("-parameters", "-proc:none", "-d", target, "-cp", classPath);
    String[] all = Stream.concat(options, files.stream()).toArray(String[]::new);
    if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, all) != 0) {
      throw new AssertionError("The application does not compile");
    }
  }

  private static String java(String classPath, List<String> program, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "-cp",
                classPath,
                "-Dlatchkey.store.type=memory",
                "-Dspring.devtools.restart.enabled=false"));
    command.addAll(program);
    command.addAll(List.of(arguments));
    Process process = JavaProcess.of(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new AssertionError(output);
    }
    return output;
  }
}
