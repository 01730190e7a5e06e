package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.MySqlServer;
import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An update trigger holds back the migrations that lead to a run, and no others. */
class TriggerReportIntegrationTests extends ClubProject {

  private static final String STAMPED =
      "create trigger stamped before update on club_member for each row execute function stamp()";

  @Test
  void savesTheMigrationOnceThePrintedStatementHasRun() throws IOException {
    createMembers();
    jdbc.execute(STAMPED);

    Run report = save("V1__prepare.sql");
    Run pause = Run.in(project, "encrypt-column", "--with-pause", "--migration", "pause.sql");

    assertThat(report.code()).isOne();
    assertThat(report.out()).contains("Before step 1: a run would fire the trigger stamped");
    assertThat(pause.out()).contains("would fire the trigger stamped", "was not created");
    assertThat(migrations).doesNotExist();

    jdbc.execute(found("`(create .*?)`", report));
    assertThat(save("V1__prepare.sql").out()).contains("Saved to").doesNotContain("stamped");
    migrate();
    assertThat(jdbc.queryForObject("select count(changed) from club_member", Long.class)).isZero();
  }

  @Test
  void savesTheMigrationWithThePrintedProperty() throws IOException {
    use(MariaDbServer.shared().url(), "");
    compile(Club.Member.class);
    jdbc.execute(MEMBERS + " collate utf8mb4_bin");
    jdbc.execute("create trigger noted after update on club_member for each row set @id = new.id");

    Run report = save("V1__prepare.sql");

    assertThat(report.out()).contains("on update current_timestamp", "was not created");
    setProperty(found("set (latchkey\\.reencryption\\S+)", report));
    assertThat(save("V1__prepare.sql").out()).contains("Saved to");
  }

  @Test
  @Tag("mysql")
  void savesNoMigrationWhileMySqlHidesTheTriggers() throws IOException {
    use(MySqlServer.shared().url(), "");
    compile(Club.Member.class);
    jdbc.execute(MEMBERS + " collate utf8mb4_bin");
    assertThat(Run.in(project, "encrypt-column").out())
        .contains("0 plain")
        .doesNotContain("cannot see");
    String user = schema.substring(0, 20);
    jdbc.execute("create user " + user);
    jdbc.execute("grant select, insert, update on %s.* to %s".formatted(schema, user));
    setProperty("spring.datasource.username=" + user);

    Run report = save("V1__prepare.sql");

    assertThat(report.out()).contains("cannot see the triggers of club_member", "was not created");
    setProperty(found("set (latchkey\\.reencryption\\S+)", report));
    assertThat(save("V1__prepare.sql").out()).contains("Saved to").doesNotContain("cannot see");
  }

  @Test
  void countsNoTriggerThatTheMigrationDrops() throws IOException {
    createMembers();
    jdbc.execute(
        "create function tidy() returns trigger language plpgsql as $$ begin new.email = lower(new.email); return new; end $$");
    jdbc.execute(
        "create trigger tidy before update on club_member for each row execute function tidy()");

    assertThat(Run.in(project, "encrypt-column").out()).contains("drop trigger if exists tidy");
    assertThat(save("V1__prepare.sql").out()).contains("Saved to").doesNotContain("would fire");
  }

  @Test
  void holdsBackANewIndexButNeitherAFinishedTableNorTheWayBack() throws IOException {
    createMembers();
    jdbc.execute(
        "alter table club_member alter email type text, drop constraint club_member_email_key");
    jdbc.execute("alter table club_member add email_index bytea unique");
    jdbc.update("update club_member set email_index = ?", index.toStore("ann@a"));
    setMode("accept");
    assertThat(Run.in(project, "encrypt-column", "--apply").out()).contains("Encrypted 1");
    jdbc.execute(STAMPED);

    setMode("refuse");
    Run finished = Run.in(project, "encrypt-column");
    assertThat(finished.out()).contains("Before the next re-encryption: a run would fire");
    assertThat(finished.code()).as(finished.out()).isZero();

    jdbc.execute("alter table club_member rename email_index to aside");
    assertThat(save("V1__index.sql").out()).contains("would fire", "was not created");
    jdbc.execute("alter table club_member rename aside to email_index");

    setMode("write");
    assertThat(Run.in(project, "encrypt-column", "--decrypt", "--apply").out())
        .contains("Decrypted 1");
    assertThat(Run.in(project, "encrypt-column", "--decrypt", "--migration", "back.sql").out())
        .contains("Saved to");
  }

  private void createMembers() throws IOException {
    usePostgres();
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);
    jdbc.execute("alter table club_member add changed timestamp");
    jdbc.execute("insert into club_member values (1, 'ann@a')");
    jdbc.execute(
        "create function stamp() returns trigger language plpgsql as $$ begin new.changed = now(); return new; end $$");
  }

  private static String found(String pattern, Run report) {
    return Pattern.compile(pattern)
        .matcher(report.out())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }
}
