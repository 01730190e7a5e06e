package dev.latchkey.command;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.build.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each module depends on the previous one, and the last five are applications. */
@Tag("slow")
class LargeBuildsTests {

  private static final int MODULES = 25;

  private static final int LIBRARIES = MODULES - 5;

  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readsEachFileOfTheBuildOnce(boolean isMaven) throws IOException {
    TestProject root = new TestProject(home.toRealPath().resolve("build"));
    write(root, isMaven);
    TestProject application = module(root, MODULES - 1);

    for (String line :
        List.of(
            "init --no-server --used-before no --apply", "migrate --apply", "policy", "check")) {
      Map<Path, Long> opened = buildFilesOpenedBy(() -> run(line, application));

      assertThat(opened).as(line).hasSizeGreaterThan(LIBRARIES);
      // the application's own file is also a text that migrate searches for secrets, and edits
      assertThat(opened)
          .as(line)
          .allSatisfy(
              (file, count) ->
                  assertThat(count)
                      .as("%s", file)
                      .isLessThanOrEqualTo(file.startsWith(application.directory()) ? 10 : 1));
    }
  }

  /** The Maven plugin checks all applications of a root in this way. */
  @Test
  void readsEachPomOnceForAllApplicationsThatShareAModel() throws IOException {
    TestProject root = new TestProject(home.toRealPath().resolve("build"));
    write(root, /* isMaven= */ true);
    Invocation shared =
        new Invocation(
            Launcher.of("latchkey"),
            Map.of("LATCHKEY_STORE_TYPE", "memory"),
            Build.in(root.directory()));
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, /* autoFlush= */ true);

    Map<Path, Long> opened =
        buildFilesOpenedBy(
            () -> {
              for (int i = LIBRARIES; i < MODULES; i++) {
                String project = "--project=" + module(root, i).directory();
                shared.run(LatchkeyCommand.class, out, out, "check", project);
              }
            });

    assertThat(text.toString().lines())
        .filteredOn("No problems"::equals)
        .hasSize(MODULES - LIBRARIES);
    assertThat(opened)
        .hasSizeGreaterThan(MODULES)
        .allSatisfy((file, count) -> assertThat(count).isOne());
  }

  private void run(String line, TestProject application) {
    Run run =
        new Terminal(Map.of("HOME", home.toString(), "USERPROFILE", home.toString()))
            .latchkey(
                Stream.concat(
                        Stream.of(line.split(" ", -1)),
                        Stream.of("--profiles=prod", "--project=" + application.directory()))
                    .toArray());
    assertThat(run.code()).as("%s", run).isZero();
  }

  /** The JVM records each read, and one read returns all bytes of a small file. */
  private Map<Path, Long> buildFilesOpenedBy(Runnable commands) throws IOException {
    Path events = home.resolve("reads.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileRead").withThreshold(Duration.ZERO).withoutStackTrace();
      recording.start();
      commands.run();
      recording.stop();
      recording.dump(events);
    }
    return RecordingFile.readAllEvents(events).stream()
        .filter(it -> it.hasField("bytesRead") && it.getLong("bytesRead") > 0)
        .map(it -> String.valueOf(it.getString("path")))
        .filter(it -> it.endsWith("pom.xml") || it.endsWith(".gradle"))
        .collect(groupingBy(it -> Path.of(it).normalize(), counting()));
  }

  private static void write(TestProject root, boolean isMaven) {
    if (isMaven) {
      root.file(
          "pom.xml",
          "<project><artifactId>all</artifactId><modules>%s</modules></project>"
              .formatted(forEachModule("<module>modules/m%s</module>"::formatted)));
    } else {
      root.file(
          "settings.gradle",
          forEachModule("include 'm%s'\n"::formatted)
              + "rootProject.children.each { it.projectDir = file(\"modules/${it.name}\") }");
    }
    for (int i = 0; i < MODULES; i++) {
      int used = Math.min(i, LIBRARIES) - 1;
      TestProject module = module(root, i).resource("application-m%s.yml".formatted(i), "a: b");
      if (isMaven) {
        module.file(
            "pom.xml",
            """
            <project><artifactId>m%s</artifactId>
            <parent><artifactId>all</artifactId><relativePath>../..</relativePath></parent>
            <dependencies><dependency><artifactId>m%s</artifactId></dependency></dependencies></project>"""
                .formatted(i, used));
      } else {
        module.file("build.gradle", i == 0 ? "// first" : "api project(':m%s')".formatted(used));
      }
      if (i >= LIBRARIES) {
        module.resource("application-prod.yml", "db.password: Zk48qLp2\n");
      }
    }
  }

  private static TestProject module(TestProject root, int index) {
    return new TestProject(root.directory().resolve("modules/m" + index));
  }

  private static String forEachModule(IntFunction<String> text) {
    return IntStream.range(0, MODULES).mapToObj(text).collect(joining());
  }
}
