package dev.latchkey.command.encryptcolumn.internal;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.MySqlServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;

/** The report before the first deployment, tested by following it. */
class ColumnReportIntegrationTests extends ClubProject {

  @Test
  void leadsAUniqueColumnOfPostgresThroughItsSteps() throws IOException {
    usePostgres();
    jdbc.execute(MEMBERS);
    jdbc.execute(
        "create function audit() returns trigger language plpgsql as $$ begin return null; end $$");
    jdbc.execute(
        "create trigger history after update on club_member for each row execute function audit()");

    setProperty("latchkey.reencryption.allowed-triggers=history");

    String report = followTheSteps();

    assertThat(
            report
                .replaceFirst("Store: .*\\R", "")
                .replace(File.separatorChar, '/')
                .replaceAll(" --project /[^\\s`]+", ""))
        .isEqualToNormalizingNewlines(
            Files.readString(
                Path.of("src/test/resources/dev/latchkey/command/encryptcolumn/first-report.txt")));
  }

  @Test
  void leadsAUniqueColumnOfMariaDbThroughItsSteps() throws IOException {
    use(MariaDbServer.shared().url(), "");
    jdbc.execute(MEMBERS + " collate utf8mb4_bin");

    assertThat(followTheSteps()).contains("add unique index `email` (`email`(768))");
  }

  @Tag("mysql")
  @Test
  void leadsAUniqueColumnOfMySqlThroughItsSteps() throws IOException {
    use(MySqlServer.shared().url(), "");
    jdbc.execute(MEMBERS + " collate utf8mb4_bin");

    assertThat(followTheSteps()).contains("writes wait until it has finished");
  }

  /** Returns the first report. */
  private String followTheSteps() throws IOException {
    compile(Club.Member.class, Club.Members.class);
    jdbc.update(
        "insert into club_member values (1, 'ann@example.com'), (2, ?), (3, 'Ann@example.com'),"
            + " (4, null)",
        "ü".repeat(60) + "@example.com");

    Run heldBack = save("V1__prepare.sql");
    assertThat(heldBack.code()).isOne();
    assertThat(heldBack.out())
        .containsSubsequence(
            "club_member.email: 3 plain, 0 encrypted",
            "Members.findAllByOrderByIdAscEmailDesc will stop working",
            "Members.login will stop working",
            "Change the methods that will stop working",
            "No statement can run now");
    Files.delete(project.resolve("target/classes/Members.class"));

    Run first = Run.in(project, "encrypt-column");
    Run saved = save("V1__prepare.sql");

    assertThat(saved.code()).isZero();
    assertThat(saved.out())
        .containsSubsequence("id 1 = 3", "Saved to", "-- 2.", "run the command again")
        .doesNotContain("alter table", "-- 3.", "example.com");
    assertThat(first.out())
        .containsSubsequence(
            "club_member.email: 3 plain, 0 encrypted",
            "2 rows become duplicates with the normalization CASE_FOLD",
            "id 1 = 3",
            "with room for 108 bytes of the plaintext of Member.email",
            "Column club_member.email_index is missing",
            "1 row will not fit into the column as it is: id 2.",
            "-- 1.",
            "(1431)",
            "email_index",
            "-- 3.",
            "unique index",
            "-- 6.")
        .doesNotContain("example.com");
    assertThat(save("V1__prepare.sql").err()).contains("V1__prepare.sql already exists");
    migrate();
    assertThatExceptionOfType(DuplicateKeyException.class)
        .isThrownBy(
            () -> jdbc.execute("insert into club_member values (5, 'ann@example.com', null)"));
    assertThat(save("V2__unique.sql").out()).contains("No statement can run now");
    assertThat(steps()).isEqualTo("23456");

    jdbc.execute("delete from club_member where id = 3");
    index(1, "ann@example.com");
    index(2, emails().get(1));
    assertThat(steps()).isEqualTo("3456");
    assertThat(save("V2__unique.sql").code()).isZero();
    assertThat(Run.in(project, "encrypt-column").code()).isOne();
    migrate();

    Run ready = Run.in(project, "encrypt-column");
    assertThat(ready.code()).as(ready.out()).isZero();
    assertThat(steps()).isEqualTo("456");
    assertThat(ready.out()).doesNotContain("drop index");
    encryptAndDecrypt();
    return first.out();
  }

  /** The numbers of the steps that the command prints. */
  private String steps() {
    return Pattern.compile("-- (\\d)\\.")
        .matcher(Run.in(project, "encrypt-column").out())
        .results()
        .map(each -> each.group(1))
        .collect(joining());
  }

  @Test
  void sendsOnlyANewColumnOfAFinishedTableThroughTheSteps() throws IOException {
    usePostgres();
    compile(Club.Guest.class);
    jdbc.execute(
        "create table club_guest (id int, login text, login_index bytea, address varchar(255), phone varchar(255))");
    jdbc.execute("insert into club_guest (id, address) values (1, 'Main Street')");
    assertThat(Run.in(project, "encrypt-column", "--apply").out()).contains("Encrypted 1");
    jdbc.execute("update club_guest set phone = '123'");

    assertThat(Run.in(project, "encrypt-column").out())
        .contains("club_guest.phone=write", "phone set data type varchar(1435)")
        .doesNotContain("address=", "address set data type", "login=");
  }

  @Test
  void movesTheKeyOfAnEncryptedColumnOnlyOnceItsNewIndexIsFilled() throws IOException {
    createIndexedMembers();
    for (int id = 4; id <= 110; id++) {
      jdbc.update(
          "insert into club_member values (?, ?, ?)", id, id + "@a", index.toStore(id + "@a"));
    }
    assertThat(Run.in(project, "encrypt-column", "--apply").out()).contains("Encrypted 110");
    setMode("refuse");
    jdbc.execute("alter table club_member drop email_index, add unique (email)");

    assertThat(save("V1__index.sql").out())
        .contains("Saved to", "--latchkey.keyset=index")
        .doesNotContain("Plaintext.");
    migrate();

    assertThat(save("V2__unique.sql").out())
        .contains("Some rows have no blind index", "No statement can run now")
        .doesNotContain("Plaintext.");
  }

  @Test
  void keepsTheTimeOfTheLastChangeWithTheTriggerOfTheManual() throws IOException {
    createIndexedMembers();
    jdbc.execute("alter table club_member add name text, add city text, add last_update timestamp");
    jdbc.execute(
        "create function set_last_update() returns trigger language plpgsql as $$ begin new.last_update = now(); return new; end $$");
    jdbc.execute(
        "create trigger last_updated before update on club_member for each row execute function set_last_update()");
    Run stopped = Run.in(project, "encrypt-column", "--apply");
    assertThat(stopped.out()).contains("would fire the trigger last_updated on club_member");
    assertThat(stopped.code()).isOne();
    assertThat(emails()).noneMatch(each -> each.startsWith("lk:"));
    String page = Files.readString(Path.of("../../docs/fields/columns.md"));
    int start = page.indexOf("create or replace trigger");
    jdbc.execute(
        page.substring(start, page.indexOf(';', start)).replace("customer", "club_member"));

    assertThat(Run.in(project, "encrypt-column", "--apply").out()).contains("Encrypted 3");
    jdbc.execute("update club_member set email = email, name = name, city = city where id = 2");

    assertThat(
            jdbc.queryForList(
                "select id from club_member where last_update is not null", Long.class))
        .containsExactly(2L);
  }

  private void encryptAndDecrypt() throws IOException {
    List<String> before = emails();
    Run early = Run.in(project, "encrypt-column", "--apply");
    assertThat(early.out()).contains("Nothing is encrypted in Plaintext.WRITE");
    assertThat(early.code()).isOne();

    setMode("accept");
    assertThat(Run.in(project, "encrypt-column", "--apply").code()).isZero();
    assertThat(steps()).isEqualTo("56");
    assertThat(Run.in(project, "encrypt-column", "--decrypt", "--apply").err())
        .contains("No column is in Plaintext.WRITE");
    setMode("write");
    assertThat(Run.in(project, "encrypt-column", "--decrypt").out())
        .contains("Nothing was changed", "--decrypt", "--apply");
    assertThat(emails()).hasSize(2).allMatch(each -> each.startsWith("lk:"));

    Run back = Run.in(project, "encrypt-column", "--decrypt", "--apply");
    assertThat(back.out()).contains("Decrypted 2, failed 0");
    assertThat(back.code()).isZero();
    assertThat(emails()).isEqualTo(before);
    Run.in(project, "encrypt-column", "--decrypt", "--migration", "db/migration/V3__back.sql");
    migrate();
    assertThatExceptionOfType(DuplicateKeyException.class)
        .isThrownBy(
            () -> jdbc.execute("insert into club_member values (5, 'ann@example.com', null)"));
  }

  @Test
  void takesTheSizeFromTheMappingAndLeavesAnAmpleColumn() throws IOException {
    usePostgres();
    compile(Club.Guest.class);
    jdbc.execute(
        "create table club_guest (id int, login varchar(255), address varchar(3000), phone varchar(255))");

    assertThat(save("V1__prepare.sql").out()).contains("@Size(max = ...)");
    assertThat(migrations.resolve("V1__prepare.sql"))
        .content()
        .contains("login set data type varchar(1435)", "phone set data type varchar(1435)")
        .doesNotContain("address set data type");
    migrate();

    Run again = Run.in(project, "encrypt-column");
    assertThat(again.out()).doesNotContain("alter table");
    assertThat(again.code()).isZero();
  }

  @Test
  void keepsTheOtherColumnsAndTheConditionOfAUniqueIndex() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute("create table club_member (id int, club int, gone boolean, email text)");
    jdbc.execute("create unique index on club_member (club, email) where not gone");
    jdbc.execute(
        "insert into club_member values (1, 1, false, 'a'), (2, 2, false, 'A'), (3, 1, true, 'A'),"
            + " (4, null, false, 'a'), (5, null, false, 'A'), (6, 2, false, 'a')");

    assertThat(Run.in(project, "encrypt-column").out())
        .contains("Change them: id 2 = 6.", "on club_member (club, email_index) where (NOT gone);");
  }

  @Test
  void keepsATimestampWhateverTheZoneOfTheSessionThatAltersIt() throws IOException {
    use(MariaDbServer.shared().url(), "?sessionVariables=time_zone='+03:00'");
    compile(Club.TimedVisit.class);
    jdbc.execute("create table club_visit (id bigint primary key, began timestamp(3) null)");
    jdbc.execute("insert into club_visit values (1, '2026-05-04 10:00:00.123')");

    assertThat(save("V1__prepare.sql").out()).contains("Pause it, or use a second column");
    assertThat(migrations.resolve("V1__prepare.sql")).content().contains("time_zone = '+03:00'");
    migrate();

    assertThat(jdbc.queryForObject("select began from club_visit", String.class))
        .isEqualTo("2026-05-04 10:00:00.123");
  }

  @Test
  void buildsIndexesConcurrentlyOnRequest() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);

    for (String file : List.of("V1__prepare.sql", "V2__unique.sql")) {
      Run.in(project, "encrypt-column", "--concurrently", "--migration", "db/migration/" + file);
      assertThat(migrations.resolve(file))
          .content()
          .contains("index concurrently", "postgresql.transactional-lock=false");
      migrate(Map.of("flyway.postgresql.transactional.lock", "false"));
    }

    assertThat(Run.in(project, "encrypt-column").code()).isZero();
  }

  @Test
  void releasesTheExclusiveLockBeforeItBuildsAnIndex() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);
    save("V1__prepare.sql");
    migrate();

    assertThat(
            jdbc.queryForList(
                "select distinct xmin::text from pg_attribute where attname = 'email_index'"
                    + " and attrelid in ('club_member'::regclass,"
                    + " 'ix_club_member_email_index'::regclass)"))
        .as("transactions")
        .hasSize(2);
  }

  @Test
  void printsTheIdOfARowOnOneLine() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute("create table club_member (id text primary key, email varchar(20))");
    jdbc.update("insert into club_member values (?, 'ann@a'), ('b', 'Ann@a')", "a\nselect 1;");

    assertThat(Run.in(project, "encrypt-column").out())
        .contains("id a<U+000A>select 1;, b", "id a<U+000A>select 1; = b");
  }

  @Test
  void changesNothingWhateverTheCatalogContains() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute("create sequence calls");
    jdbc.execute(
        "create table club_member (id int, \"nextval('calls')\" int, \"group\" int, email"
            + " text check (nextval('calls') > length(email)), unique (\"nextval('calls')\","
            + " \"group\", email))");

    assertThat(Run.in(project, "encrypt-column").out())
        .contains(
            "(\"nextval('calls')\", \"group\", email_index)",
            "unknown whether the check constraint");
    assertThat(jdbc.queryForObject("select is_called from calls", Boolean.class)).isFalse();
  }

  @Test
  void namesAnotherScaleAndTheKeysOfTheMappingAndSavesNothingBeforeAnObstacle() throws IOException {
    usePostgres();
    compile(Club.Fee.class);
    jdbc.execute("create table club_fee (id int, club_id int, payer text, amount numeric(19, 4))");
    jdbc.execute("create view amounts as select amount from club_fee");

    assertThat(Run.in(project, "encrypt-column").out()).contains("(\"club_id\", payer_index)");
    assertThat(save("V1__prepare.sql").out())
        .contains(
            "has the scale 4, but Fee.amount declares the scale 2",
            "while the view amounts uses it");
    assertThat(migrations).doesNotExist();
  }

  @Test
  void encryptsNothingWhileAnIndexIsThatOfAnotherValue() throws IOException {
    createIndexedMembers();
    jdbc.execute("update club_member set email = case id when 1 then 'new@a' end where id < 3");

    Run stale = Run.in(project, "encrypt-column", "--apply");

    assertThat(stale.code()).isOne();
    assertThat(stale.out())
        .contains("differs from the value in 2 of the rows", "id 1, 2.", "--latchkey.keyset=index")
        .doesNotContain("@a");
    assertThat(emails()).containsExactly("new@a", "Cy@a");

    index(1, "new@a");
    jdbc.execute("update club_member set email_index = null where id = 2");
    assertThat(Run.in(project, "encrypt-column", "--apply").code()).isZero();

    index(3, "former@a");
    Run encrypted = Run.in(project, "encrypt-column");
    assertThat(encrypted.out()).contains("0 plain, 2 encrypted", "id 3.");
    assertThat(encrypted.code()).isOne();
  }

  @Test
  void acceptsAnIndexOfAFormerNormalizationOrOfASecondColumn() throws IOException {
    createIndexedMembers();
    Files.delete(project.resolve("target/classes/Member.class"));
    compile(Club.MovingMember.class);
    jdbc.execute("alter table club_member add address text");
    jdbc.execute("update club_member set address = email, email = null where id = 1");

    Run run = Run.in(project, "encrypt-column", "--apply");

    assertThat(run.code()).as(run.out()).isZero();
    assertThat(emails()).hasSize(2).allMatch(each -> each.startsWith("lk:"));
  }

  @Test
  void reportsIndexesAsNotComparedWithoutTheirKeyset() throws IOException {
    createIndexedMembers();
    Path configuration = project.resolve("application.properties");
    Files.writeString(
        configuration, Files.readString(configuration).replace("keysets.index", "keysets.other"));

    Run run = Run.in(project, "encrypt-column", "--apply");

    assertThat(run.out()).contains("were not compared", "Encrypted 3, failed 0");
    assertThat(run.code()).isOne();
  }

  @Test
  void claimsNoSuccessWhileTheHistoryIsNotRewritten() throws IOException {
    usePostgres();
    compile(Club.AuditedMember.class);
    jdbc.execute("create table club_member as select 1 as id, 'ann@a' as email");
    assertThat(Run.in(project, "encrypt-column").out())
        .contains("club_member_aud, which it cannot count");
    jdbc.execute("create table club_member_aud as table club_member");

    Run encrypted = Run.in(project, "encrypt-column", "--apply");

    assertThat(encrypted.out())
        .contains("Encrypted 1", "club_member_aud, which has plaintext in 1 of");
    assertThat(encrypted.code()).isOne();
    jdbc.update("update club_member_aud set email = ?", emails().get(0));
    assertThat(Run.in(project, "encrypt-column", "--apply").code()).isZero();

    setMode("write");
    Run decrypted = Run.in(project, "encrypt-column", "--decrypt", "--apply");

    assertThat(decrypted.out())
        .contains("Decrypted 1", "has ciphertext in 1 of", "--latchkey.action=decrypt")
        .contains(
            "The work that is listed above remains to be done",
            "Until then, the command exits with 1");
    assertThat(decrypted.code()).isOne();
  }

  @Test
  void savesNoThirdStepWhileAnIndexIsNotFolded() throws IOException {
    createIndexedMembers();
    jdbc.execute("alter table club_member drop constraint club_member_email_index_key");
    for (byte[] each : index.of("Cy@a")) {
      if (index.of("cy@a").stream().noneMatch(folded -> Arrays.equals(folded, each))) {
        jdbc.update("update club_member set email_index = ? where id = 3", each);
      }
    }

    assertThat(save("V2__unique.sql").out()).contains("id 3.", "No statement can run now");

    index(3, "Cy@a");
    assertThat(save("V2__unique.sql").out()).contains("Saved to");
  }

  @Test
  void savesNoTwinWhileTheNextColumnIsEmptyOrStale() throws IOException {
    createRotatingMembers();
    assertThat(save("V2__twin.sql").out())
        .contains("no index in email_next", "No statement can run now");

    jdbc.execute("update club_member set email_next = email_index");
    jdbc.update(
        "update club_member set email_next = ? where id = 3",
        index.toStoreWithNext("former@a").next());
    assertThat(save("V2__twin.sql").out())
        .contains("index in email_next differs", "id 3.", "No statement can run now");

    jdbc.update(
        "update club_member set email_next = ? where id = 3",
        index.toStoreWithNext(emails().get(2)).next());
    assertThat(Run.in(project, "encrypt-column", "--apply").out())
        .contains("Encrypted 3, failed 0");
    assertThat(save("V2__twin.sql").out())
        .contains("Saved to", "The index then rotates")
        .doesNotContain("Plaintext.WRITE");
  }

  @Test
  void savesNoStatementThatDropsADeclaredNextColumn() throws IOException {
    createRotatingMembers();
    String option = "--remove-next-column=club_member.email_next";

    assertThat(Run.in(project, "encrypt-column", option, "--migration=drop.sql").out())
        .contains("remove nextColumn from RotatingMember.email", "No statement can run now");
    assertThat(Run.in(project, "encrypt-column", option, "--apply").err())
        .contains("cannot be combined");
    assertThat(Run.in(project, "encrypt-column", "--remove-next-column=email_next").err())
        .contains("TABLE.COLUMN", "club_member");
  }

  @Test
  void keepsTheRolloutOfOneColumnApartFromTheNextColumnOfAnother() throws IOException {
    createRotatingMembers();
    compile(Club.Card.class);
    jdbc.execute(
        "delete from club_member; create table club_card (id bigint primary key, photo text)");
    assertThat(Run.in(project, "encrypt-column").out())
        .contains(
            "Deploy with Plaintext.WRITE",
            "club_member.email only gets its nextColumn",
            "--latchkey.keyset=index");

    jdbc.execute("alter table club_member drop constraint club_member_email_index_key");
    assertThat(Run.in(project, "encrypt-column").out())
        .contains("Deploy with Plaintext.WRITE")
        .doesNotContain("with nextColumn", "only gets");
  }

  private void createRotatingMembers() throws IOException {
    createIndexedMembers();
    Files.delete(project.resolve("target/classes/Member.class"));
    compile(Club.RotatingMember.class);
    jdbc.execute("alter table club_member add email_next bytea");
  }

  @Test
  void asksForNoMoreRoomOnceBytesAreEncrypted() throws IOException {
    use(MariaDbServer.shared().url(), "");
    compile(Club.Card.class);
    jdbc.execute("create table club_card (id bigint primary key, photo varbinary(308))");
    jdbc.execute("insert into club_card values (1, repeat('x', 255))");
    assertThat(Run.in(project, "encrypt-column", "--apply").out()).contains("Encrypted 1");

    Run again = Run.in(project, "encrypt-column");

    assertThat(again.code()).as(again.out()).isZero();
  }

  private void createIndexedMembers() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    setMode("accept");
    jdbc.execute(
        "create table club_member (id bigint primary key, email text, email_index bytea unique)");
    int id = 0;
    for (String email : List.of("ann@a", "bob@a", "Cy@a")) {
      jdbc.update("insert into club_member values (?, ?, ?)", ++id, email, index.toStore(email));
    }
  }

  private void index(int id, String email) {
    jdbc.update("update club_member set email_index = ? where id = ?", index.toStore(email), id);
  }
}
