package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** The exit code and the output of an action that runs in this JVM. */
public record ActionRun(int code, String out) {

  public static ActionRun of(SpringApplicationBuilder application, List<String> arguments) {
    List<ActionRun> atExit = new ArrayList<>();
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    application.addBootstrapRegistryInitializer(
        it ->
            it.register(
                Jvm.class,
                context ->
                    new Jvm(
                        "shop.jar",
                        hook -> {},
                        code -> atExit.add(new ActionRun(code, printed.toString(UTF_8))))));
    PrintStream console = System.out;
    try {
      System.setOut(new PrintStream(printed, true, UTF_8));
      assertThatThrownBy(() -> application.run(arguments.toArray(String[]::new)).close());
    } finally {
      System.setOut(console);
    }
    return atExit.get(0);
  }

  /** Returns the output, and fails for another exit code. */
  public String exitingWith(int expected) {
    assertThat(code).as(out).isEqualTo(expected);
    return out;
  }
}
