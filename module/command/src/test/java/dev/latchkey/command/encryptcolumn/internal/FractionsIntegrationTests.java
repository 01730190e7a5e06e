package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A migration erases the digits of a column's type, so the mapping has to state them first. */
class FractionsIntegrationTests extends ClubProject {

  private static final String RATES =
      "create table club_rate (id bigint primary key, unstated %s, four %s, zero %s, defined %s,"
          + " floating %s, seen %s, paid %s, sent %s)";

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "mariadb", "h2"})
  void savesNoMigrationWhileTheMappingRoundsOtherwise(String database) throws IOException {
    String time = connect(database);
    jdbc.execute(
        RATES.formatted(
            "numeric(12,4)",
            "numeric(12,6)",
            "numeric(9)",
            "numeric(12,2)",
            "numeric(7,2)",
            time + "(3)",
            time + "(6)",
            time + "(0)"));

    Run rolling = save("V1__prepare.sql");
    Run paused =
        Run.in(project, "encrypt-column", "--with-pause", "--migration", "db/migration/V1__a.sql");

    assertThat(migrations).doesNotExist();
    for (Run each : new Run[] {rolling, paused}) {
      assertThat(each.code()).isOne();
      assertThat(each.out())
          .contains(
              "has the scale 4, but Rate.unstated declares no scale",
              "@Column(precision = 12, scale = 4)",
              "has the scale 6, but Rate.four declares the scale 4",
              "@Column(precision = 9, scale = 0)",
              "has the scale 2, but Rate.defined declares the scale 4",
              "@Column(precision = 7, scale = 2) and @JdbcTypeCode(SqlTypes.NUMERIC)",
              "keeps 3 digits of a second, but Rate.seen declares no number of digits",
              "keeps 6 digits of a second, but Rate.paid declares 0",
              "keeps 0 digits of a second, but Rate.sent",
              "@Column(secondPrecision = 3)");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "mariadb", "h2"})
  void savesTheMigrationWhenTheMappingRoundsAsTheColumn(String database) throws IOException {
    String time = connect(database);
    jdbc.execute(
        RATES.formatted(
            database.equals("postgres") ? "numeric" : "double precision",
            "numeric(19,4)",
            "varchar(30)",
            "numeric(12,4)",
            "double precision",
            database.equals("mariadb") ? "datetime(6)" : "timestamp",
            database.equals("mariadb") ? "datetime" : "timestamp(0)",
            time + "(3)"));

    assertThat(save("V1__prepare.sql").out()).doesNotContain("only the mapping rounds");
    assertThat(migrations.resolve("V1__prepare.sql")).content().contains("four", "paid");
  }

  @Test
  void savesNoMigrationWhenOnlyTheMappingRounds() throws IOException {
    usePostgres();
    compile(Club.Fee.class);
    jdbc.execute("create table club_fee (id int, club_id int, payer text, amount numeric)");

    assertThat(save("V1__prepare.sql").out())
        .contains("has no fixed scale, but Fee.amount declares the scale 2", "Remove the scale");
    assertThat(migrations).doesNotExist();
  }

  /** Returns the name of the database's type for a date with a time. */
  private String connect(String database) throws IOException {
    switch (database) {
      case "postgres" -> usePostgres();
      case "mariadb" -> use(MariaDbServer.shared().url(), "");
      default -> configure("jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(schema), "sa");
    }
    compile(Club.Rate.class);
    return database.equals("mariadb") ? "datetime" : "timestamp";
  }
}
