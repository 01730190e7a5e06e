package dev.latchkey.benchmarks.growth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.benchmarks.growth.Case.Work;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.apache.maven.execution.DefaultMavenExecutionResult;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.Mojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Calls a goal as Maven does from the command line. Maven itself is left out, since its startup and
 * its own work for each module would hide that of the goal.
 */
final class MavenBuild {

  private final List<MavenProject> modules = new ArrayList<>();

  MavenBuild(Path root, int libraries) {
    MavenProject parent = add(root);
    parent.setPackaging("pom");
    parent.setExecutionRoot(true);
    for (int i = 0; i < libraries; i++) {
      add(root.resolve("lib" + i));
    }
    add(root.resolve("app"));
  }

  /** Returns a call of a goal that Maven runs for the root only. */
  Work once(String goal, String arguments, String expected) {
    return () -> call(goal, arguments, modules.subList(0, 1), expected);
  }

  Work forEachModule(String goal, String arguments, String expected) {
    return () -> call(goal, arguments, modules, expected);
  }

  private MavenProject add(Path directory) {
    MavenProject module = new MavenProject();
    module.setFile(directory.resolve("pom.xml").toFile());
    module.getBuild().setOutputDirectory(directory.resolve("target/classes").toString());
    modules.add(module);
    return module;
  }

  @SuppressWarnings("deprecation") // the constructor that Maven itself calls
  private void call(String goal, String arguments, List<MavenProject> targets, String expected)
      throws Exception {
    MavenSession session =
        new MavenSession(
            null,
            new DefaultRepositorySystemSession(),
            new DefaultMavenExecutionRequest(),
            new DefaultMavenExecutionResult());
    MojoDescriptor descriptor = new MojoDescriptor();
    descriptor.setProjectRequired(!goal.equals("Check"));
    MojoExecution execution =
        new MojoExecution(descriptor, "default-cli", MojoExecution.Source.CLI);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      for (MavenProject each : targets) {
        Mojo mojo =
            BeanUtils.instantiateClass(
                Class.forName("dev.latchkey.maven." + goal + "Mojo").asSubclass(Mojo.class));
        Map.of(
                "args", arguments,
                "directory", each.getBasedir(),
                "project", each,
                "reactor", modules,
                "modules", modules,
                "session", session,
                "execution", execution)
            .forEach((name, value) -> inject(mojo, name, value));
        mojo.execute();
      }
    } finally {
      System.setOut(before);
    }
    Case.require(output.toString(UTF_8).contains(expected), output.toString(UTF_8));
  }

  /** Sets a parameter, if the goal has it. */
  private static void inject(Mojo mojo, String name, Object value) {
    Field field = ReflectionUtils.findField(mojo.getClass(), name);
    if (field != null) {
      ReflectionUtils.makeAccessible(field);
      ReflectionUtils.setField(field, mojo, value);
    }
  }
}
