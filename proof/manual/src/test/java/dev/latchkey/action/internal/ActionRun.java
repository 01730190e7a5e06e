package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.builder.SpringApplicationBuilder;

/**
 * The exit code and the output of an action that runs in this JVM. The output has only the lines of
 * the action's own threads, and not those of an instance that serves in the same JVM.
 */
public record ActionRun(int code, String out) {

  private static final ThreadLocal<OutputStream> OF_ACTION = new InheritableThreadLocal<>();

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
    OutputStream byThread =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            requireNonNullElse(OF_ACTION.get(), console).write(bytes, offset, length);
          }
        };
    try {
      OF_ACTION.set(printed);
      System.setOut(new PrintStream(byThread, true, UTF_8));
      assertThatThrownBy(() -> application.run(arguments.toArray(String[]::new)).close());
    } finally {
      System.setOut(console);
      OF_ACTION.remove();
    }
    return atExit.get(0);
  }

  /** Returns the output, and fails for another exit code. */
  public String exitingWith(int expected) {
    assertThat(code).as(out).isEqualTo(expected);
    return out;
  }
}
