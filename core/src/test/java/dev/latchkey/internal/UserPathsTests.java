package dev.latchkey.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserPathsTests {

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"key", "my key", "a+b", "100%", "a%20b", "a#b"})
  void findsAFileInEachSpelling(String name) throws IOException {
    Path file = Files.createFile(directory.resolve(name));

    assertThat(
            List.of(
                name,
                "file:" + name,
                file.toString(),
                "file:" + file,
                "file://" + file,
                file.toUri().toString(),
                file.toFile().toURI().toString(),
                "file://localhost" + file.toUri().getRawPath()))
        .allSatisfy(text -> assertThat(UserPaths.in(directory, text)).isEqualTo(file));
  }

  @Test
  void expandsOnlyATildeThatMeansTheHomeDirectory() {
    Path key = Path.of(UserPaths.home(System.getenv()), "key");

    assertThat(List.of("~/key", "~" + File.separator + "key", "file:~/key"))
        .allSatisfy(text -> assertThat(UserPaths.in(directory, text)).isEqualTo(key));
    assertThat(List.of("~key", "./~/key", "PROGRA~1", "-", ""))
        .allSatisfy(text -> assertThat(UserPaths.of(text)).isEqualTo(Path.of(text)));
  }

  @Test
  void keepsAStoreThatIsInADirectoryNamedTilde() throws IOException {
    Path store = Files.createDirectories(directory.resolve("~/store"));

    assertThat(UserPaths.in(directory, "~/store")).isEqualTo(store);
  }

  @Test
  void writesAPathThatSurvivesAPropertiesFile() throws IOException {
    Path path = directory.resolve("users\\new team");
    Properties pasted = new Properties();
    pasted.load(new ByteArrayInputStream(("a=" + UserPaths.asProperty(path)).getBytes(UTF_8)));

    assertThat(Path.of(pasted.getProperty("a"))).isEqualTo(path);
  }
}
