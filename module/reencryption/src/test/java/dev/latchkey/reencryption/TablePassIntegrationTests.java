package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.POSTGRESQL;
import static dev.latchkey.reencryption.OneWriteIntegrationTests.assertSame;
import static dev.latchkey.reencryption.OneWriteIntegrationTests.compare;
import static dev.latchkey.reencryption.OneWriteIntegrationTests.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.reencryption.OneWriteIntegrationTests.OnServers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A job reads a table once. A pass for each column is the oracle. */
class TablePassIntegrationTests {

  @OnServers
  void readsOnceAndBlamesOnlyTheColumnThatFails(Database database) {
    People people =
        compare(
            database,
            it -> {
              dropTrigger(database);
              database.execute(
                  "update person set b = 'lk:AAAAAAAA' where id in (10, 400)",
                  "update person set a = null, b = repeat('x', 190) where id = 20",
                  "alter table person add check (id <> 30 or a = 'a30')",
                  "alter table person add check (id <> 390 or c = 'c390')");
              it.meanwhile(
                  "update person set b = 'B50' where id = 50",
                  "update person set c = null where id = 60",
                  "delete from person where id = 70");
            });

    assertThat(passes(people)).isOne();
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void repairsInASecondPassWhatATriggerHasChangedAndWarnsOnce(CapturedOutput log) {
    People people = new People(POSTGRESQL, 480, "id");
    POSTGRESQL.execute("update person set c = 'lk:AAAAAAAA' where id = 20");
    people.trigger(
        "copying",
        "if new.id = 470 then update person set b = 'copy', c = 'copy' where id = 10; end if;");

    assertThat(run(people.together()).failed()).isOne();

    assertThat(people.values()).filteredOn("[copy]"::equals).hasSize(2);
    assertThat(passes(people)).isEqualTo(2);
    assertThat(log).containsOnlyOnce("Cannot decrypt ID 20");
  }

  /** A stored progress also resumes column by column, as the columns with listeners do. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void endsAlikeFromEachProgressThatItStores(boolean resumesTogether) {
    People people = new People(POSTGRESQL, 800, "id");
    dropTrigger(POSTGRESQL);
    POSTGRESQL.execute("update person set c = 'lk:AAAAAAAA' where id in (10, 790)");
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    List<JobProgress> stored = new ArrayList<>();
    people.watched.beforeStatement = sql -> stored.add(work.progress());
    work.run();
    people.watched.beforeStatement = sql -> {};
    JobProgress end = work.progress();
    List<JobProgress> distinct = stored.stream().filter(it -> it.read() > 0).distinct().toList();
    assertThat(distinct).hasSizeGreaterThan(3);

    for (JobProgress each : distinct) {
      JobProgress resumed = run(resumesTogether ? people.together() : people.separately(), each);

      assertThat(List.of(resumed.read(), resumed.failed())).containsExactly(end.read(), 2L);
      assertThat(resumed.columns())
          .map(DataProgress::read)
          .isEqualTo(end.columns().stream().map(DataProgress::read).toList());
    }
  }

  @Test
  void readsTheLaterColumnsFromTheirFirstRowAfterAResumption() {
    People people = new People(POSTGRESQL, 480, "id");
    dropTrigger(POSTGRESQL);
    JobProgress halfway = JobProgress.NONE.at(Position.of("rows of person.a", 240L));

    assertThat(run(people.together(), halfway).complete()).isTrue();

    assertThat(people.count("b not like 'lk:%' or c not like 'lk:%'")).isZero();
    assertThat(people.count("a not like 'lk:%'"))
        .isEqualTo(people.count("id <= 240 and a is not null"));
  }

  @Test
  void advancesItsPositionThroughRowsWithoutTheFirstColumn() {
    People people = new People(POSTGRESQL, 750, "id");
    POSTGRESQL.execute("update person set a = null, b = 'b'");
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    List<JobProgress> seen = new ArrayList<>();
    people.watched.beforeStatement = sql -> seen.add(work.progress());

    work.run();

    assertThat(seen).map(JobProgress::position).contains(Position.of("rows of person.a", 375L));
  }

  @Test
  void readsNoRowTwiceAfterAStopAtAFinishedColumn() {
    People people = new People(POSTGRESQL, 100, "id");
    dropTrigger(POSTGRESQL);
    long values = people.values().stream().filter(it -> !it.equals("null")).count();
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    people.watched.beforeStatement =
        sql -> {
          Position position = work.progress().position();
          if (position != null && position.data().equals("rows of person.b")) {
            work.stop();
          }
        };
    work.run();
    assertThat(work.progress().complete()).isFalse();

    assertThat(run(people.together(), work.progress()).read()).isEqualTo(values);
  }

  @Test
  void dropsWhatAFailedColumnHadPreparedForItsUpdate() {
    People people = new People(POSTGRESQL, 20, "id");
    POSTGRESQL.execute("update person set a = null, b = 'b', c = 'c'");
    people.trigger(
        "failing", "if new.b <> old.b then raise exception using errcode = '53100'; end if;");

    run(people.together());

    assertThat(people.count("c not like 'lk:%'")).isZero();
    assertThat(people.updates()).noneMatch(sql -> sql.matches(".* set c = [^ ]*, .*"));
  }

  @Test
  void showsTheRateOfAllColumnsIfNothingChanges() {
    People people = new People(POSTGRESQL, 300, "id");
    dropTrigger(POSTGRESQL);
    POSTGRESQL.execute("update person set a = case id when 1 then 'a' end, b = 'b', c = 'c'");
    run(people.together());
    long began = System.nanoTime();
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    List<JobProgress> seen = new ArrayList<>();
    people.watched.beforeStatement = sql -> seen.add(work.progress());

    work.run();

    long overAllStatements = 601 * 1_000_000_000L / (System.nanoTime() - began);
    assertThat(seen.stream().filter(it -> it.read() == 1).findFirst().orElseThrow().perSecond())
        .isGreaterThanOrEqualTo(overAllStatements);
  }

  @Test
  void showsTheWorkAsDoneOnceTheRowsAreWritten() {
    People people = new People(POSTGRESQL, 100, "id");
    dropTrigger(POSTGRESQL);
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);
    List<JobProgress> seen = new ArrayList<>();
    people.watched.beforeStatement = sql -> seen.add(work.progress());

    work.run();

    JobProgress written = seen.stream().filter(it -> it.read() > 0).findFirst().orElseThrow();
    assertThat(written.done()).isEqualTo(work.progress().read());
    assertThat(written.hasFinished("rows of person.b")).isFalse();
  }

  @Test
  void keepsTheBatchOfAnOvertakenRow() {
    People people = new People(POSTGRESQL, 100, "id");
    POSTGRESQL.execute("update person set a = 'a', b = 'b', c = 'c'");
    people.meanwhile("update person set a = 'new' where id = 10");

    run(people.together());

    assertThat(people.updates()).filteredOn(sql -> sql.contains("a = lk_new")).hasSize(1);
    assertThat(people.count("a not like 'lk:%' or b not like 'lk:%'")).isOne();
  }

  @Test
  void reportsThatOnlyALaterColumnWasOvertaken() throws Exception {
    People people = new People(POSTGRESQL, 20, "id");
    dropTrigger(POSTGRESQL);
    run(people.together());
    POSTGRESQL.execute("update person set c = 'wrong' where id = 10");
    people.meanwhile(
        "update person set c = '%s' where id = 10".formatted(people.texts.encrypt("c")));
    ReencryptionWork work = new ReencryptionWork(people.together(), JobProgress.NONE);

    work.run();

    assertThat(work.progress().reencrypted()).isZero();
    assertThat(work.wasOvertaken()).isTrue();
  }

  @Test
  void computesTheRestOfAPageAgainAfterARotation() {
    People people = new People(POSTGRESQL, 800, "id");
    dropTrigger(POSTGRESQL);
    POSTGRESQL.execute("update person set a = 'a'");
    JdbcColumn<?> index =
        people
            .column("a")
            .withAssociatedData(id -> String.valueOf(people.texts.primaryKeyId()).getBytes(UTF_8));
    people.watched.beforeStatement =
        sql -> {
          if (sql.startsWith("update")) {
            people.watched.beforeStatement = later -> {};
            people.texts.keys.rotate();
          }
        };

    run(List.of(Reencryption.of(people.texts, index), people.data("b")));

    assertThat(people.count("a = '%s'".formatted(people.texts.primaryKeyId()))).isEqualTo(400);
  }

  @Test
  void finishesTheOthersWhenAColumnCannotBeRead() {
    People oracle = new People(POSTGRESQL, 60, "id");
    JobProgress expected = run(withMissingColumn(oracle, oracle.separately()));
    People people = new People(POSTGRESQL, 60, "id");

    assertSame(run(withMissingColumn(people, people.together())), expected);

    assertThat(people.count("writes > 1 or c not like 'lk:%'")).isZero();
  }

  private static List<Reencryption<?>> withMissingColumn(
      People people, List<Reencryption<?>> data) {
    List<Reencryption<?>> all = new ArrayList<>(data);
    all.add(people.data("absent"));
    return all;
  }

  private static void dropTrigger(Database database) {
    database.execute("drop trigger counting" + (database == POSTGRESQL ? " on person" : ""));
  }

  /** Counts the queries for a first page. */
  private static long passes(People people) {
    return people.watched.statements.stream()
        .filter(sql -> sql.matches("select id, [abc].* order by .*") && !sql.contains("?"))
        .count();
  }
}
