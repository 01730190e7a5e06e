package dev.latchkey.proof.advice;

import static dev.latchkey.fields.annotation.Plaintext.ACCEPT;
import static dev.latchkey.fields.annotation.Plaintext.REFUSE;
import static dev.latchkey.fields.annotation.Plaintext.WRITE;
import static dev.latchkey.key.rotation.KeyAction.DECRYPT;
import static dev.latchkey.key.rotation.KeyAction.REENCRYPT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.proof.advice.schema.Trait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The ways through "Encrypt existing rows". After a skipped step, the operator does only what
 * startup says. So if startup is silent, the table differs from its twin.
 */
enum Course {
  GUIDE_AND_BACK {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      rollout.compare("After the first migration");
      operator.deploy(WRITE);
      operator.request(REENCRYPT);
      operator.migrate();
      rollout.compare("After the second migration");
      operator.deploy(ACCEPT);
      operator.request(REENCRYPT);
      operator.deploy(REFUSE);
      operator.finish();
      if (rollout.project().blueprint().has(Trait.NEXT_COLUMN)) {
        operator.awaitIndexesWithout(operator.replaceIndexKey(KeyAction.ROTATE));
      }

      operator.deploy(ACCEPT);
      goBack(operator, rollout);
    }
  },

  /** One migration and one deployment. The action is forgotten at first. */
  WITH_A_PAUSE {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      operator.readReport();
      rollout.stopAll();
      operator.migrateInPause();
      rollout.start(ACCEPT);
      rollout.compareReads("Before the action");
      operator.expectRunToBeDue();
      operator.request(REENCRYPT);
      rollout.compare("After the action");
      operator.deploy(REFUSE);
      operator.finish();

      operator.deploy(ACCEPT);
      goBack(operator, rollout);
    }
  },

  /** Writes are not paused, so an address is registered again before the action. */
  WITH_A_DUPLICATE_IN_THE_PAUSE {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      operator.readReport();
      rollout.stopAll();
      operator.migrateInPause();
      rollout.start(ACCEPT);

      assertThatThrownBy(() -> rollout.newest().shop().registerAgain(7, 9_999))
          .hasStackTraceContaining("duplicate key");
      rollout.compareReads("Before the action");
      operator.request(REENCRYPT);
      rollout.compare("After the action");
    }
  },

  /**
   * "Rotate a unique index": an encrypted table gets next columns after a compromise, and loses
   * them.
   */
  WITH_A_LATE_NEXT_COLUMN {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      runIn(WRITE, operator, rollout);
      operator.migrate();
      runIn(ACCEPT, operator, rollout);
      long compromised = operator.replaceIndexKey(KeyAction.COMPROMISE);

      operator.declareNextColumns();
      operator.migrate();
      operator.deploy(REFUSE);
      operator.reindex();
      operator.migrate();
      operator.awaitIndexesWithout(compromised);
      rollout.compare("After the rotation");

      operator.migrateWithoutNextColumns();
      operator.undeclareNextColumns();
      operator.deploy(REFUSE);
      operator.migrateWithoutNextColumns();
      operator.forgetNextColumn();
      rollout.compare("Without next columns");
      assertThat(
              rollout
                  .project()
                  .database()
                  .jdbc()
                  .queryForMap(
                      rollout.project().blueprint().sql("select * from {table} where id = 1"))
                  .keySet())
          .noneMatch(column -> column.endsWith("_next"));
    }
  },

  WITH_CONCURRENT_BUILDS {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      operator.readReport();
      operator.migrate("--concurrently");
      runIn(WRITE, operator, rollout);
      operator.migrate("--concurrently");
      operator.deploy(ACCEPT);
    }
  },

  WITH_A_LONG_TRANSACTION {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      operator.readReport();
      operator.migrateDuringALongTransaction();
      runIn(WRITE, operator, rollout);
      operator.migrateDuringALongTransaction();
      operator.deploy(ACCEPT);
    }
  },

  /** The second file was saved in one environment, and runs in another whose index is empty. */
  WITH_AN_EARLY_SECOND_MIGRATION {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      runIn(WRITE, operator, rollout);
      Optional<Path> file = operator.saveWhatIsDue();
      rollout.project().execute("update {table} set {index} = null");
      if (file.isPresent() && catchException(() -> operator.run(file.get())) != null) {
        rollout.compare("After the file has failed");
        operator.request(REENCRYPT);
        operator.run(file.get());
      }
      operator.deployAndObey(WRITE);
      rollout.compare("After too early a migration");
    }
  },

  /** A version without Latchkey still writes after the run, and leaves stale indexes. */
  WITH_A_LATE_PLAIN_WRITE {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      runIn(WRITE, operator, rollout);
      rollout.project().execute("update {table} set {email} = 'former@example.org' where id = 1");
      operator.request(REENCRYPT);
      rollout.project().execute("update {table} set {email} = 'Anne1@example.org' where id = 1");
      operator.migrate();
      rollout.compare("After too early a migration");
      encryptAndObey(operator, rollout);
    }
  },

  WITHOUT_MIGRATIONS {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      operator.readReport();
      operator.deployAndObey(WRITE);
      rollout.compare("After obeying WRITE");
      operator.request(REENCRYPT);
      encryptAndObey(operator, rollout);
    }
  },

  /** The command does not examine a table whose name is quoted, so startup must lead the way. */
  WITH_RESERVED_WORDS {
    @Override
    Set<Trait> requiredTraits() {
      return Set.of(Trait.RESERVED_WORDS);
    }

    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      WITHOUT_MIGRATIONS.follow(operator, rollout);
    }
  },

  WITHOUT_WRITE {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      encryptAndObey(operator, rollout);
    }
  },

  WITHOUT_FILLING_THE_INDEX {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      operator.deploy(WRITE);
      operator.migrate();
      rollout.compare("After too early a migration");
      encryptAndObey(operator, rollout);
    }
  },

  WITHOUT_THE_SECOND_MIGRATION {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      runIn(WRITE, operator, rollout);
      encryptAndObey(operator, rollout);
    }
  },

  WITHOUT_ENCRYPTING {
    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      prepare(operator);
      runIn(WRITE, operator, rollout);
      operator.migrate();
      rollout.start(REFUSE);
      rollout.stopOlder();
      assertThat(rollout.newest().advice().text()).containsIgnoringCase("accept");
      rollout.compareUnlessRefused("Refusing plaintext too early");
    }
  },

  /** An existing index distinguishes case, unlike its column, until a warning is followed. */
  WITH_LATE_CASE_FOLDING {
    @Override
    Set<Trait> requiredTraits() {
      return Set.of(Trait.LENIENT_COLLATION);
    }

    @Override
    void follow(Operator operator, Rollout rollout) throws IOException {
      operator.stateNormalizations(List.of("normalization = UNICODE"));
      operator.skimReport();
      operator.migrate();
      operator.stateNormalizations(List.of());
      runIn(WRITE, operator, rollout);
      operator.migrate();
      runIn(ACCEPT, operator, rollout);
      rollout.start(REFUSE);
      Advice advice = rollout.newest().advice();
      assertThat(operator.changeIndexes(advice)).as("advice in: %s", advice.text()).isTrue();
      rollout.start(REFUSE);
      rollout.stopOlder();
      operator.requestRuns(advice);
      rollout.compare("After following the warning");
    }
  };

  abstract void follow(Operator operator, Rollout rollout) throws IOException;

  Set<Trait> requiredTraits() {
    return Set.of();
  }

  private static void goBack(Operator operator, Rollout rollout) throws IOException {
    operator.deploy(WRITE);
    operator.request(DECRYPT);
    operator.migrate("--decrypt");
    rollout.startWithoutLatchkey();
    rollout.compare("Deploying without Latchkey");
    rollout.compareRows("At the end of the way back");
  }

  private static void prepare(Operator operator) throws IOException {
    operator.readReport();
    operator.migrate();
  }

  private static void runIn(Plaintext mode, Operator operator, Rollout rollout) throws IOException {
    rollout.start(mode);
    rollout.stopOlder();
    operator.request(REENCRYPT);
  }

  private static void encryptAndObey(Operator operator, Rollout rollout) throws IOException {
    operator.deployAndObey(ACCEPT);
    rollout.compare("After obeying ACCEPT");
    operator.request(REENCRYPT);
    rollout.compare("After encrypting");
  }
}
