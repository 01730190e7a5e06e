package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.converted.Club;
import dev.latchkey.command.Run;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;

/** The command plans the move from a converter, and leaves the rows to the application. */
class FormerConverterIntegrationTests extends ClubProject {

  @Test
  void savesTheMigrationButNeverRewritesARow() throws IOException {
    usePostgres();
    compile(Club.Member.class, Club.AesConverter.class);
    jdbc.execute(MEMBERS);
    jdbc.execute("insert into club_member values (1, 'q1Zx'), (2, 'Q1zX')"); // differ only in case

    Run plan =
        Run.in(
            project, "encrypt-column", "--with-pause", "--migration", "db/migration/V1__move.sql");
    assertThat(plan.out())
        .contains(
            "2 written by AesConverter",
            "Saved to",
            "cannot look for duplicates",
            "will now apply",
            "email=accept",
            "Keep writes to club_member.email paused")
        .doesNotContain("id 1 = 2", "Not examined");
    migrate();
    setMode("accept");

    assertThat(Run.in(project, "encrypt-column", "--apply").out())
        .contains("Let it encrypt the rows");
    assertThat(emails()).containsExactly("q1Zx", "Q1zX");
  }

  @Test
  void expectsNoIndexForBlankTextThatMayStandForNull() throws IOException {
    usePostgres();
    compile(Club.Member.class, Club.AesConverter.class);
    jdbc.execute(MEMBERS);
    jdbc.execute("alter table club_member add email_index bytea");
    jdbc.execute("insert into club_member values (1, '')");
    setMode("write");
    assertThat(Run.in(project, "encrypt-column").out())
        .doesNotContain("Some rows have no blind index");

    jdbc.execute("insert into club_member values (2, 'q1Zx')");
    assertThat(Run.in(project, "encrypt-column").out()).contains("Some rows have no blind index");
  }

  @Test
  void leavesToStartupOnlyWhatItCannotExamine() throws IOException {
    compile(
        Club.Card.class,
        Club.AesConverter.class,
        Club.AnyConverter.class,
        Club.DateConverter.class);

    assertThat(
            EncryptedAttributes.in(
                List.of(project.resolve("target/classes")), new StandardEnvironment()))
        .hasSize(3)
        .filteredOn(each -> each.review().unexamined() != null)
        .map(AttributeDescription::name)
        .containsExactly("Card.ofAnotherType", "Card.withAnotherKeyset");
  }
}
