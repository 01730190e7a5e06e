package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.contacts.ContactApplication;
import dev.latchkey.releases.members.MemberApplication;
import dev.latchkey.releases.stores.Store;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Opens the jobs that wrote two columns together, and that met a row without its key. */
class StoredContactsIntegrationTests {

  static List<Recording> recordings() throws IOException {
    return Recording.of("contacts");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void resumesTheRunAndAdvisesKeepingTheRowWhoseKeyIsMissing(
      Recording recording, @TempDir Path work) throws Exception {
    try (Store store = recording.load(work)) {
      JdbcTemplate database =
          new JdbcTemplate(
              new DriverManagerDataSource(store.properties().get("spring.datasource.url")));
      assertThat(ContactApplication.jobHasWrittenAhead(database)).isTrue();
      assertThat(keysInUse(database)).isEqualTo(2);

      try (ConfigurableApplicationContext application =
          ContactApplication.start(Recording.RESUME_JOBS_SOON, store.arguments())) {
        awaitRun(application);

        assertThat(keysInUse(database)).isOne();
        assertThat(emailsAndPhones(application.getBean(EntityManagerFactory.class)))
            .isEqualTo(
                IntStream.rangeClosed(1, ContactApplication.CONTACTS)
                    .mapToObj(id -> List.<Object>of(id + "@example.com", "555-" + id))
                    .toList());
        await()
            .untilAsserted(
                () ->
                    assertThat(application.getBean(RotationEndpoint.class).rotation().attention())
                        .filteredOn(text -> text.contains("could not be re-encrypted"))
                        .singleElement()
                        .asString()
                        .contains("contact.note", "ID " + ContactApplication.WITHOUT_KEY)
                        .contains("Keep the rows whose key was missing")
                        .doesNotContain("beyond repair"));
      }
    }
  }

  static List<Recording> withNullFirst() throws IOException {
    return Recording.of("null-first");
  }

  @ParameterizedTest
  @MethodSource("withNullFirst")
  void resumesThePassWhoseFirstColumnIsNull(Recording recording, @TempDir Path work)
      throws Exception {
    try (Store store = recording.load(work)) {
      JdbcTemplate database =
          new JdbcTemplate(
              new DriverManagerDataSource(store.properties().get("spring.datasource.url")));
      assertThat(database.queryForObject("select count(email) from contact", Long.class)).isZero();
      assertThat(ContactApplication.jobHasWrittenAhead(database)).isTrue();
      assertThat(keysInUse(database)).isEqualTo(2);

      try (ConfigurableApplicationContext application =
          ContactApplication.start(Recording.RESUME_JOBS_SOON, store.arguments())) {
        awaitRun(application);

        assertThat(keysInUse(database)).isOne();
        assertThat(emailsAndPhones(application.getBean(EntityManagerFactory.class)))
            .isEqualTo(
                IntStream.rangeClosed(1, ContactApplication.CONTACTS)
                    .mapToObj(id -> Arrays.<Object>asList(null, "555-" + id))
                    .toList());
      }
    }
  }

  private static void awaitRun(ConfigurableApplicationContext application) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> MemberApplication.job(application, "contacts").path("complete").asBoolean(false));
  }

  /** After {@code lk:}, a ciphertext begins with a version byte and the ID of its key. */
  private static Integer keysInUse(JdbcTemplate database) {
    return database.queryForObject(
        "select count(distinct left(value, 9)) from contact, unnest(array[email, phone]) value",
        Integer.class);
  }

  private static List<List<Object>> emailsAndPhones(EntityManagerFactory factory) {
    return factory.callInTransaction(
        entities ->
            entities
                .createQuery("select email, phone from Contact order by id", Object[].class)
                .getResultStream()
                .map(row -> Arrays.asList(row))
                .toList());
  }
}
