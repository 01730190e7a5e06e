package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.test.MutableClock;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.FileSystemUtils;

/** The two steps of a unique index with a next column: what they wait for, and their limits. */
class IndexStepsIntegrationTests {

  private static final KeysetId INDEX = new KeysetId("shop", "index");
  private static final String TWIN =
      "create unique index twin on account (email_next) where email_next is not null";

  @TempDir Path directory;

  private final MutableClock clock = new MutableClock(Instant.now());
  private final KeysetStore store = new MemoryKeysetStore(clock);
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute(
              "create table account (id bigint primary key, email text, email_index bytea, email_next bytea)",
              "create unique index on account (email_index) where email_index is not null",
              TWIN,
              "create table guest (id bigint primary key, email text, email_index bytea)");

  @Entity(name = "account")
  static class Account {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email;
  }

  @Entity(name = "account")
  static class OneColumnAccount {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Entity(name = "guest")
  static class Guest {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Entity(name = "guest")
  static class PlainGuest {
    @Id Long id;
  }

  @Test
  void replacesTheKeyAfterOneRequestSoThatItCanBeDestroyed() {
    run(
        alone(Account.class),
        application -> {
          save(application, 1, 2);
          for (KeyAction action :
              List.of(KeyAction.COMPROMISE, KeyAction.ROTATE, KeyAction.COMPROMISE)) {
            long old = active(application);
            assertThat(send(action, application)).as("the risk").isEmpty();
            awaitReplacement(old, application);

            assertThat(keys(application).spare()).isEmpty();
            application.destroy("index", old);
            assertUniqueAndFound(application);
          }
        });
  }

  @Test
  void takesAStepEveryHalfPeriodButNotOnAnInstanceWithoutTheEntity() {
    run(
        shared(store, PlainGuest.class),
        other -> {
          run(
              shared(store, Account.class),
              application -> {
                save(application, 1, 2);
                awaitRows(application);
                long old = active(application);
                clock.advance(Duration.ofDays(90));
                awaitReplacement(old, application);

                assertThat(next(application).action()).isEqualTo(NextStep.Action.ADD_SPARE);
                assertThat(next(application).at())
                    .isEqualTo(keys(application).active().since().plus(Duration.ofDays(45)));
              });
          clock.advance(Duration.ofDays(45));
          other.keyset("index").refresh();
          assertThat(keys(other).spare()).isEmpty();
          assertThat(refusal(() -> send(KeyAction.ROTATE, other)).action())
              .contains("an instance with that data");

          run(
              shared(store, Account.class),
              application -> {
                await().until(() -> keys(application).spare().isPresent());
                awaitRows(application);
                assertUniqueAndFound(application);
              });
        });
  }

  @Test
  void correctsARowBeforeTheNextStepWhenItsTransactionOutlastedAStepAndItsRun() {
    run(
        shared(store, Account.class),
        application -> {
          save(application, 2);
          awaitRows(application);
          long old = active(application);
          application
              .factory()
              .inTransaction(
                  session -> {
                    session.persist(account(1, "1@x"));
                    session.flush();
                    clock.advance(Duration.ofDays(90));
                    awaitReplacement(old, application);
                  });
          assertUniqueAndFound(application);

          // keeps the run after the second step from correcting the row
          schema.execute(
              "alter table account add check (id <> 1 or email_index = email_next) not valid");
          clock.advance(Duration.ofDays(45));
          await().until(() -> keys(application).spare().isPresent());
          assertUniqueAndFound(application);
        });
  }

  @Test
  void holdsARequestBackUntilEachObstacleIsRemovedAlsoAfterARestart() {
    run(
        alone(Account.class),
        application -> {
          save(application, 1, 2, 3);
          awaitRows(application);
          schema.execute("drop index twin");
          assertThat(send(KeyAction.ROTATE, application)).contains("held back", "email_next");
          awaitProblem("rotation-blocked", "email_next", application);
        });
    schema.execute(
        "update account set email_next = overlay(email_next placing '\\x00000007' from 2) where id = 2",
        TWIN);

    run(
        alone(Account.class),
        application -> {
          long old = active(application);
          awaitProblem("rotation-blocked", "(ID 2) are indexed with a key that", application);
          assertThat(next(application).blockedBy()).contains("(ID 2)");
          assertUniqueAndFound(application);

          schema.execute(
              "update account set email = overlay(email placing 'AAAAAAAA' from 24) where id = 3");
          send(KeyAction.REENCRYPT, application);
          awaitProblem("rotation-blocked", "failed in the last run", application);
          assertThat(active(application)).isEqualTo(old);

          schema.execute("delete from account where id = 3");
          awaitReplacement(old, application);
          assertThat(problems("rotation-blocked", application)).isEmpty();
        });
  }

  @Test
  void holdsTheStepBackWhileRowsAreHiddenOrBecomeWrongAgain() {
    String name = schema.text("select current_schema()");
    String role = "steps_" + Long.toHexString(System.nanoTime());
    schema.execute(
        "create role " + role,
        "grant usage on schema %s to %s".formatted(name, role),
        "grant all on account to " + role,
        "create policy odd on account using (id % 2 = 1)",
        "create function spoil() returns trigger language plpgsql as $$ begin update account set email_next = null where id <> new.id; return new; end $$");

    run(
        alone(Account.class)
            .withPropertyValues(
                "spring.datasource.hikari.connection-init-sql=set role " + role,
                "latchkey.reencryption.allowed-triggers=spoil")
            .withBean(
                Tenants.class,
                () -> Tenants.of(() -> List.of("north"), (tenant, work) -> work.run())),
        application -> {
          save(application, 1, 2);
          awaitRows(application);
          long old = active(application);
          schema.execute(
              "create schema authorization " + role,
              "create table %s.account as select * from account".formatted(role),
              "grant select on %1$s.account to %1$s".formatted(role));
          send(KeyAction.ROTATE, application);
          awaitProblem("rotation-blocked", "belongs to no declared tenant", application);

          schema.execute(
              "alter table account enable row level security",
              "drop schema %s cascade".formatted(role));
          awaitProblem("rotation-blocked", "not all rows can be checked", application);

          schema.execute(
              "create trigger spoil after update on account for each row when (new.email_next is not null) execute function spoil()",
              "update account set email_next = null where id = 2",
              "alter table account disable row level security");
          awaitProblem("rotation-blocked", "have each found wrong indexes", application);
          assertThat(active(application)).isEqualTo(old);

          schema.execute("drop trigger spoil on account");
          send(KeyAction.REENCRYPT, application);
          awaitReplacement(old, application);
        });
  }

  @Test
  void rotatesASharedKeysetUnlessAUniqueIndexLacksItsNextColumn() {
    run(
        alone(Account.class, Guest.class),
        application -> {
          save(application, 1);
          long old = active(application);
          send(KeyAction.ROTATE, application);
          awaitReplacement(old, application);

          schema.execute("create unique index on guest (email_index)");
          assertThat(refusal(() -> send(KeyAction.ROTATE, application)))
              .hasMessageContaining("guest.email_index");
          awaitProblem("rotation-blocked", "nextColumn", application);
          send(KeyAction.COMPROMISE, application);
          application.keyset("index").refresh();
          assertThat(keys(application).spare()).isEmpty();
        });
  }

  @Test
  void addsTheColumnAfterACompromiseAndRemovesItBetweenTheSteps() {
    run(
        shared(store, OneColumnAccount.class),
        earlier -> {
          OneColumnAccount account = new OneColumnAccount();
          account.id = 1L;
          account.email = "1@x";
          earlier.save(account);
          earlier.keyset("index").refresh();
          send(KeyAction.COMPROMISE, earlier);
          awaitProblem("compromised-key-active", "nextColumn", earlier);
          assertThat(next(earlier).blockedBy()).contains("nextColumn").doesNotContain("force");
          clock.advance(Duration.ofDays(1));

          run(
              shared(store, Account.class),
              application -> {
                awaitRows(application);
                Instant first = awaitEndOfWait(clock.instant(), application);
                clock.advance(Duration.ofMinutes(6));
                assertThat(awaitEndOfWait(first, application))
                    .as("while an instance writes one column")
                    .isEqualTo(first.plus(Duration.ofMinutes(6)));
                awaitProblem("rotation-blocked", "without nextColumn", application);
              });
        });

    run(
        shared(store, Account.class),
        application -> {
          long old = active(application);
          assertThat(keys(application).active().compromised()).isTrue();
          clock.advance(Duration.ofMinutes(11));
          awaitReplacement(old, application);
          assertThat(problems("writes-paused", application)).isEmpty();
          assertUniqueAndFound(application);
        });

    schema.execute("alter table account drop column email_next");
    run(
        shared(store, OneColumnAccount.class),
        application -> {
          application.keyset("index").refresh();
          assertThat(keys(application).spare()).isEmpty();
          awaitProblem("data-unknown", "rows of account.email_next", application);
          application.keyset("index").forget("rows of account.email_next", "alice");
          await().until(() -> keys(application).spare().isPresent());
          assertThat(search(application)).containsExactly(1L);
        });
  }

  @Test
  void refusesAnInstanceThatLagsByTwoStepsButNotByOne() {
    Link link = new Link();
    run(
        shared(store, Account.class),
        application ->
            run(
                shared(link, Account.class),
                lagging -> {
                  save(application, 1, 2);
                  awaitRows(application);
                  link.isCut = true;
                  long old = active(application);
                  clock.advance(Duration.ofDays(90));
                  awaitReplacement(old, application);
                  lagging.context().getBean(KnownRows.class).inspect();
                  assertUniqueAndFound(lagging);

                  clock.advance(Duration.ofDays(45));
                  await().until(() -> keys(application).spare().isPresent());
                  awaitProblem("index-key-unknown", "refuses to write or search", lagging);
                  assertThat(refusal(() -> save(lagging, 3))).hasMessageContaining("lacks a key");
                  assertThat(refusal(() -> search(lagging))).hasMessageContaining("lacks a key");

                  link.isCut = false;
                  lagging.keyset("index").refresh();
                  assertUniqueAndFound(lagging);
                }));
  }

  @Test
  void warnsOfForceAndNoticesADatabaseThatLagsByTwoStepsAtStartup() {
    run(
        alone(Account.class),
        application -> {
          save(application, 1, 2);
          schema.execute("create table backup as select * from account");
          KeysetOwner index = application.keyset("index");
          assertThat(index.perform(KeyAction.ROTATE, null, true, "alice"))
              .get()
              .asString()
              .contains("paused");
          assertThat(index.perform(KeyAction.COMPROMISE, null, true, "alice"))
              .get()
              .asString()
              .contains("paused");
          awaitRows(application);
        });
    schema.execute(
        "delete from account",
        "insert into account select * from backup",
        "update account set email_next = null where id = 2",
        "alter table account add constraint unchanged check (false) not valid");

    run(
        alone(Account.class).withPropertyValues("latchkey.fields.count-interval=0"),
        application -> {
          awaitProblem("index-unguarded", "Pause writes", application);
          awaitProblem("index-unguarded", "(ID 1, ID 2)", application);

          schema.execute("alter table account drop constraint unchanged");
          awaitRows(application);
          await().until(() -> problems("index-unguarded", application).isEmpty());
          assertUniqueAndFound(application);
        });
  }

  @Test
  void namesThePauseBeforeARestoreAndRefusesAStoreThatLostTheKeys() {
    Link link = new Link();
    run(
        shared(link, Account.class),
        application -> {
          save(application, 1, 2);
          StoredDocument backup = store.load(INDEX).orElseThrow();
          application.rotate("index");
          awaitRows(application);
          application.rotate("index");
          awaitRows(application);
          // the next instance would resume an open run, and so race with the refused search
          clock.advance(Duration.ofHours(1));
          await().until(() -> application.keyset("index").status().reencryption().complete());
          link.restored.put(INDEX, backup);

          awaitProblem("keyset-frozen", "pause writes", application);
        });

    run(
        shared(link, Account.class),
        application -> {
          awaitProblem("index-key-unknown", "reencrypt", application);
          assertThat(refusal(() -> search(application))).hasMessageContaining("lacks a key");

          send(KeyAction.REENCRYPT, application);
          awaitRows(application);
          await().until(() -> problems("index-key-unknown", application).isEmpty());
          assertUniqueAndFound(application);
        });
  }

  @Test
  void startsNoRunBeforeTheFirstProbeHasAnswered() {
    Link newer = new Link();
    Link restored = new Link();
    StalledProbe probe = new StalledProbe();
    run(
        shared(newer, Account.class),
        application -> {
          save(application, 1, 2);
          restored.restored.put(INDEX, store.load(INDEX).orElseThrow());
          application.rotate("index");
          awaitRows(application);
          application.rotate("index");
          awaitRows(application);
          clock.advance(Duration.ofHours(1));
          await().until(() -> application.keyset("index").status().reencryption().complete());
          newer.isCut = true;

          run(
              shared(restored, Account.class).withBean(StalledProbe.class, () -> probe),
              behind -> {
                try (probe) {
                  await().until(probe::isReached);
                  int before = restored.looksForWork.get();
                  await().until(() -> restored.looksForWork.get() > before + 10);
                  assertUniqueAndFound(application);
                }
                awaitProblem("index-key-unknown", "reencrypt", behind);
              });
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noticesAStoreFromBeforeTheRotationOfAnIndexOnlyIfThatIsUnique(
      boolean isUnique, @TempDir Path backup) throws IOException {
    schema.execute("alter table account drop column email_next");
    if (!isUnique) {
      schema.execute("drop index account_email_index_idx");
    }
    run(alone(OneColumnAccount.class), application -> application.save(oneColumn(1, "1@x")));
    FileSystemUtils.copyRecursively(directory, backup);
    run(alone(OneColumnAccount.class), this::rotateAndReencrypt);
    FileSystemUtils.copyRecursively(backup, directory);

    run(
        alone(OneColumnAccount.class),
        application -> {
          application.save(oneColumn(2, "2@x"));
          assertThat(application.keyset("index").inspect()).isEmpty();
          assertThat(search(application)).containsExactly(1L);
          long spare = keys(application).spare().orElseThrow().id();
          assertThat(application.keyset("index").status().references().get(spare).count()).isOne();
          if (!isUnique) {
            assertThat(problems("index-rotation-lost", application)).isEmpty();
            return;
          }
          assertThat(problems("index-rotation-lost", application))
              .singleElement()
              .asString()
              .containsSubsequence(
                  "account.email_index", "Pause", "\"rotate\"", "force", "\"reencrypt\"");

          rotateAndReencrypt(application);

          assertThat(problems("index-rotation-lost", application)).isEmpty();
          for (String taken : List.of("1@x", "2@x")) {
            assertThatThrownBy(() -> application.save(oneColumn(99, taken)))
                .hasStackTraceContaining("duplicate key");
          }
        });
  }

  @Test
  @Tag("thorough")
  void asksForAnotherRunWhenTheRunOfALostRotationIsStillStored() {
    schema.execute("alter table account drop column email_next");
    run(shared(store, OneColumnAccount.class), it -> it.save(oneColumn(1, "1@x")));
    KeysetSnapshot backup = storedIndex();
    run(
        shared(store, OneColumnAccount.class),
        application -> {
          application.rotate("index");
          reencryptLater(application);
        });
    recover(backup);

    run(
        shared(store, OneColumnAccount.class),
        application -> {
          application.save(oneColumn(2, "2@x"));
          awaitProblem("index-rotation-lost", "rotate again", application);
          application.rotate("index");
          awaitProblem("index-rotation-lost", "after the last re-encryption", application);

          reencryptLater(application);

          assertThat(application.keyset("index").inspect()).isEmpty();
          assertThat(problems("index-rotation-lost", application)).isEmpty();
          assertThatThrownBy(() -> application.save(oneColumn(99, "2@x")))
              .hasStackTraceContaining("duplicate key");
        });
  }

  @ParameterizedTest
  @ValueSource(ints = 2)
  void recoversAnIndexWithANextColumnFromBeforeItsSteps(int steps) {
    run(shared(store, Account.class), application -> save(application, 1));
    KeysetSnapshot backup = storedIndex();
    run(
        shared(store, Account.class),
        application -> {
          awaitRows(application);
          clock.advance(Duration.ofDays(90));
          awaitReplacement(backup.metadata().active().id(), application);
          if (steps == 2) {
            clock.advance(Duration.ofDays(45));
            await().until(() -> keys(application).spare().isPresent());
            awaitRows(application);
          }
        });
    recover(backup);

    run(
        shared(store, Account.class),
        application -> {
          if (steps == 2) {
            awaitProblem("index-key-unknown", "reencrypt", application);
            reencryptLater(application);
            application.context().getBean(KnownRows.class).inspect();
          }
          assertThat(problems("index-key-unknown", application)).isEmpty();
          assertUniqueAndFound(application);
          await()
              .untilAsserted(
                  () -> {
                    clock.advance(Duration.ofHours(1));
                    assertThat(active(application))
                        .as("%s", next(application))
                        .isEqualTo(backup.metadata().spare().orElseThrow().id());
                  });
          assertUniqueAndFound(application);
        });
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(ints = 1)
  void recoversAnIndexWithANextColumnFromBeforeItsFirstStep(int steps) {
    recoversAnIndexWithANextColumnFromBeforeItsSteps(steps);
  }

  private KeysetSnapshot storedIndex() {
    return new KeysetRepository(store, kms).load(INDEX, null).orElseThrow().snapshot();
  }

  /** Writes what a recovery writes after a lost KMS key. The progress of runs stays. */
  private void recover(KeysetSnapshot backup) {
    long generation = storedIndex().generation();
    new KeysetRepository(store, kms)
        .save(
            INDEX,
            KeysetEditor.restore(backup, null, generation, Map.of()).draft(false),
            generation);
  }

  /** Completes a run that does not have to wait for other instances. */
  private void reencryptLater(Application application) {
    clock.advance(Duration.ofDays(1));
    send(KeyAction.REENCRYPT, application);
    await().until(() -> application.keyset("index").status().reencryption().complete());
  }

  private void rotateAndReencrypt(Application application) {
    application.rotate("index");
    send(KeyAction.REENCRYPT, application);
    await().until(() -> application.keyset("index").status().reencryption().complete());
  }

  private static OneColumnAccount oneColumn(long id, String email) {
    OneColumnAccount account = new OneColumnAccount();
    account.id = id;
    account.email = email;
    return account;
  }

  @Test
  void servesOtherRowsDespiteForeignRowsAndAsksForAPauseAfterForceWithoutATwin() {
    run(
        shared(store, Account.class),
        application -> {
          save(application, LongStream.rangeClosed(1, 30).toArray());
          awaitRows(application);
          schema.execute(
              "update account set email_index = overlay(email_index placing '\\x00000007' from 2), email_next = overlay(email_next placing '\\x00000008' from 2) where id > 18");
          awaitProblem("index-key-unknown", "unique constraints may miss them", application);
          assertUniqueAndFound(application);
          assertThat(refusal(() -> application.save(account(99, "30@x"))))
              .hasMessageContaining("a key that keyset index lacks");

          schema.execute("delete from account where id > 18", "drop index twin");
          send(KeyAction.ROTATE, application);
          awaitProblem("rotation-blocked", "email_next", application);
          application.rotate("index");
          awaitProblem("writes-paused", "Keep writes", application);
        });
  }

  @Test
  @Tag("thorough")
  void addsNoSpareWithoutTheEntityWhenTheIndexBecameUniqueAfterAnInstanceAsked() {
    schema.execute("drop index twin", "drop index account_email_index_idx");
    Link link = new Link();
    run(
        shared(link, Account.class),
        earlier -> {
          save(earlier, 1, 2);
          earlier.keyset("index").refresh();
          awaitRows(earlier);
          link.isCut = true;
          schema.execute("create unique index on account (email_index)", TWIN);
          run(
              shared(store, Account.class),
              application -> {
                long old = active(application);
                clock.advance(Duration.ofDays(90));
                awaitReplacement(old, application);
              });
          link.isCut = false;
          earlier.keyset("index").refresh(); // stores its outdated finding
        });

    run(
        shared(store, PlainGuest.class),
        other -> {
          other.keyset("index").refresh();
          assertThat(keys(other).spare()).isEmpty();
        });
  }

  @Test
  @Tag("thorough")
  void rotatesWhenTheStoresClockWasAheadDuringTheFirstRun() {
    clock.advance(Duration.ofDays(3650));
    run(
        shared(store, Account.class),
        application -> {
          save(application, 1, 2);
          awaitRows(application);
        });
    clock.advance(Duration.between(clock.instant(), Instant.now()));

    run(
        shared(store, Account.class),
        application -> {
          long old = active(application);
          Instant period = clock.instant().plus(Duration.ofDays(91));
          await()
              .untilAsserted(
                  () -> {
                    assertThat(keys(application).active().since()).isBefore(period);
                    assertThat(application.keyset("index").status().reencryption()).isNotNull();
                    assertThat(next(application).at()).isBefore(period);
                  });
          clock.advance(Duration.ofDays(91));
          awaitReplacement(old, application);
        });
  }

  @Test
  @Tag("thorough")
  void replacesACompromisedKeyInMinutesWhenOnlyItsWriterKnewThatPollsShowIt() {
    run(
        shared(new ChangeMarks(), Account.class),
        application -> {
          save(application, 1, 2);
          awaitRows(application);
          long old = active(application);
          run(
              shared(new ChangeMarks(), Account.class),
              operator -> send(KeyAction.COMPROMISE, operator));
          await().until(() -> keys(application).active().compromised());
          application.keyset("index").refresh();
          awaitRows(application);

          clock.advance(Duration.ofMinutes(15));
          awaitReplacement(old, application);
          assertUniqueAndFound(application);
        });
  }

  @Test
  void waitsUntilAllHaveReadAndStopsWritingWhenChangeMarksFail() {
    ChangeMarks marks = new ChangeMarks();
    marks.isDenied = true;
    run(
        shared(marks, Account.class),
        application -> {
          KeysetOwner keyset = application.keyset("index");
          send(KeyAction.COMPROMISE, application);
          for (int i = 0; i < 20; i++) {
            keyset.refresh();
          }

          assertThat(keyset.status().generation())
              .isEqualTo(keys(application).spare().orElseThrow().firstGeneration() + 3);
          assertThat(next(application).at()).isAfter(clock.instant().plus(Duration.ofHours(1)));
        });
  }

  /** A connection that knows only of its own writes that polls show them, as on HashiCorp Vault. */
  private final class ChangeMarks extends Link {

    private final Map<KeysetId, StoredDocument> marked = new ConcurrentHashMap<>();
    volatile boolean isDenied;

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      StoredDocument saved = super.save(keyset, content, expectedGeneration);
      marked.put(keyset, saved);
      return saved;
    }

    @Override
    public Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
      return Optional.ofNullable(marked.get(keyset))
          .filter(it -> !isDenied && it.generation() >= generation)
          .map(StoredDocument::createdAt);
    }
  }

  /** The connection of one instance to the store. */
  private class Link implements KeysetStore {

    final Map<KeysetId, StoredDocument> restored = new ConcurrentHashMap<>();
    final AtomicInteger looksForWork = new AtomicInteger();
    volatile boolean isCut;

    private KeysetStore connected() {
      if (isCut) {
        throw new StoreUnavailableException("The store is not reachable", "Reconnect it.");
      }
      return store;
    }

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      if (keyset.name().matches("index.*reencryption")) {
        looksForWork.incrementAndGet();
      }
      return connected().load(keyset).map(it -> restored.getOrDefault(keyset, it));
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      return connected().save(keyset, content, expectedGeneration);
    }

    @Override
    public String location(KeysetId keyset) {
      return store.location(keyset);
    }
  }

  /** The only instance of its store, which waits for no other. */
  private ApplicationContextRunner alone(Class<?>... entities) {
    return instance(entities)
        .withPropertyValues(
            "latchkey.keysets.index.rotation.propagation=1ms",
            "latchkey.keysets.index.rotation.emergency-propagation=1ms");
  }

  private ApplicationContextRunner instance(Class<?>... entities) {
    return Application.version(schema, directory, entities)
        .withPropertyValues("latchkey.refresh.interval=100ms");
  }

  private ApplicationContextRunner shared(KeysetStore keysets, Class<?> entity) {
    return instance(entity)
        .withPropertyValues(
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean",
            "latchkey.keysets.customers.rotation.period=3650d",
            "latchkey.keysets.customers.rotation.destroy-after=30d",
            "latchkey.keysets.index.rotation.decrypt-for=365d",
            "latchkey.keysets.index.rotation.destroy-after=30d")
        .withBean(KeysetStore.class, () -> keysets)
        .withBean(KeyEncryptionKeys.class, () -> kms);
  }

  private static String send(KeyAction action, Application application) {
    return application.keyset("index").perform(action, null, false, "alice").orElse("");
  }

  private static KeysetMetadata keys(Application application) {
    return application.keyset("index").status().metadata();
  }

  private static long active(Application application) {
    return keys(application).active().id();
  }

  private static NextStep next(Application application) {
    return application.keyset("index").status().next();
  }

  private static Instant awaitEndOfWait(Instant after, Application application) {
    return await().until(() -> next(application), it -> it.at().isAfter(after)).at();
  }

  private void awaitReplacement(long old, Application application) {
    await()
        .untilAsserted(
            () -> assertThat(active(application)).as("%s", next(application)).isNotEqualTo(old));
    awaitRows(application);
  }

  /** Waits until both columns of all rows have their keys, and no run is working. */
  private void awaitRows(Application application) {
    IndexKeys keys = IndexKeys.of(keys(application));
    String prefixes =
        "select string_agg(distinct concat(encode(substr(email_index, 2, 4), 'hex'), encode(substr(email_next, 2, 4), 'hex')), ',') from account";
    await()
        .until(
            () -> schema.text(prefixes), "%08x%08x".formatted(keys.active(), keys.next())::equals);
    await()
        .until(
            () -> application.keyset("index").status().reencryption(),
            it -> it != null && (it.complete() || it.problem() != null));
  }

  private static List<String> problems(String kind, Application application) {
    return application.context().getBeansOfType(ProblemSource.class).values().stream()
        .flatMap(source -> source.problems().stream())
        .filter(problem -> problem.kind().name().equals(kind))
        .map(Problem::asText)
        .toList();
  }

  private static void awaitProblem(String kind, String text, Application application) {
    await()
        .untilAsserted(
            () ->
                assertThat(problems(kind, application))
                    .as("%s with %s", kind, text)
                    .anyMatch(it -> it.contains(text)));
  }

  private static ConditionFactory await() {
    return Awaitility.await().pollInterval(Duration.ofMillis(30)).atMost(Duration.ofSeconds(20));
  }

  private static void assertUniqueAndFound(Application application) {
    assertThat(search(application)).containsExactly(1L);
    assertThatThrownBy(() -> application.save(account(99, "1@x")))
        .hasStackTraceContaining("duplicate key");
  }

  private static List<Long> search(Application application) {
    return application
        .factory()
        .fromSession(
            session ->
                session
                    .createQuery("select id from account where email = ?1", Long.class)
                    .setParameter(1, "1@x")
                    .list());
  }

  private static void save(Application application, long... ids) {
    LongStream.of(ids).forEach(id -> application.save(account(id, id + "@x")));
  }

  private static Account account(long id, String email) {
    Account account = new Account();
    account.id = id;
    account.email = email;
    return account;
  }
}
