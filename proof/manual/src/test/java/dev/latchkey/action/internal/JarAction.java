package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** What an action prints, and its exit code. */
public record JarAction(int code, String out) {

  /** Runs the application in this JVM, which saves seconds each time. */
  public static JarAction of(SpringApplicationBuilder application, String... arguments) {
    List<Integer> codes = new ArrayList<>();
    Jvm jvm = new Jvm("shop.jar", hook -> {}, codes::add);
    application.addBootstrapRegistryInitializer(it -> it.register(Jvm.class, context -> jvm));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    try {
      assertThatRuntimeException().isThrownBy(() -> application.run(arguments).close());
    } finally {
      System.setOut(before);
    }
    return new JarAction(codes.get(0), out.toString(UTF_8));
  }
}
