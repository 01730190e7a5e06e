package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.follow.internal.Followed;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The owner fills the index of rows that searches miss, without a request. */
class MissedRowsIntegrationTests {

  @TempDir Path keys;

  private final Schema schema = Profile.tableIn(Database.POSTGRESQL);

  @Test
  void findsTheRowsOfAnOlderVersionWithoutARequest() {
    run(version(), application -> Profile.saveFirst(1000, application));
    schema.execute("update profile set email_index = null where id > 600");

    run(
        version("latchkey.refresh.interval=100ms"),
        application -> {
          await().until(() -> last(application), run -> run != null && run.complete());

          assertThat(last(application).reencrypted()).isEqualTo(400);
          assertThat(Profile.search("1000@x", application)).containsExactly(1000L);
          assertThat(application.keyset("customers").status().reencryption()).isNull();
        });
  }

  @Test
  void startsNoRunForAHealthyIndexOrWhileSearchesAreRefused() {
    run(
        version(),
        application -> {
          Profile.saveFirst(30, application);
          assertThat(after("analyze profile", application)).isNull();

          assertThat(after("update profile set email_index = null", application)).isNull();
          assertThat(refusal(() -> Profile.search("1@x", application)))
              .hasMessageContaining("no index yet");
        });
  }

  @Test
  void startsNoRunWhileTheColumnAcceptsPlaintext() {
    run(
        version("latchkey.fields.plaintext.profile.email=accept"),
        application -> {
          Profile.saveFirst(30, application);

          assertThat(after(unindex(1), application)).isNull();
        });
  }

  @Test
  void waitsBeforeASecondRunAndStartsNoneForFailedRows() {
    run(
        version(),
        application -> {
          Profile.saveFirst(30, application);
          schema.execute("update profile set email = 'lk:damaged' where id = 9", unindex(9));
          Reencryption requested = application.reencrypt("index");
          assertThat(requested.failed()).isOne();
          assertThat(after("analyze profile", application)).isEqualTo(requested);

          Reencryption first = after(unindex(1), application);
          assertThat(first.reencrypted()).isOne();
          assertThat(Profile.search("1@x", application)).containsExactly(1L);

          assertThat(after(unindex(2), application)).isEqualTo(first);
        });
  }

  @Test
  void stopsForATriggerAndObeysAPauseUntilAnOperatorRequestsTheRun() {
    run(version(), application -> Profile.saveFirst(30, application));
    schema.execute(unindex(1));
    Profile.addTriggers(schema);

    run(
        version(),
        application -> {
          assertThat(after("analyze profile", application).problem())
              .contains("audited on profile", "latchkey.reencryption.allowed-triggers=");
          assertThat(Profile.traces(schema)).containsExactly(0, 0);

          runs(application).pause("alice");
          assertThat(after("drop trigger audited on profile", application).problem())
              .contains("paused by alice");

          application.awaitReencryption("index");
          assertThat(Profile.search("1@x", application)).containsExactly(1L);
          assertThat(Profile.traces(schema)).containsExactly(1, 0);
        });
  }

  private ApplicationContextRunner version(String... properties) {
    return Application.version(schema, keys, Profile.class).withPropertyValues(properties);
  }

  private static String unindex(long id) {
    return "update profile set email_index = null where id = " + id;
  }

  /** Counts the changed rows, lets the owner look for work, and returns its last run. */
  private @Nullable Reencryption after(String statement, Application application) {
    schema.execute(statement);
    application.keyset("index").perform(KeyAction.COUNT, null, false, "alice");
    var _ = ((Followed) runs(application)).step();
    await().until(() -> !runs(application).state().isUnderWay());
    return last(application);
  }

  private static DataReencryption runs(Application application) {
    return application.keyset("index").data().runs();
  }

  private static @Nullable Reencryption last(Application application) {
    return application.keyset("index").status().reencryption();
  }
}
