package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** What a count finds in the rows outranks what the stored run says about them. */
class RestoredRowsIntegrationTests {

  private static final String AUTOMATIC = "latchkey.keysets.customers.reencrypt=after-rotation";
  private static final String OFTEN = "latchkey.refresh.interval=100ms";

  @TempDir Path keys;

  private final MutableClock clock = new MutableClock(Instant.now());
  private final KeysetStore store = new MemoryKeysetStore(clock);
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute(Login.TABLE, "create unique index on login (email_index)");

  /** The oracle is the constraint itself. */
  @Test
  void isCriticalAsLongAsARestoredDumpAcceptsDuplicates() {
    run(
        on(schema),
        running -> {
          Login.saveFirst(3, running);
          schema.execute("create table dump as table login");
          running.rotate("index");
          assertAwaitsItsRun(running);
          reencryptIndex(running);
          assertThat(isCritical(running)).isEqualTo(acceptsDuplicate(running)).isFalse();

          schema.execute("truncate login", "insert into login table dump");

          assertThat(isCritical(running)).isEqualTo(acceptsDuplicate(running)).isTrue();
        });
    run(
        on(schema),
        restarted -> {
          await().until(() -> isCritical(restarted));
          reencryptIndex(restarted);
          assertThat(isCritical(restarted)).isEqualTo(acceptsDuplicate(restarted)).isFalse();
        });
  }

  @Test
  void reportsALostRotationAfterAMergeButNotDuringALaterRotation() {
    KeysetRepository repository = new KeysetRepository(store, kms);
    KeysetId index = new KeysetId("shop", "index");
    run(
        on(schema),
        application -> {
          Login.saveFirst(3, application);
          KeysetSnapshot backup = repository.load(index, null).orElseThrow().snapshot();
          application.rotate("index");
          KeysetSnapshot held = repository.load(index, null).orElseThrow().snapshot();
          clock.advance(Duration.ofMinutes(1));
          repository.save(
              index,
              KeysetEditor.restore(held, backup, held.generation(), Map.of()).draft(false),
              held.generation());

          assertThat(isCritical(application)).isEqualTo(acceptsDuplicate(application)).isTrue();
          reencryptIndex(application);
          assertThat(isCritical(application)).isEqualTo(acceptsDuplicate(application)).isFalse();
          application.rotate("index");
          assertAwaitsItsRun(application);
        });
  }

  @Test
  void reportsNoLostRotationWhenTheInstanceOnlyLags() {
    run(
        on(schema, "latchkey.refresh.interval=4h"),
        lagging -> {
          Login.saveFirst(3, lagging);
          assertThat(isCritical(lagging)).isFalse();
          run(
              on(schema),
              other -> {
                other.rotate("index");
                reencryptIndex(other);
              });

          lagging.keyset("index").perform(KeyAction.COUNT, null, false, "alice");

          assertThat(lagging.keyset("index").problems())
              .noneMatch(it -> it.severity() == Severity.CRITICAL);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void movesItsOwnRowsWhenASnapshotHasTakenTheRun(boolean isMasked) {
    run(on(schema), production -> Login.saveFirst(3, production));
    Schema snapshot =
        Database.POSTGRESQL
            .create()
            .execute(
                Login.TABLE,
                "insert into login table %s.login"
                    .formatted(schema.text("select current_schema()")));
    String before = schema.text("select email from login where id = 3");

    run(
        on(snapshot),
        staging -> {
          long old = staging.rotate("customers");
          if (isMasked) {
            snapshot.execute("update login set email = 'masked'");
          }
          KeysetStatus.Reencryption taken = staging.reencrypt("customers");
          assertThat(isMasked ? taken.failed() : taken.reencrypted()).isEqualTo(3);
          run(on(schema), onRequest -> assertStartsNoRun(onRequest.keyset("customers")));

          run(
              on(schema, AUTOMATIC, OFTEN),
              production -> {
                await()
                    .until(
                        () -> !schema.text("select email from login where id = 3").equals(before));
                staging.keyset("customers").perform(KeyAction.DISABLE, old, true, "alice");
                production.keyset("customers").refresh();
                assertThat(production.find(Login.class, 1L).email).isEqualTo("1@x");
              });
        });
  }

  @Test
  void startsNoRunForFailedRowsButForFurtherRows() {
    run(
        on(schema, AUTOMATIC, OFTEN),
        application -> {
          Login.saveFirst(3, application);
          schema.execute(
              "update login set email = overlay(email placing 'AAAAAAAA' from 24) where id = 2",
              "create table dump as table login");
          KeysetOwner customers = application.keyset("customers");
          application.rotate("customers");
          await().until(() -> customers.status().reencryption(), it -> it != null && it.complete());
          assertStartsNoRun(customers);

          schema.execute("truncate login", "insert into login table dump");
          customers.perform(KeyAction.COUNT, null, false, "alice");

          assertThat(
                  await()
                      .until(
                          () -> customers.status().reencryption(),
                          it -> it.complete() && it.by().contains("remaining rows")))
              .extracting("reencrypted", "failed")
              .containsExactly(2L, 1L);
          assertStartsNoRun(customers);
        });
  }

  private void assertStartsNoRun(KeysetOwner keyset) {
    clock.advance(Duration.ofDays(2));
    keyset.data().attendedRun().orElseThrow().look();
    KeysetStatus.Reencryption last = keyset.status().reencryption();
    keyset.perform(KeyAction.COUNT, null, false, "alice");
    await().until(() -> keyset.data().olderRows() > 0);

    ((Followed) keyset.data().attendedRun().orElseThrow()).step();

    assertThat(keyset.status().reencryption()).isEqualTo(last);
  }

  private void reencryptIndex(Application application) {
    clock.advance(Duration.ofDays(1)); // all instances have followed
    assertThat(application.reencrypt("index").complete()).isTrue();
  }

  private void assertAwaitsItsRun(Application application) {
    assertThat(isCritical(application)).isEqualTo(acceptsDuplicate(application)).isTrue();
    assertThat(application.keyset("index").problems())
        .map(it -> it.kind().name())
        .contains("index-unguarded")
        .doesNotContain("index-rotation-lost");
  }

  private static boolean isCritical(Application application) {
    assertThat(application.keyset("index").inspect()).isEmpty();
    return application.keyset("index").problems().stream()
        .anyMatch(it -> it.severity() == Severity.CRITICAL);
  }

  private boolean acceptsDuplicate(Application application) {
    byte[] index = application.context().getBean(BlindIndexes.class).of("index").toStore("1@x");
    Throwable failure =
        catchThrowable(
            () ->
                schema.jdbc().sql("insert into login values (99, null, ?)").param(index).update());
    if (failure != null) {
      assertThat(failure).hasStackTraceContaining("duplicate key");
    }
    schema.execute("delete from login where id = 99");
    return failure == null;
  }

  private ApplicationContextRunner on(Schema database, String... properties) {
    return Application.version(database, keys, Login.class)
        .withPropertyValues(
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean",
            "latchkey.keysets.customers.rotation.destroy-after=30d",
            "latchkey.keysets.index.rotation.destroy-after=30d")
        .withPropertyValues(properties)
        .withBean(KeysetStore.class, () -> store)
        .withBean(KeyEncryptionKeys.class, () -> kms);
  }
}
