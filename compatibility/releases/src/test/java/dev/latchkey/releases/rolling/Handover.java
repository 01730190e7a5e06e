package dev.latchkey.releases.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;

/** One version stops in the middle of a run's first column, and another version completes it. */
record Handover(DataSource database, List<String> arguments) {

  /** More than a batch. */
  private static final int ROWS = 600;

  /** The encrypted attributes of {@link Customer}. */
  private static final int COLUMNS = 8;

  private static final int ROWS_BEFORE_THE_LOCK = 550;

  /** No version begins the last batch earlier. */
  private static final int ROWS_BEFORE_THE_LAST_BATCH = 400;

  private static final String LOCK_IN_LAST_BATCH =
      "select 1 from customer where id = (select id from customer order by id offset %s limit 1) for update"
          .formatted(ROWS_BEFORE_THE_LOCK);

  void fill(Instance instance) throws IOException {
    for (int i = 0; i < ROWS; i++) {
      instance.ask("insert", i + "@example.org");
    }
  }

  /** Stops the first instance, and starts the second. */
  void pass(Instance from, Instance to) throws IOException, SQLException {
    from.ask("perform", "customers", "rotate");
    String key = "%08x".formatted(Long.parseLong(Fleet.key(from, "customers", "ACTIVE")));
    JsonNode begun;
    try (Connection request = database.getConnection();
        Statement statement = request.createStatement()) {
      request.setAutoCommit(false);
      statement.execute(LOCK_IN_LAST_BATCH);
      from.ask("perform", "customers", "reencrypt");
      begun =
          Fleet.SOON.until(
              () -> run(from), it -> it.get("read").asInt() >= ROWS_BEFORE_THE_LAST_BATCH);
      from.close();
    }
    assertThat(keysOfValues()).contains(key).hasSize(2);

    to.start(arguments);
    to.ask("version"); // waits for its startup
    JsonNode end = Fleet.SOON.until(() -> run(to), it -> it.path("complete").asBoolean(false));

    assertThat(end.get("startedAt")).isEqualTo(begun.get("startedAt"));
    assertThat(end.get("read").asInt()).isEqualTo(COLUMNS * ROWS);
    assertThat(end.get("failed").asInt()).isZero();
    int ofUnfinishedBatch = ROWS_BEFORE_THE_LOCK - begun.get("read").asInt();
    assertThat(end.get("reencrypted").asInt())
        .as("includes each batch that %s has finished", from)
        .isBetween(COLUMNS * (ROWS - ofUnfinishedBatch), COLUMNS * ROWS);
    assertThat(keysOfValues()).containsExactly(key);
    for (int i = 0; i < ROWS; i++) {
      assertThat(to.ask("find", i + "@example.org")).hasToString("[true]");
    }
  }

  /**
   * This build pauses a run of the release, which stops, restarts without resuming, and resumes on
   * request.
   */
  void pause(Instance release, Instance current) throws IOException, SQLException {
    release.ask("perform", "customers", "rotate");
    String key = "%08x".formatted(Long.parseLong(Fleet.key(release, "customers", "ACTIVE")));
    try (Connection request = database.getConnection();
        Statement statement = request.createStatement()) {
      request.setAutoCommit(false);
      statement.execute(LOCK_IN_LAST_BATCH);
      release.ask("perform", "customers", "reencrypt");
      Fleet.SOON.until(() -> run(current), it -> it.path("read").asInt(0) > 0);
      current.ask("perform", "customers", "pause");
      awaitPause(release);
      release.start(arguments);
      release.ask("version"); // waits for its startup
    }
    awaitPause(release);
    assertThat(keysOfValues()).contains(key).hasSize(2);
    assertThat(current.ask("attention").toString()).contains("was paused by");

    release.ask("perform", "customers", "reencrypt");
    Fleet.SOON.until(() -> run(current), it -> it.path("complete").asBoolean(false));
    assertThat(keysOfValues()).containsExactly(key);
    assertThat(current.ask("attention").toString()).doesNotContain("paused");
  }

  /** An instance that is still working shows its own progress instead of the pause. */
  private static void awaitPause(Instance instance) {
    Fleet.SOON.until(
        () -> run(instance), it -> it.path("problem").asString("").startsWith("paused by"));
  }

  private static JsonNode run(Instance instance) throws IOException {
    return instance.ask("status", "customers").path("reencryption");
  }

  private List<String> keysOfValues() {
    List<String> texts =
        Stream.of("email", "iban", "balance", "seen_at", "tags")
            .map("decode(substr(%s, 4), 'base64')"::formatted)
            .toList();
    return new JdbcTemplate(database)
        .queryForList(
            "select distinct encode(substr(v, 2, 4), 'hex') from customer, unnest(array[photo, %s]) v"
                .formatted(String.join(", ", texts)),
            String.class);
  }
}
