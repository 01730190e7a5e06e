package dev.latchkey.command;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts work in allocated bytes, which do not depend on how busy the machine is. */
@Tag("slow")
class ManyModulesTests {

  private static final String VAULT = "latchkey.vault.uri=https://vault.example.org";

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource({
    "check, latchkey.store.type=memory",
    "migrate, latchkey.store.type=file",
    "policy, " + VAULT // compares the keysets of all profiles, as check does with Vault
  })
  void doesTenTimesTheWorkForTenTimesTheModules(String subcommand, String store) {
    TestProject few = applicationWith(15, store);
    TestProject many = applicationWith(150, store);
    work(few, subcommand); // loads the classes

    assertThat(work(many, subcommand)).isLessThan(12 * work(few, subcommand));
  }

  private static long work(TestProject application, String subcommand) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    Run run = application.run(subcommand);
    assertThat(run.code()).as(run.out() + run.err()).isZero();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  /** Each library has a profile of its own, and the same main file as the others. */
  private TestProject applicationWith(int libraries, String store) {
    Path root = home.resolve("with-" + libraries);
    for (int i = 0; i < libraries; i++) {
      new TestProject(root.resolve("lib" + i))
          .file("pom.xml", pom("lib" + i, ""))
          .resource("application.yml", "server.port: 8081")
          .resource("application-p%s.properties".formatted(i), "size=" + i);
    }
    String modules = "<module>app</module>" + repeat("<module>lib%s</module>", libraries);
    String dependencies =
        repeat(
            "<dependency><groupId>g</groupId><artifactId>lib%s</artifactId></dependency>",
            libraries);
    new TestProject(root).file("pom.xml", pom("root", "<modules>" + modules + "</modules>"));
    return new TestProject(root.resolve("app"))
        .file("pom.xml", pom("app", "<dependencies>" + dependencies + "</dependencies>"))
        .resource(
            "application.properties",
            """
            spring.application.name=shop
            spring.datasource.password=Xk29dm3kLq0z
            latchkey.keysets.orders.template=AES256_GCM
            """
                + store);
  }

  private static String repeat(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(joining());
  }

  private static String pom(String artifact, String content) {
    return "<project><groupId>g</groupId><artifactId>%s</artifactId>%s</project>"
        .formatted(artifact, content);
  }
}
