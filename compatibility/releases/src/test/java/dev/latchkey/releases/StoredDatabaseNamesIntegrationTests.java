package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.members.DatabaseNameRecording;
import dev.latchkey.releases.stores.Store;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Opens the names of databases that each release stored in Vault. */
class StoredDatabaseNamesIntegrationTests {

  static List<Recording> recordings() throws IOException {
    return Recording.of("database-names");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void namesTheDatabaseOfTheReleaseWhenItRunsOnAnother(Recording recording, @TempDir Path work)
      throws Exception {
    String recorded = "database postgres of server " + recording.lines("server.txt").get(0);
    String another = PostgresServer.shared().url() + "?user=postgres";
    try (Store store = recording.load(work);
        ConfigurableApplicationContext application =
            DatabaseNameRecording.countOn(another, store.arguments())) {
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(endpoint.rotation().attention())
                      .anyMatch(it -> it.contains(recorded)));
    }
  }
}
