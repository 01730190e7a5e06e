package dev.latchkey.releases;

import static dev.latchkey.releases.accounts.AccountApplication.insert;
import static dev.latchkey.releases.keysets.KeysetApplication.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.releases.accounts.Account;
import dev.latchkey.releases.accounts.AccountApplication;
import dev.latchkey.releases.stores.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.json.JsonMapper;

/** Opens the next columns of each release, its requests for a rotation, and its staged jobs. */
class StoredNextColumnsTests {

  private static final String INDEXES =
      "select login_index, login_next, phone_index, phone_next, %s as email from account";

  static List<Recording> recordings() throws IOException {
    return Recording.of("next-columns");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void takesTheRequestedStepWithoutANewWaitAndWritesTheSameIndexes(
      Recording recording, @TempDir Path work) throws Exception {
    Store store = recording.load(work);
    JdbcTemplate database =
        new JdbcTemplate(
            new DriverManagerDataSource(store.properties().get("spring.datasource.url")));
    Map<String, Object> recorded = database.queryForMap(INDEXES.formatted("email_next"));
    String waitBegan = beginningOfTheWait(database);
    String current = INDEXES.formatted("email_index");

    try (store;
        ConfigurableApplicationContext application =
            AccountApplication.start(Map.of(), store.arguments())) {
      assertRejectsDuplicates(application);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(database.queryForMap(current)).containsAllEntriesOf(recorded));

      assertThat(beginningOfTheWait(database)).isNotEmpty().isEqualTo(waitBegan);
      assertThat(states(application, "resting")).containsExactlyInAnyOrder("ACTIVE", "PENDING");
      assertThat(states(application, "promoted")).containsExactlyInAnyOrder("RETIRED", "ACTIVE");
      assertThat(states(application, "requested")).containsExactlyInAnyOrder("RETIRED", "ACTIVE");
      assertRejectsDuplicates(application);

      database.update("delete from account");
      insert(application, Account.ann());
      assertThat(database.queryForMap(current)).containsAllEntriesOf(recorded);
    }
  }

  private static void assertRejectsDuplicates(ApplicationContext application) {
    for (Account duplicate :
        List.of(
            new Account(2, "ann", "bob@example.com", "555-0102"),
            new Account(2, "bob", "ann@example.com", "555-0102"),
            new Account(2, "bob", "bob@example.com", "555-0101"))) {
      assertThatThrownBy(() -> insert(application, duplicate))
          .hasRootCauseInstanceOf(SQLIntegrityConstraintViolationException.class);
    }
  }

  private static List<String> states(ApplicationContext application, String keyset) {
    return status(application, keyset).get("keys").findValuesAsString("state");
  }

  private static String beginningOfTheWait(JdbcTemplate database) {
    byte[] job =
        database.queryForObject(
            "select document from latchkey_keysets where name = 'shop/requested.reencryption'",
            byte[].class);
    return JsonMapper.shared().readTree(job).at("/scope/stage/since").asString();
  }
}
