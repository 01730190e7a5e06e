package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The report for one unique column with a new keyset, if a file gets the statements. */
class ShortReportIntegrationTests extends ClubProject {

  @BeforeEach
  void createMembers() throws IOException {
    use(MariaDbServer.shared().url(), "");
    compile(Club.Member.class);
    jdbc.execute(MEMBERS + " collate utf8mb4_general_ci");
    jdbc.execute("insert into club_member values (1, 'ann@a'), (2, 'bob@a')");
    Path properties = project.resolve("application.properties");
    Files.write(
        properties,
        Files.readAllLines(properties).stream().filter(it -> !it.contains(".keysets.")).toList());
    setProperty("latchkey.owner=club");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--with-pause --write-properties --migration", "--migration"})
  void printsTheFindingsThenTheFileThenTheNextStep(String options) {
    String report = report(options);

    assertThat(report)
        .containsSubsequence("2 plain", "Saved to", "Next, ", "action=reencrypt")
        .containsOnlyOnce("accents")
        .doesNotContain("alter table", "could not be read");
    assertThat(report.split("\\s+", -1)).hasSizeLessThan(300);
    assertThat(project.resolve("V1.sql")).content().contains("alter table");
  }

  @Test
  void printsTheObstaclesFirstAndNoStatementThatTheyHoldBack() {
    jdbc.execute("create view addresses as select email from club_member");
    jdbc.execute("alter table club_member drop index email");
    jdbc.execute("insert into club_member values (3, 'Ann@a')");

    assertThat(report("--with-pause --migration"))
        .containsPattern("0 encrypted\\R  Before step")
        .containsSubsequence("id 1 = 3", "was not created", "run the command again")
        .doesNotContain("alter table");
  }

  @Test
  void saysThatAKeysetWhichExistsCouldNotBeRead() throws IOException {
    setProperty("latchkey.owner=shop");

    assertThat(report("--migration")).contains("Keyset customers could not be read");
  }

  private String report(String options) {
    return Run.in(project, "encrypt-column %s V1.sql".formatted(options).split(" ", -1)).out();
  }
}
