package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.keysets.KeysetApplication;
import dev.latchkey.releases.stores.Store;
import dev.latchkey.releases.tenants.TenantApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Opens the names of counted data, and the jobs with tenants, of each release. */
class StoredTenantsTests {

  private static final int ALL = TenantApplication.LETTERS * TenantApplication.TENANTS.size();

  @TempDir Path work;

  static List<Recording> jobs() throws IOException {
    return Recording.of("tenants|unfinished-tables|table-keys");
  }

  static List<Recording> recordings() throws IOException {
    return Recording.of("tenants");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void knowsTheDataThatTheReleaseRegisteredAndDidNotForget(Recording recording) throws Exception {
    try (Store store = recording.load(work);
        ConfigurableApplicationContext application =
            TenantApplication.create("tenants").run(store.arguments())) {
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);

      await()
          .untilAsserted(
              () ->
                  assertThat(String.join("\n", endpoint.rotation().attention()))
                      .contains("cannot count rows of archive.label")
                      .doesNotContain("draft.label", "letter.body"));
    }
  }

  @ParameterizedTest
  @MethodSource("jobs")
  void resumesAJobInTheTenantWhereItStopped(Recording recording) throws Exception {
    Set<Long> visited = ConcurrentHashMap.newKeySet();
    SpringApplication definition = TenantApplication.create("tenants");
    definition.setDefaultProperties(Map.of("latchkey.refresh.interval", "500ms"));
    definition.addInitializers(
        context ->
            context.getBeanFactory().registerSingleton("observer", (LongConsumer) visited::add));
    Store store = recording.load(work);
    long done = rowsBeforeThePosition(store);
    try (store;
        ConfigurableApplicationContext application = definition.run(store.arguments())) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> job(application).path("complete").asBoolean(false));

      assertThat(visited)
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(
              LongStream.rangeClosed(done + 1, ALL).boxed().toList());

      Aead letters = application.getBean(TenantApplication.Keys.class).letters();
      List<byte[]> bodies =
          application
              .getBean(JdbcTemplate.class)
              .queryForList(
                  "select body from (table acme.letter union all table globex.letter) order by id",
                  byte[].class);
      for (int id = 1; id <= ALL; id++) {
        assertThat(letters.decrypt(bodies.get(id - 1), new byte[0])).containsExactly(id);
      }
    }
  }

  /** A release that reads ahead has stopped a batch earlier. */
  private static long rowsBeforeThePosition(Store store) {
    byte[] job =
        new JdbcTemplate(
                new DriverManagerDataSource(store.properties().get("spring.datasource.url")))
            .queryForObject(
                "select document from latchkey_keysets where name = 'shop/letters.reencryption'",
                byte[].class);
    return JsonMapper.shared().readTree(job).at("/progress/read").longValue();
  }

  private static JsonNode job(ApplicationContext application) {
    return KeysetApplication.status(application, "letters").path("reencryption");
  }
}
