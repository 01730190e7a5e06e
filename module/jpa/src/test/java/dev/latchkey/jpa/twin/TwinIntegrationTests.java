package dev.latchkey.jpa.twin;

import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.test.internal.database.MySqlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An application gets the same results with {@code @Encrypted} as without it, or a refusal that the
 * reference lists. {@code -Dtwin.first} and {@code -Dtwin.seeds} choose the seeds of the long runs.
 */
class TwinIntegrationTests {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(longs = 1)
  void behavesLikeAPlainAttribute(long seed) throws IOException {
    Experiment.on(Database.POSTGRESQL, seed).assertNoDifference(directory);
  }

  static LongStream seeds() {
    long first = Long.getLong("twin.first", 2);
    return LongStream.range(first, first + Long.getLong("twin.seeds", 9));
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("seeds")
  void behavesLikeAPlainAttributeOnPostgreSql(long seed) throws IOException {
    Experiment.on(Database.POSTGRESQL, seed).assertNoDifference(directory);
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("seeds")
  void behavesLikeAPlainAttributeOnMariaDb(long seed) throws IOException {
    Experiment.on(Database.MARIADB, seed).assertNoDifference(directory);
  }

  @Tag("mysql")
  @ParameterizedTest
  @MethodSource("seeds")
  void behavesLikeAPlainAttributeOnMySql(long seed) throws IOException {
    new Experiment(seed, TwinIntegrationTests::mySql, "char").assertNoDifference(directory);
  }

  private static Schema mySql() {
    String name = "s" + UUID.randomUUID().toString().replace("-", "");
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database " + name);
    return new Schema(url.replace("/shop", "/" + name), "root");
  }
}
