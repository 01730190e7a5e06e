package dev.latchkey.reencryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.test.internal.process.JavaProcess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job fits into a small heap, in whichever column and at whichever row the sizes jump. */
class SmallHeapIntegrationTests {

  private static final String LARGE = "repeat('x', 100000)";

  /** The leading column, a later one, one that its own pass writes, and the source of an index. */
  private static final List<String> JUMPS =
      List.of(
          LARGE + ", 'b', 's'",
          "'a', " + LARGE + ", 's'",
          "null, " + LARGE + ", 's'",
          "'a', 'b', " + LARGE);

  @ParameterizedTest
  @EnumSource(names = "POSTGRESQL")
  void completesWhenLargeValuesFollowShortOnes(Database database) throws Exception {
    String text = database == Database.POSTGRESQL ? "text" : "longtext";
    database.create(
        "(id bigint primary key, a %1$s, b %1$s, source %1$s, c %2$s)"
            .formatted(text, database.bytes()));
    Random random = new Random(database.name().hashCode());
    List<String> jumps = new ArrayList<>(JUMPS);
    Collections.shuffle(jumps, random);
    int rows = 0;
    for (String jump : jumps) {
      rows = insert(database, rows, 1000 + random.nextInt(100), "'a', 'b', 's'");
      rows = insert(database, rows, 250, jump);
    }

    String url = ((HikariDataSource) database.dataSource()).getJdbcUrl();
    Process job =
        JavaProcess.of("-XX:TieredStopAtLevel=4", "-Xmx64m", Job.class.getName(), url)
            .redirectErrorStream(true)
            .start();
    String output = new String(job.getInputStream().readAllBytes(), UTF_8);

    assertThat(job.waitFor()).as(output).isZero();
    assertThat(output).contains("%s re-encrypted, 0 failed, 0 remaining".formatted(3 * rows - 250));
    assertThat(
            database
                .jdbc()
                .queryForList(
                    "select id from person where a not like 'lk:%' or b not like 'lk:%' or c is null"))
        .isEmpty();
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "MARIADB")
  void completesOnMariaDb(Database database) throws Exception {
    completesWhenLargeValuesFollowShortOnes(database);
  }

  private static int insert(Database database, int last, int rows, String values) {
    database.execute(
        IntStream.rangeClosed(last + 1, last + rows)
            .mapToObj(id -> "(%s, %s)".formatted(id, values))
            .collect(joining(", ", "insert into person (id, a, b, source) values ", "")));
    return last + rows;
  }

  /** Runs in a JVM of its own. */
  static final class Job {

    public static void main(String[] arguments) {
      try (HikariDataSource pool = new HikariDataSource()) {
        pool.setJdbcUrl(arguments[0]);
        Texts texts = new Texts();
        List<Reencryption<?>> data = new ArrayList<>();
        for (String name : List.of("a", "b")) {
          data.add(Reencryption.of(texts, column(pool, name).asMarkedText("lk:")));
        }
        JdbcColumn<Long> index = column(pool, "c").computedFrom("source");
        data.add(Reencryption.of(texts, index.withAssociatedData(id -> new byte[] {1})));
        ReencryptionWork work = new ReencryptionWork(data, JobProgress.NONE);
        work.run();
        System.out.println(work.progress());
      }
    }

    private static JdbcColumn<Long> column(HikariDataSource pool, String name) {
      return JdbcColumn.of(pool, "person", "id", Long.class, name);
    }
  }
}
