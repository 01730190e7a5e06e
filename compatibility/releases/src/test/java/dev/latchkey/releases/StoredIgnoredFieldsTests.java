package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.mailboxes.Mailbox;
import dev.latchkey.releases.mailboxes.MailboxApplication;
import dev.latchkey.releases.members.MemberApplication;
import dev.latchkey.releases.stores.Store;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Opens encrypted JSON that has fields which Jackson ignores. */
class StoredIgnoredFieldsTests {

  static List<Recording> recordings() throws IOException {
    return Recording.of("ignored-fields");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void readsReencryptsAndWritesTheRowAsTheReleaseDid(Recording recording, @TempDir Path work)
      throws Exception {
    try (Store store = recording.load(work);
        ConfigurableApplicationContext application =
            MailboxApplication.start(Map.of(), store.arguments())) {
      Cells cells =
          new Cells(
              application.getBean(JdbcTemplate.class),
              application.getBean(MailboxApplication.Keys.class).mailboxes());
      Map<String, String> recorded = cells.open();
      assertThat(recorded).hasSize(3);

      assertThat(read(application)).usingRecursiveComparison().isEqualTo(Mailbox.example());

      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
      endpoint.perform("mailboxes", "rotate", null, true);
      endpoint.perform("mailboxes", "reencrypt", null, null);
      await()
          .until(
              () -> MemberApplication.job(application, "mailboxes"),
              run -> run.path("complete").asBoolean(false) && run.get("reencrypted").asInt() == 2);
      assertThat(cells.open()).isEqualTo(recorded);

      cells.deleteRows();
      MailboxApplication.insertRow(application);
      assertThat(cells.open()).isEqualTo(recorded);
    }
  }

  private static Mailbox read(ApplicationContext application) {
    return application
        .getBean(EntityManagerFactory.class)
        .callInTransaction(entities -> entities.find(Mailbox.class, 1L));
  }
}
