package dev.latchkey.releases.runs;

import static dev.latchkey.releases.runs.Notes.CURRENT;
import static dev.latchkey.releases.runs.Notes.REENCRYPT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.releases.ReleaseClassPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The release in {@code -Dcheckout} is the oracle for the actions of this build on a seeded table.
 * The build does not run it: {@code .ci/rolling-upgrade} does.
 */
class SeededRuns {

  private static final int ROWS = 3000;
  private static final int INTERRUPTED = 1;
  private static final int WITH_FAILED_ROWS = 4;

  /** Nulls, sizes that jump, rows that the leading column lacks, and a damaged value. */
  private static final String SEED =
      """
      create table note (id bigint primary key, author text, body text, email text,
        email_index bytea, photo bytea, writes int default 0);
      create unique index on note (email_index);
      select setseed(0.5);
      insert into note (id, author, body, email, photo) select n,
        case when n < 2500 or random() < 0.5 then 'author ' || n end,
        case when random() < 0.8 then repeat('b', case when n / 50 = 52 then 60000 else 9 end) end,
        case when random() < 0.8 then n || '@example.org' end,
        case when random() < 0.5 then repeat('p', case when n / 50 = 12 then 90000 else 9 end)::bytea end
        from generate_series(1, 3000) n;
      update note set body = 'lk:AAAAAAAA' where id = 2800;
      create function counted() returns trigger language plpgsql as
        $$ begin new.writes = old.writes + 1; return new; end $$;
      create trigger counted before update on note for each row execute function counted()
      """;

  @TempDir static Path stores;

  private static String release = "";
  private static Notes oracle;
  private static List<String> expectedLog = List.of();
  private static List<String> expectedRows = List.of();

  @BeforeAll
  static void runTheRelease() throws Exception {
    release =
        ReleaseClassPath.of(
            Path.of(Objects.requireNonNull(System.getProperty("checkout"), "-Dcheckout")));
    oracle = seeded("oracle");
    expectedLog = oracle.perform(release, WITH_FAILED_ROWS, REENCRYPT);
    expectedRows = shapes(oracle);
    assertThat(expectedLog).hasSize(6);
  }

  @Test
  void endsAsTheReleaseDoesAtFirstAndAfterARotation() throws Exception {
    Notes notes = seeded("alike");
    List<String> plaintext = notes.values();

    assertThat(notes.perform(CURRENT, WITH_FAILED_ROWS, REENCRYPT)).isEqualTo(expectedLog);
    assertThat(shapes(notes)).isEqualTo(expectedRows);
    assertThat(rotate(notes, CURRENT)).isEqualTo(rotate(oracle, release));
    assertThat(shapes(notes)).isEqualTo(shapes(oracle));

    assertThat(oracle.decrypt(CURRENT, WITH_FAILED_ROWS))
        .isEqualTo(notes.decrypt(release, WITH_FAILED_ROWS));
    assertThat(oracle.values()).isEqualTo(plaintext);
    assertThat(notes.values()).isEqualTo(plaintext);
  }

  @Test
  void passesAnInterruptedRunInBothDirections() throws Exception {
    pass(seeded("upward"), release, CURRENT);
    pass(seeded("downward"), CURRENT, release);
  }

  /** The first version stops while it writes, and the second while it reads the rows again. */
  private static void pass(Notes notes, String first, String second) throws Exception {
    notes.perform(first, INTERRUPTED, REENCRYPT, "--outage-after=300");
    notes.perform(second, INTERRUPTED, REENCRYPT, "--outage-after=" + (ROWS + 300));

    List<String> log = notes.perform(first, WITH_FAILED_ROWS, REENCRYPT);

    assertThat(log)
        .noneMatch(line -> line.contains("note.author"))
        .last()
        .isEqualTo(expectedLog.get(expectedLog.size() - 1));
    assertThat(shapes(notes)).isEqualTo(expectedRows);
  }

  private static Notes seeded(String name) throws Exception {
    Notes notes = new Notes(stores.resolve(name), List.of(Notes.inPostgres(name)));
    notes.execute(SEED);
    notes.start(release, 0); // creates the keysets
    return notes;
  }

  /** A ciphertext is random, but its length is not. */
  private static List<String> shapes(Notes notes) {
    return notes.rows(
        "length(author) a, length(body) b, length(email) e, length(email_index) i, length(photo) p, writes");
  }

  private static List<String> rotate(Notes notes, String version) throws Exception {
    notes.rotate(version);
    return notes.perform(version, WITH_FAILED_ROWS, REENCRYPT);
  }
}
