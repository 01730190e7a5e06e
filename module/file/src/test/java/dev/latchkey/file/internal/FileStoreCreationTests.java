package dev.latchkey.file.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A relative directory depends on where the application was started. */
@ExtendWith(OutputCaptureExtension.class)
class FileStoreCreationTests {

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({"project/module, project", "project/a/b, project", "project, project/module"})
  void warnsWhenItCreatesKeysAlthoughAStoreIsNearby(
      String now, String before, CapturedOutput output) throws IOException {
    Path first = open(before);

    Path second = open(now);

    assertThat(output)
        .contains("Created an embedded store with new keys at %s%n".formatted(first))
        .contains(
            "Created an embedded store with new keys at %s, although there is one at %s"
                .formatted(second, first))
        .contains("latchkey.store.file.directory=" + UserPaths.asProperty(first));
  }

  @Test
  void logsNothingWhenTheStoreExists(CapturedOutput output) throws IOException {
    open("project");
    int created = output.length();

    open("project");

    assertThat(output.toString().substring(created)).doesNotContain("Created");
  }

  private Path open(String workingDirectory) throws IOException {
    StoreFixture fixture = StoreFixture.in(root);
    Path directory = Files.createDirectories(fixture.root().resolve(workingDirectory));
    Host host = new Host(fixture.host().variables(), fixture.host().home(), directory);
    fixture.open(Path.of(".latchkey"), null, host).close();
    return directory.resolve(".latchkey");
  }
}
