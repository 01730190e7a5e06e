package dev.latchkey.test.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.latchkey.test.internal.process.Installation;
import dev.latchkey.test.internal.process.Programs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

class NotRunExtensionTests {

  private static final String NEED = "a server: install it\tNotRunExtensionTests";

  @TempDir Path directory;

  @Test
  void recordsEveryTestOfAServerThatIsSharedInAStaticField() throws IOException {
    run(SharedServer.class, directory.toString())
        .assertStatistics(tests -> tests.aborted(2).succeeded(1).failed(1));

    assertThat(recorded()).containsExactly(NEED, NEED);
  }

  @Test
  void recordsEveryTestOfAClassWhoseInitializerUsesASharedServer() throws IOException {
    run(StaticClient.class, directory.toString()).assertStatistics(tests -> tests.aborted(2));

    assertThat(recorded()).containsExactly(NEED, NEED);
  }

  @Test
  void doesNotFailTheCleanupOfATestThatWasNotRun() throws IOException {
    run(OwnServer.class, directory.toString()).assertStatistics(tests -> tests.aborted(1));

    assertThat(recorded()).containsExactly(NEED);
  }

  @Test
  void failsWhenServersAreRequired() {
    run(OwnServer.class, "").assertStatistics(tests -> tests.failed(1).aborted(0));
  }

  @Test
  void blamesTheMachineOnlyWhenATestUsesWhatItLacks() throws IOException {
    try (FileSystem withoutModes =
        FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
      Throwable modes =
          catchThrowable(() -> Files.getPosixFilePermissions(withoutModes.getPath("/")));
      Throwable script = catchThrowable(() -> new ProcessBuilder("./absent.sh").start());

      Needs ofTests = new Needs(getClass().getName()::equals, new HashMap<>());
      assertThat(ofTests.unmetIn(modes).orElseThrow()).startsWith("POSIX permissions");
      assertThat(ofTests.unmetIn(script).orElseThrow()).startsWith("shell scripts");
      assertThat(new Needs(name -> false, new HashMap<>()).unmetIn(modes)).isEmpty();
    }
  }

  private static Events run(Class<?> tests, String directory) {
    return EngineTestKit.engine("junit-jupiter")
        .configurationParameter(NotRunExtension.DIRECTORY, directory)
        .selectors(selectClass(tests))
        .execute()
        .testEvents();
  }

  private List<String> recorded() throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines;
  }

  private static Path install() {
    return new Installation("absent", List.of("absent"), "a server: install it")
        .once(home -> Programs.run(new ProcessBuilder("absent-installer")));
  }

  @ExtendWith(NotRunExtension.class)
  static class SharedServer {

    private static final class Shared {
      static final Path SERVER = install();
    }

    @Test
    void usesIt() {
      assertThat(Shared.SERVER).exists();
    }

    @Test
    void usesItAgain() {
      assertThat(Shared.SERVER).exists();
    }

    @Test
    void passes() {
      assertThat(Path.of("")).exists();
    }

    @Test
    void fails() {
      assertThat(Path.of("")).doesNotExist();
    }
  }

  @ExtendWith(NotRunExtension.class)
  static class StaticClient {

    private static final Path CLIENT = Holder.SERVER.resolve("client");

    private static final class Holder {
      static final Path SERVER = install();
    }

    @Test
    void usesIt() {
      assertThat(CLIENT).exists();
    }

    @Test
    void usesItAgain() {
      assertThat(CLIENT).exists();
    }
  }

  @ExtendWith(NotRunExtension.class)
  static class OwnServer {

    private final List<Path> servers = new ArrayList<>();

    @BeforeEach
    void start() {
      servers.add(install());
    }

    @Test
    void usesIt() {
      assertThat(servers).hasSize(1);
    }

    @AfterEach
    void stop() throws IOException {
      Files.delete(servers.get(0));
    }
  }
}
