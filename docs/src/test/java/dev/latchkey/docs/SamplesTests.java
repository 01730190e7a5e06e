package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SamplesTests {

  /** People copy samples, and some of them allow every client to rotate keys. */
  @Test
  void webApplicationsListenOnLoopbackOnly() throws IOException {
    List<Path> web =
        list(Page.ROOT.resolve("samples")).stream()
            .filter(sample -> Files.isDirectory(sample.resolve("src/main")))
            .filter(sample -> Page.of(sample + "/pom.xml").text().matches("(?s).*-(web|oauth2).*"))
            .toList();

    assertThat(web)
        .hasSizeGreaterThanOrEqualTo(4)
        .allSatisfy(
            sample ->
                assertThat(list(sample.resolve("src/main/resources")))
                    .map(file -> Page.of(file.toString()).text())
                    .filteredOn(text -> text.contains("spring.application.name="))
                    .isNotEmpty()
                    .allMatch(text -> text.contains("server.address=localhost\n")));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
