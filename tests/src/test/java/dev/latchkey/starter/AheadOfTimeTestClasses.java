package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.test.LatchkeyTest;
import dev.latchkey.test.LatchkeyTester;
import java.nio.file.Path;
import java.util.List;
import org.springframework.aot.AotDetector;
import org.springframework.aot.generate.FileSystemGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.aot.TestContextAotGenerator;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/**
 * An application's tests of each kind. With a directory as its argument, this program does what
 * {@code spring-boot:process-test-aot} does. Without one, it runs the tests.
 */
public final class AheadOfTimeTestClasses {

  private static final String SECRET = "vault@secret/db#password=test";

  static final List<Class<?>> ALL =
      List.of(Whole.class, Slice.class, AnnotatedSlice.class, WithoutSpringBoot.class);

  private AheadOfTimeTestClasses() {}

  public static void main(String[] arguments) throws Exception {
    if (arguments.length > 0) {
      new TestContextAotGenerator(
              new FileSystemGeneratedFiles(Path.of(arguments[0])), new RuntimeHints(), true)
          .processAheadOfTime(ALL.stream());
    } else {
      for (Class<?> test : ALL) {
        run(test);
      }
    }
    System.exit(0);
  }

  private static void run(Class<?> test) throws Exception {
    ApplicationContext context =
        new TestContextManager(test).getTestContext().getApplicationContext();
    Cards cards = context.getBean(Cards.class);
    byte[] before = cards.aead.encrypt(new byte[] {1}, new byte[0]);
    if (test.isAnnotationPresent(LatchkeyTest.class)) {
      context.getBean(LatchkeyTester.class).rotate("orders");
      assertThat(cards.password).isEqualTo("test");
    }
    assertThat(cards.aead.decrypt(before, new byte[0])).containsExactly(1);
    assertThat(cards.password).doesNotContain("vault@");
    System.out.printf(
        "%s passed, ahead of time: %s%n",
        test.getSimpleName(), AotDetector.useGeneratedArtifacts());
  }

  @LatchkeyTest(secrets = SECRET)
  @SpringBootTest(classes = Shop.class, webEnvironment = WebEnvironment.NONE)
  static class Whole {}

  @JsonTest
  @ContextConfiguration(classes = Cards.class)
  static class Slice {}

  @JsonTest
  @LatchkeyTest(secrets = SECRET)
  @ContextConfiguration(classes = Cards.class)
  static class AnnotatedSlice {}

  @LatchkeyTest(secrets = SECRET)
  @SpringJUnitConfig(Cards.class)
  static class WithoutSpringBoot {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
  @Import(Cards.class)
  static class Shop {}

  static class Cards {

    private final Aead aead;
    private final String password;

    Cards(@RotatingKey("orders") Aead aead, @Value("${vault@secret/db#password}") String password) {
      this.aead = aead;
      this.password = password;
    }
  }
}
