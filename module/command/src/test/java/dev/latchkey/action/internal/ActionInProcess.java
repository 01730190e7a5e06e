package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.command.Run;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Runs an action of an application's jar in this JVM. */
public final class ActionInProcess {

  private ActionInProcess() {}

  /** Returns the exit code and the result. The log goes to the standard error of the test. */
  public static Run run(SpringApplicationBuilder application, List<String> arguments) {
    List<Run> atExit = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Jvm jvm =
        new Jvm("app.jar", _ -> {}, code -> atExit.add(new Run(code, out.toString(UTF_8), "")));
    application.addBootstrapRegistryInitializer(it -> it.register(Jvm.class, _ -> jvm));
    PrintStream console = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    try {
      assertThatThrownBy(() -> application.run(arguments.toArray(String[]::new)).close());
    } finally {
      System.setOut(console);
    }
    return atExit.getFirst();
  }
}
