package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.MySqlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.core.NativeQuery;
import org.postgresql.core.Parser;
import org.springframework.dao.DataAccessException;

/** The one migration of {@code --with-pause}. Tests with an application are in proof/advice. */
class PauseIntegrationTests extends ClubProject {

  private static final String FILE = "db/migration/V1__encrypt.sql";

  @Test
  void changesNothingOnPostgresIfADuplicateHasArrived() throws IOException {
    usePostgres();
    jdbc.execute(MEMBERS);

    failsOnlyForDuplicates();
  }

  @Test
  void changesNothingOnMariaDbIfADuplicateHasArrived() throws IOException {
    use(MariaDbServer.shared().url(), "");
    jdbc.execute(MEMBERS.replace(" unique", "") + " collate utf8mb4_general_ci");

    failsOnlyForDuplicates();
  }

  @Tag("mysql")
  @Test
  void changesNothingOnMySqlIfADuplicateHasArrived() throws IOException {
    use(MySqlServer.shared().url(), "");
    jdbc.execute(MEMBERS + " collate utf8mb4_0900_bin");

    failsOnlyForDuplicates();
  }

  @Test
  void savesNoMigrationWhileOnlyTheCollationIgnoresCase() throws IOException {
    use(MariaDbServer.shared().url(), "");
    compile(Club.Guest.class);
    jdbc.execute(
        "create table club_guest (id bigint primary key, login varchar(40), address text, phone text)");

    assertThat(saveWithPause().out())
        .contains("Before step 1: The collation", "CASE_FOLD", "No statement can run now");
    assertThat(save("V1__prepare.sql").code()).isOne();
    assertThat(migrations).doesNotExist();

    jdbc.execute("alter table club_guest modify login varchar(40) collate utf8mb4_bin");
    assertThat(saveWithPause().out()).contains("Saved to").doesNotContain("Before step");
  }

  @Test
  void asksForTheNormalizationUntilARowUsesAnIndexColumnThatWasAddedByHand() throws IOException {
    use(MariaDbServer.shared().url(), "");
    compile(Club.Guest.class);
    jdbc.execute(
        "create table club_guest (id bigint primary key, login varchar(40), login_index varbinary(21), address text, phone text)");
    jdbc.execute("insert into club_guest (id, login) values (1, 'Ann'), (2, 'Bob')");

    assertThat(saveWithPause().out())
        .contains("Before step 1: The collation", "CASE_FOLD")
        .doesNotContain("formerly");
    assertThat(migrations).doesNotExist();

    jdbc.execute("update club_guest set login_index = 'in use' where id = 1");
    assertThat(saveWithPause().out())
        .contains("Saved to", "formerly = UNICODE")
        .doesNotContain("Before step");
  }

  @Test
  void savesTheMigrationIfTheAnnotationStatesTheDefaultNormalization() throws IOException {
    use(MariaDbServer.shared().url(), "");
    compile(Club.Fee.class);
    jdbc.execute(
        "create table club_fee (id bigint primary key, club_id bigint, payer varchar(40), amount decimal(19, 2))");

    assertThat(saveWithPause().out()).contains("Saved to").doesNotContain("ignores case");
  }

  @Test
  void asksForPausedWritesIfNoSaveCanSearchInThePlaceOfTheKey() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute(MEMBERS.replace("unique", "unique initially deferred"));
    jdbc.execute("insert into club_member values (1, 'rene@a')");

    assertThat(saveWithPause().out()).contains("Keep writes to club_member.email paused");
  }

  private void failsOnlyForDuplicates() throws IOException {
    compile(Club.Member.class);
    jdbc.execute(
        "insert into club_member values (1, 'rene@a'), (2, 'rené@a'), (3, 'rene@a '), (4, null), (5, null)");
    assertThat(saveWithPause().out())
        .contains("Saved to", "email=accept", "Table club_member needs free space")
        .doesNotContain("=write", "Plaintext.WRITE", "paused");
    assertThat(Files.readAllLines(project.resolve(FILE)).get(0)).contains("to zero", "way back");
    jdbc.execute("insert into club_member values (6, 'Rene@a')");

    assertThatExceptionOfType(FlywayException.class).isThrownBy(this::migrate);
    assertThat(columnsOfMembers()).containsOnlyKeys("id", "email");
    assertThat(saveWithPause().out()).contains("id 1 = 6", "No statement can run now");

    jdbc.execute("delete from club_member where id = 6");
    jdbc.execute("delete from flyway_schema_history where not success");
    migrate();
    assertThat(columnsOfMembers()).containsKey("email_index");
  }

  @Test
  void looksForDuplicatesOnlyWhereTheKeyDoes() throws IOException {
    usePostgres();
    compile(Club.RotatingMember.class);
    jdbc.execute("create table club_member (id int, club int, gone boolean, email text)");
    jdbc.execute("create unique index on club_member (club, email) where not gone");
    jdbc.execute(
        "insert into club_member values (1, 1, false, 'a'), (2, 2, false, 'A'), (3, 1, true, 'A'),"
            + " (4, null, false, 'a'), (5, null, false, 'A')");

    saveWithPause();
    migrate();

    assertThat(columnsOfMembers()).containsKeys("email_index", "email_next");
  }

  @Test
  void altersAllTablesOfPostgresInOneTransaction() throws IOException, SQLException {
    createMembers();
    compile(Club.Visit.class);
    jdbc.execute("create table club_visit (id bigint primary key, began timestamptz)");
    saveWithPause();
    jdbc.execute("create table letter (email text references club_member (email))");

    assertThatExceptionOfType(FlywayException.class).isThrownBy(this::migrate);

    assertThat(columnsOfMembers()).containsOnlyKeys("id", "email");
    assertThat(project.resolve(FILE)).content().contains("club_visit");

    List<String> byHand = new ArrayList<>();
    for (NativeQuery each :
        Parser.parseJdbcSql(
            Files.readString(project.resolve(FILE)), true, false, true, false, false)) {
      byHand.add(each.nativeSql);
    }
    assertThat(byHand).hasSize(1);
    assertThatExceptionOfType(DataAccessException.class)
        .isThrownBy(() -> jdbc.execute(byHand.get(0)));
    assertThat(columnsOfMembers()).containsOnlyKeys("id", "email");

    jdbc.execute("drop table letter");
    migrate();
    assertThat(columnsOfMembers()).containsKey("email_index");
  }

  @Test
  void causesNoWarningInAToolsTransactionWhateverTheNameOfAKey() throws IOException, SQLException {
    createMembers();
    jdbc.execute("alter index club_member_email_key rename to \"a;$latchkey$'\"");
    saveWithPause();
    List<String> warnings = new ArrayList<>();

    try (Connection connection = jdbc.getDataSource().getConnection();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute(Files.readString(project.resolve(FILE)));
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        warnings.add(it.getSQLState());
      }
      connection.rollback();
    }
    assertThat(columnsOfMembers()).containsOnlyKeys("id", "email");
    migrate();

    assertThat(warnings)
        .as("SQL states, of which Flyway logs all others as warnings")
        .containsOnly("00000");
    assertThat(columnsOfMembers()).containsKey("email_index");
  }

  @Test
  void estimatesTheSpaceOfTheEncryptedTable() throws IOException {
    createMembers();
    jdbc.execute(
        "insert into club_member select n, n || '@example.org' from generate_series(201, 20000) n");
    String size = "select pg_total_relation_size('club_member') >> 20";
    String report = saveWithPause().out();
    long estimate =
        Long.parseLong(
            report.replaceFirst(
                "(?s).*club_member needs free space: about (\\d+) MB to encrypt.*", "$1"));
    long before = jdbc.queryForObject(size, Long.class);

    migrate();
    jdbc.execute( // values with the sizes of a ciphertext and of an index
        "update club_member set email = rpad(md5(email), 3 + (length(email) + 35) / 3 * 4),"
            + " email_index = 'keyid' || decode(md5(email), 'hex')");

    assertThat(jdbc.queryForObject(size, Long.class) - before)
        .isBetween(estimate / 2, estimate * 5 / 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"accept", "refuse"})
  void neverSendsAnAlteredTableToTheModeWrite(String mode) throws IOException {
    createMembers();
    setMode(mode);
    saveWithPause();
    migrate();

    assertThat(save("V2__more.sql").out())
        .contains("-- 4.", "--latchkey.keyset=customers", "No statement can run now")
        .contains("Scale to zero")
        .doesNotContain("=write", "Plaintext.WRITE", "cannot pause");
    assertThat(Run.in(project, "encrypt-column", "--apply").code()).isOne();
    assertThat(emails()).noneMatch(each -> each.startsWith("lk:"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true})
  void namesBothWaysIfTheTableDoesNotShowWhichWasTaken(boolean hadPause) throws IOException {
    createGuests();
    assertThat((hadPause ? saveWithPause() : save("V1__prepare.sql")).out())
        .doesNotContain("skip this step", "cannot pause");
    migrate();

    assertThat(Run.in(project, "encrypt-column").out())
        .containsSubsequence("-- 2.", "--with-pause, skip this step", "login=write")
        .doesNotContain("Scale to zero");
    String withPause = saveWithPause().out();
    assertThat(withPause).contains("Scale to zero").doesNotContain("=write", "cannot pause");

    Files.write(
        project.resolve("application.properties"),
        withPause
            .lines()
            .filter(it -> it.endsWith("=accept"))
            .map(it -> it.replaceFirst(".* Set ", ""))
            .toList(),
        StandardOpenOption.APPEND);
    assertThat(Run.in(project, "encrypt-column").out())
        .containsSubsequence("-- 4.", "Scale to zero", "If you cannot pause", "login=accept")
        .doesNotContain("=write");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(booleans = {false})
  void namesBothWaysIfTheTableDoesNotShowWhichWasTakenInFurtherCases(boolean hadPause)
      throws IOException {
    namesBothWaysIfTheTableDoesNotShowWhichWasTaken(hadPause);
  }

  @Test
  void saysWhichColumnsTheMigrationLeavesOut() throws IOException {
    createMembers();
    Files.writeString(
        project.resolve("application.properties"),
        "spring.jpa.hibernate.naming.physical-strategy=com.example.club.Names",
        StandardOpenOption.APPEND);

    assertThat(saveWithPause().out()).containsSubsequence("club_member.email", "leaves out");
    assertThat(save("V1__prepare.sql").out()).doesNotContain("leaves out");
  }

  @Test
  void savesTheRestIfTheFirstStepHasRun() throws IOException {
    createMembers();
    save("V0.1__prepare.sql");
    migrate();

    assertThat(saveWithPause().out()).contains("Saved to").doesNotContain("set data type");
    migrate();

    assertThat(saveWithPause().out())
        .contains("No statement can run now")
        .doesNotContain("Keep writes");
  }

  @ParameterizedTest
  @CsvSource({
    "org.flywaydb:flyway-core, sql/encrypt.sql, false",
    "org.flywaydb:flyway-core, db/migration/V2__encrypt.sql --with-h2, false",
    "org.example:other, db/migration/V2__encrypt.sql, false",
    "org.liquibase:liquibase-core, db/migration/V2__encrypt.sql, true",
    "org.liquibase:liquibase-core, changes/encrypt.sql --with-h2, true",
    "org.example:other, changes/V2__encrypt.sql, true"
  })
  void savesAFileThatSpeaksOnlyOfItsToolAndOfThePause(
      String dependency, String arguments, boolean isForLiquibase) throws IOException {
    createMembers();
    Files.writeString(project.resolve("build.gradle"), "implementation '%s'".formatted(dependency));

    Run run =
        Run.in(project, ("encrypt-column --with-pause --migration " + arguments).split(" ", -1));

    assertThat(run.code()).as("%s", run).isZero();
    try (Stream<Path> files = Files.walk(project)) {
      assertThat(files.filter(it -> it.toString().endsWith(".sql")))
          .isNotEmpty()
          .allSatisfy(
              it -> {
                String text = Files.readString(it);
                assertThat(text).doesNotContainPattern("(?i)-- \\d|step \\d");
                assertThat(text.startsWith("-- liquibase formatted sql")).isEqualTo(isForLiquibase);
                assertThat(text.contains("-- changeset")).isEqualTo(isForLiquibase);
              });
    }
  }

  @Test
  void summarizesWhatTheSavedMigrationLeavesToDo() throws IOException {
    createMembers();
    compile(Club.Roster.class, Club.RosterSearch.class, Club.RosterSearchImpl.class);
    jdbc.execute("alter table club_member alter email set default 'none'");

    Run run = saveWithPause();

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .containsSubsequence(
            "200 plain",
            "Roster.reachable may go wrong",
            "has a default",
            "Saved to",
            "email=accept",
            "Scale to zero",
            "run the migration",
            "action=backup",
            "action=reencrypt",
            "vacuum (full, analyze) club_member;")
        .doesNotContain("alter table", "is missing", "admits duplicates");
  }

  @Test
  void savesNothingBeforeAMethodThatWillFailIsChanged() throws IOException {
    createMembers();
    compile(Club.Members.class);

    Run run = saveWithPause();

    assertThat(run.out()).contains("Members.login will stop working", "No statement can run now");
    assertThat(run.code()).isOne();
    assertThat(migrations).doesNotExist();
  }

  @Test
  void savesAMigrationForAnEncryptedColumnBesideAMethodThatFails() throws IOException {
    createMembers();
    compile(Club.Members.class);
    jdbc.execute(
        "update club_member set email = 'lk:AQ' || repeat('A', 40) || lpad(id::text, 6, '0')");

    assertThat(saveWithPause().out())
        .contains("Members.login will stop working", "Saved to")
        .doesNotContain("Change the methods");
  }

  @Test
  void printsTheStatementsIfItCannotSaveThem() throws IOException {
    createMembers();
    saveWithPause();

    Run again = saveWithPause();

    assertThat(again.err()).contains("already exists");
    assertThat(again.out()).contains("200 plain", "alter table");
  }

  @Test
  void pausesNoWritesWithoutAUniqueKey() throws IOException {
    createGuests();

    assertThat(saveWithPause().out()).contains("Saved to").doesNotContain("Keep writes", "=write");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create view addresses as select email from club_member",
        "create unique index on club_member (reverse(email))",
        "create unique index on club_member (email, id) nulls not distinct"
      })
  void savesNothingBeforeAnObstacleOfEitherStep(String obstacle) throws IOException {
    createMembers();
    jdbc.execute(obstacle);

    assertThat(saveWithPause().out()).contains("Before step", "No statement can run now");
    assertThat(migrations).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--concurrently", "--decrypt", "--remove-next-column=a.b"})
  void refusesTheOptionsOfOtherWays(String option) {
    assertThat(Run.in(project, "encrypt-column", "--with-pause", option).err())
        .contains("--with-pause cannot be combined");
  }

  private void createGuests() throws IOException {
    usePostgres();
    compile(Club.Guest.class);
    jdbc.execute("create table club_guest as select 1 id, 'a' login, 'b' address, 'c' phone");
  }

  private void createMembers() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);
    jdbc.execute("insert into club_member select n, n || '@a' from generate_series(1, 200) n");
  }

  private Map<String, Object> columnsOfMembers() {
    return jdbc.queryForMap("select * from club_member where id = 1");
  }

  private Run saveWithPause() {
    return Run.in(project, "encrypt-column", "--with-pause", "--migration", FILE);
  }
}
