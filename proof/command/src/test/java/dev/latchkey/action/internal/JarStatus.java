package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** What the action {@code status} prints, and its exit code. */
public record JarStatus(int code, String out) {

  /** Runs the action in this JVM. */
  public static JarStatus of(SpringApplicationBuilder application) {
    List<JarStatus> atExit = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Jvm jvm =
        new Jvm(
            "shop.jar", hook -> {}, code -> atExit.add(new JarStatus(code, out.toString(UTF_8))));
    application.addBootstrapRegistryInitializer(
        it -> it.register(Jvm.class, InstanceSupplier.of(jvm)));
    PrintStream before = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    try {
      assertThatThrownBy(() -> application.run("--latchkey.action=status").close())
          .isInstanceOf(RuntimeException.class);
    } finally {
      System.setOut(before);
    }
    return atExit.get(0);
  }
}
