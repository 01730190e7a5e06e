package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.releases.members.MemberApplication;
import dev.latchkey.releases.positions.IdType;
import dev.latchkey.releases.positions.PositionApplication;
import dev.latchkey.releases.stores.Store;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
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

/** Opens the runs that stopped at an ID of bytes, or at a time. */
class StoredPositionsTests {

  static List<Recording> recordings() throws IOException {
    return Recording.of("positions");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void resumesEachRunAtItsPosition(Recording recording, @TempDir Path work) throws Exception {
    try (Store store = recording.load(work)) {
      assertThat(IdType.values())
          .allSatisfy(ids -> assertThat(typeOfPosition(store, ids)).isEqualTo(ids.name()));

      SpringApplication definition = PositionApplication.create();
      definition.setDefaultProperties(Recording.RESUME_JOBS_SOON);
      try (ConfigurableApplicationContext application = definition.run(store.arguments())) {
        for (IdType ids : IdType.values()) {
          JsonNode run =
              await()
                  .until(
                      () -> MemberApplication.job(application, ids.keyset()),
                      it -> it.path("complete").asBoolean(false));

          // A run that starts again reads the first rows twice, or finds them done.
          assertThat(List.of(run.get("read").asInt(), run.get("reencrypted").asInt()))
              .as("%s", run)
              .containsOnly(PositionApplication.ROWS);
          assertRows(application, ids, run.get("key").asLong());
        }
      }
    }
  }

  private static String typeOfPosition(Store store, IdType ids) {
    byte[] run =
        new JdbcTemplate(
                new DriverManagerDataSource(store.properties().get("spring.datasource.url")))
            .queryForObject(
                "select document from latchkey_keysets where name = ?",
                byte[].class,
                "shop/%s.reencryption".formatted(ids.keyset()));
    return JsonMapper.shared().readTree(run).requiredAt("/progress/position/type").asString();
  }

  private static void assertRows(ApplicationContext application, IdType ids, long key)
      throws GeneralSecurityException {
    Aead aead = PositionApplication.aead(application, ids);
    List<byte[]> bodies =
        application
            .getBean(JdbcTemplate.class)
            .queryForList("select body from %s order by id".formatted(ids.table()), byte[].class);
    for (int row = 1; row <= PositionApplication.ROWS; row++) {
      byte[] body = bodies.get(row - 1);
      assertThat(Integer.toUnsignedLong(ByteBuffer.wrap(body).getInt(1))).isEqualTo(key);
      assertThat(aead.decrypt(body, new byte[0])).containsExactly(row);
    }
  }
}
