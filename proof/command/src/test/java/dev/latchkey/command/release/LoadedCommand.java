package dev.latchkey.command.release;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.command.Run;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One version of the command in this JVM, which saves a process for each of hundreds of runs. */
record LoadedCommand(ClassLoader classes) {

  /** Unpacks the runnable jar of a built checkout, so that the release has its own libraries. */
  static URLClassLoader unpack(Path checkout, Path directory) throws IOException {
    List<URL> classPath = new ArrayList<>();
    try (DirectoryStream<Path> jars =
        Files.newDirectoryStream(checkout.resolve("module/command/target"), "*-exec.jar")) {
      Path jar = jars.iterator().next();
      classPath.add(Path.of(jar.toString().replace("-exec.jar", ".jar")).toUri().toURL());
      try (FileSystem zip = FileSystems.newFileSystem(jar);
          DirectoryStream<Path> libraries = Files.newDirectoryStream(zip.getPath("BOOT-INF/lib"))) {
        for (Path each : libraries) {
          classPath.add(
              Files.copy(each, directory.resolve(each.getFileName().toString())).toUri().toURL());
        }
      }
    }
    return new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  Run run(Map<String, String> variables, List<String> arguments)
      throws ReflectiveOperationException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(classes);
    try {
      Class<?> launcher = classes.loadClass(Launcher.class.getName());
      Class<?> invocation = classes.loadClass(Invocation.class.getName());
      Object program =
          launcher.getMethod("of", String[].class).invoke(null, (Object) new String[] {"latchkey"});
      Object code =
          invocation
              .getMethod("run", Class.class, PrintWriter.class, PrintWriter.class, String[].class)
              .invoke(
                  invocation.getConstructor(launcher, Map.class).newInstance(program, variables),
                  classes.loadClass(LatchkeyCommand.class.getName()),
                  new PrintWriter(out),
                  new PrintWriter(err),
                  arguments.toArray(String[]::new));
      return new Run((int) code, out.toString(), err.toString());
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
