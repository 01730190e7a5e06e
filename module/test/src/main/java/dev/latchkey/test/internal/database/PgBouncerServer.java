package dev.latchkey.test.internal.database;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.software.Software;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * PgBouncer from Debian's packages, in transaction mode, in front of {@link
 * PostgresServer#shared()}. It uses its server connections in turn, so that consecutive
 * transactions of a client run in different sessions. It stops with the JVM, even if the JVM is
 * killed.
 */
public final class PgBouncerServer {

  /** The only user, who is a superuser of the database. */
  public static final String USER = "bounced";

  public static final String PASSWORD = "bounced-password";

  /** How many server connections it opens to each database. */
  public static final int POOL_SIZE = 6;

  private static final String CONFIGURATION =
      """
      [databases]
      * = host=127.0.0.1 port=%s

      [pgbouncer]
      listen_addr = 127.0.0.1
      listen_port = %s
      unix_socket_dir =
      auth_type = scram-sha-256
      auth_file = %s
      pool_mode = transaction
      default_pool_size = %s
      server_round_robin = 1
      ignore_startup_parameters = extra_float_digits
      log_connections = 0
      log_disconnections = 0
      """;

  /** Stops the server when standard input ends, which a killed JVM cannot prevent. */
  private static final String WATCHED =
      "\"$@\" 2>&1 </dev/null & server=$!; exec >/dev/null 2>&1; cat; kill -9 $server";

  private final int port;

  private final Process process;

  private PgBouncerServer(int port, Process process) {
    this.port = port;
    this.process = process;
  }

  private static final class Shared {

    static final PgBouncerServer SERVER = start(PostgresServer.shared());
  }

  /** The server that all tests of this JVM share. */
  public static PgBouncerServer shared() {
    return Shared.SERVER;
  }

  /**
   * The URL of a database, without a user. PgBouncer before 1.21 does not support statements that
   * are prepared on the server.
   */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:%s/%s?prepareThreshold=0".formatted(port, database);
  }

  private static PgBouncerServer start(PostgresServer postgres) {
    Path root = Software.fromDebian("pgbouncer", "pgbouncer", "libc-ares2", "libevent-2.1-7");
    postgres.execute("CREATE ROLE %s LOGIN SUPERUSER PASSWORD '%s'".formatted(USER, PASSWORD));
    try {
      int port = BaoServer.freePort();
      Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "pgbouncer-");
      Path users =
          Files.writeString(
              directory.resolve("users"), "\"%s\" \"%s\"\n".formatted(USER, PASSWORD));
      Path configuration =
          Files.writeString(
              directory.resolve("pgbouncer.ini"),
              CONFIGURATION.formatted(postgres.port(), port, users, POOL_SIZE));
      PgBouncerServer server = new PgBouncerServer(port, command(root, configuration).start());
      server.awaitStartup();
      return server;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static ProcessBuilder command(Path root, Path configuration) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", WATCHED, "sh"));
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(List.of("unshare", "-U")); // it refuses to run as root
    }
    command.addAll(
        List.of(root.resolve("usr/sbin/pgbouncer").toString(), configuration.toString()));
    ProcessBuilder builder = new ProcessBuilder(command);
    try (Stream<Path> libraries = Files.list(root.resolve("usr/lib"))) {
      builder
          .environment()
          .put(
              "LD_LIBRARY_PATH",
              libraries.map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
    }
    return builder;
  }

  private void awaitStartup() throws IOException {
    BufferedReader output = process.inputReader();
    List<String> lines = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      lines.add(line);
      if (line.contains("process up")) {
        Thread reader = new Thread(() -> output.lines().forEach(rest -> {}), "pgbouncer output");
        reader.setDaemon(true);
        reader.start();
        return;
      }
    }
    throw new IllegalStateException(String.join("\n", lines));
  }
}
