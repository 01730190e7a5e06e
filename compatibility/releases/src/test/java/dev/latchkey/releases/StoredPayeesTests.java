package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.releases.members.MemberApplication;
import dev.latchkey.releases.payees.PayeeApplication;
import dev.latchkey.releases.stores.Store;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Opens a column with a converter's text beside ciphertexts, and the job that refused a key. */
class StoredPayeesTests {

  private final List<String> ibans =
      IntStream.rangeClosed(1, PayeeApplication.PAYEES)
          .mapToObj(id -> "DE0012345678" + id)
          .toList();

  static List<Recording> recordings() throws IOException {
    return Recording.of("payees");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void resumesTheRefusedRunAndKeepsEachValueWhenTheOldKeyIsRight(
      Recording recording, @TempDir Path work) throws Exception {
    try (Store store = recording.load(work)) {
      JdbcTemplate database =
          new JdbcTemplate(
              new DriverManagerDataSource(store.properties().get("spring.datasource.url")));
      assertThat(PayeeApplication.jobHasRefusedTheKey(database)).isTrue();
      assertThat(oldRows(database)).isEqualTo(PayeeApplication.OLD);

      try (ConfigurableApplicationContext application =
          PayeeApplication.start(Recording.RESUME_JOBS_SOON, store.arguments())) {
        assertThat(read(application)).isEqualTo(ibans);

        await()
            .atMost(Duration.ofMinutes(2))
            .until(
                () ->
                    MemberApplication.job(application, "payees").path("complete").asBoolean(false));

        assertThat(oldRows(database)).isZero();
        assertThat(read(application)).isEqualTo(ibans);
      }
    }
  }

  private static Integer oldRows(JdbcTemplate database) {
    return database.queryForObject(
        "select count(*) from payee where iban not like 'lk:%'", Integer.class);
  }

  private static List<String> read(ApplicationContext application) {
    return application
        .getBean(EntityManagerFactory.class)
        .callInTransaction(
            entities ->
                entities
                    .createQuery("select iban from Payee order by id", String.class)
                    .getResultList());
  }
}
