package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The report and the migration name what a foreign key did to other rows. */
class DroppedForeignKeyIntegrationTests extends ClubProject {

  @ParameterizedTest
  @ValueSource(strings = {"on delete cascade", "on delete set default", "on update set null"})
  void namesTheActionOnPostgres(String action) throws IOException {
    usePostgres();
    createLetters(action);

    assertThat(save("V1__prepare.sql").out()).contains(action + ": the rows of \"letter\"");
    migrate();
    save("V2__constraints.sql");

    assertThat(migrations.resolve("V2__constraints.sql")).content().contains(action);
  }

  @Test
  void namesTheActionsOfBothDirectionsOnMariaDb() throws IOException {
    use(MariaDbServer.shared().url(), "");
    createLetters("on delete set null");
    jdbc.execute("create table login (email varchar(191) primary key)");
    jdbc.execute(
        "alter table club_member add foreign key (email) references login (email) on delete cascade on update cascade");

    Run.in(project, "encrypt-column", "--with-pause", "--migration", "db/migration/V1__all.sql");
    migrate();

    assertThat(migrations.resolve("V1__all.sql"))
        .content()
        .containsPattern("on delete set null .* `letter`")
        .containsPattern("on delete cascade and on update cascade .* `club_member`");
  }

  @Test
  void namesNoActionForAKeyThatOnlyRestricts() throws IOException {
    usePostgres();
    createLetters("on delete restrict");

    assertThat(save("V1__prepare.sql").out()).contains("sent_to").doesNotContain("on delete");
  }

  private void createLetters(String action) throws IOException {
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);
    jdbc.execute(
        "create table letter (email varchar(191), constraint sent_to foreign key (email) references club_member (email) %s)"
            .formatted(action));
  }
}
