package dev.latchkey.test.internal.database;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.process.Programs;
import dev.latchkey.test.internal.process.Watchdog;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A real PostgreSQL on a free port of the loopback interface, with one table, {@code orders}, that
 * members of {@link #READERS} may read. All users but its superuser need a password. It stops with
 * {@link #close()}, or with the JVM, even if the JVM is killed.
 */
public final class PostgresServer implements AutoCloseable {

  /** The role that may read the table. */
  public static final String READERS = "readers";

  static final String SUPERUSER = "postgres";

  private static final String WHO_MAY_COME_IN =
      """
      local all all reject
      host all %s 127.0.0.1/32 trust
      host all all 127.0.0.1/32 scram-sha-256
      host replication %1$s 127.0.0.1/32 trust
      """
          .formatted(SUPERUSER);

  private final Path data;
  private final EmbeddedPostgres postgres;
  private Watchdog watchdog;

  private PostgresServer(Path data, EmbeddedPostgres postgres, Watchdog watchdog) {
    this.data = data;
    this.postgres = postgres;
    this.watchdog = watchdog;
  }

  /** Starts a server and waits until it responds. */
  public static PostgresServer start() {
    PostgresServer server = launch(PostgresServer::lock);
    server.execute("CREATE ROLE " + READERS);
    server.execute("CREATE TABLE orders (id int PRIMARY KEY, item text)");
    server.execute("INSERT INTO orders SELECT n, 'item ' || n FROM generate_series(1, 100) n");
    server.execute("GRANT SELECT ON orders TO " + READERS);
    return server;
  }

  private static PostgresServer launch(Consumer<File> prepare) {
    try {
      Path data = Files.createTempDirectory("postgres");
      EmbeddedPostgres postgres =
          EmbeddedPostgres.builder()
              .setDataDirectory(data)
              .setDataDirectoryCustomizer(prepare)
              .setPort(BaoServer.freePort())
              .setPGStartupWait(Duration.ofSeconds(60))
              .start();
      return new PostgresServer(data, postgres, watch(data));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Starts a standby that streams from this server. Nothing may write until that returns. */
  public PostgresServer startStandby() {
    execute("CHECKPOINT");
    return launch(directory -> copyTo(directory.toPath()));
  }

  private void copyTo(Path standby) {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.endsWith("postmaster.pid") && !file.endsWith("epg-lock")) {
          Path copy = standby.resolve(data.relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
      Files.createFile(standby.resolve("standby.signal"));
      Files.writeString(
          standby.resolve("postgresql.auto.conf"),
          "primary_conninfo = 'host=127.0.0.1 port=%s user=%s'%n".formatted(port(), SUPERUSER));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Lets a standby lag until {@link #resumeReplay()}. */
  public void pauseReplay() {
    execute("SELECT pg_wal_replay_pause()");
  }

  public void resumeReplay() {
    execute("SELECT pg_wal_replay_resume()");
  }

  private static Watchdog watch(Path data) throws IOException {
    long pid = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0));
    return Watchdog.of(ProcessHandle.of(pid).orElseThrow(), "QUIT");
  }

  /** PostgreSQL and PgBouncer refuse to run as root. */
  static ProcessBuilder notAsRoot(ProcessBuilder command) {
    if (System.getProperty("user.name").equals("root")) {
      command.command().addAll(0, List.of("unshare", "-U"));
    }
    return command;
  }

  private static void lock(File data) {
    try {
      Files.writeString(data.toPath().resolve("pg_hba.conf"), WHO_MAY_COME_IN);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Restarts the server, which ends all connections. */
  public void restart() {
    try {
      String command = Files.readString(data.resolve("postmaster.opts"));
      String control =
          command.substring(0, command.indexOf(" \"")).replaceAll("postgres(\\.exe)?$", "pg_ctl");
      Path log = data.resolve("restart.log");
      watchdog.close();
      // the server inherits the output, so a pipe would stay open
      Programs.run(
          notAsRoot(
                  new ProcessBuilder(control, "restart", "-w", "-m", "fast", "-D", data.toString()))
              .redirectOutput(log.toFile()));
      watchdog = watch(data);
    } catch (IOException ex) {
      throw new UncheckedIOException("See restart.log in " + data, ex);
    }
  }

  /** Restarts the server as a replica, which answers queries, and follows a server that is gone. */
  public void becomeReplica() {
    try {
      Files.createFile(data.resolve("standby.signal"));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    restart();
  }

  /** The server that all tests of this JVM share. It runs as long as the JVM. */
  public static PostgresServer shared() {
    return Shared.SERVER;
  }

  public int port() {
    return postgres.getPort();
  }

  /** The URL, without a user. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:%s/postgres".formatted(port());
  }

  /** Runs a statement as the superuser. */
  public void execute(String sql) {
    try (Connection connection = connect(SUPERUSER, "");
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException ex) {
      throw new IllegalStateException(ex);
    }
  }

  /** Whether a user exists, with or without a password. */
  public boolean hasUser(String name) {
    try (Connection connection = connect(SUPERUSER, "");
        PreparedStatement statement =
            connection.prepareStatement("SELECT 1 FROM pg_roles WHERE rolname = ?")) {
      statement.setString(1, name);
      return statement.executeQuery().next();
    } catch (SQLException ex) {
      throw new IllegalStateException(ex);
    }
  }

  /** The role that owns a table. */
  public String owner(String table) {
    try (Connection connection = connect(SUPERUSER, "");
        PreparedStatement statement =
            connection.prepareStatement("SELECT tableowner FROM pg_tables WHERE tablename = ?")) {
      statement.setString(1, table);
      ResultSet rows = statement.executeQuery();
      return rows.next() ? rows.getString(1) : "no table " + table;
    } catch (SQLException ex) {
      throw new IllegalStateException(ex);
    }
  }

  /** Opens a session of a user. */
  public Connection connect(String user, String password) throws SQLException {
    return DriverManager.getConnection(url(), user, password);
  }

  @Override
  public void close() {
    watchdog.close();
    try {
      postgres.close();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  @Override
  public String toString() {
    return "database at " + url();
  }

  private static final class Shared {
    static final PostgresServer SERVER = start();
  }
}
