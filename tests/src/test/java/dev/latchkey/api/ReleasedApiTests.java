package dev.latchkey.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares this build with the baseline of each release. With {@code -Dapi.record=NAME}, it first
 * records this build as a release.
 */
class ReleasedApiTests {

  private static final Path BASELINES = Path.of("../compatibility/api");

  @Test
  void offersWhatEachReleaseOffered() throws Exception {
    String release = System.getProperty("api.record");
    if (release != null) {
      Files.write(BASELINES.resolve(release + ".txt"), read(false).lines());
    }
    Api current = read(true);
    List<Path> baselines;
    try (Stream<Path> files = Files.list(BASELINES)) {
      baselines = files.toList();
    }

    assertThat(baselines).isNotEmpty();
    for (Path baseline : baselines) {
      assertThat(String.join("\n", current.breaksOf(Api.parse(Files.readAllLines(baseline)))))
          .as("Breaking changes since %s. Keep what was released, and deprecate it", baseline)
          .isEmpty();
    }
  }

  private static Api read(boolean withForeignMembers) throws Exception {
    Api api = new Api();
    Signatures.addTo(api, Signatures.classPathOfProduct(), withForeignMembers);
    Names.addTo(api);
    return api;
  }
}
