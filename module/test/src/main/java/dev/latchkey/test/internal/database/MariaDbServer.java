package dev.latchkey.test.internal.database;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.software.Software;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * MariaDB from Debian's packages, on a free port of the loopback interface, in a time zone of its
 * own. It stops with the JVM, even if the JVM is killed.
 */
public final class MariaDbServer {

  private final Path root;
  private final Path data;
  private final int port;

  private MariaDbServer(Path root, Path data, int port) {
    this.root = root;
    this.data = data;
    this.port = port;
  }

  private static final class Shared {
    static final MariaDbServer SERVER = start("", List.of());
  }

  /** The server that all tests of this JVM share. */
  public static MariaDbServer shared() {
    return Shared.SERVER;
  }

  /**
   * Starts a server that accepts no writes, like a reader of Amazon Aurora.
   *
   * @param script fills the database {@code shop}
   */
  public static MariaDbServer reader(String script) {
    return start(script, List.of("--innodb-read-only", "--skip-grant-tables"));
  }

  private static MariaDbServer start(String script, List<String> options) {
    Path root = Software.fromDebian("mariadb", "mariadb-server-core", "libaio1", "liburing2");
    try {
      Path data = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "mariadb-");
      MariaDbServer server = new MariaDbServer(root, data, BaoServer.freePort());
      server.createTables(script);
      server.run(options);
      return server;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** The URL, without a user: root has no password. */
  public String url() {
    return "jdbc:mariadb://127.0.0.1:%s/shop".formatted(port);
  }

  private void createTables(String script) throws IOException {
    Path scripts = root.resolve("usr/share/mysql");
    Path sql =
        Files.writeString(
            data.resolve("system.sql"),
            String.join(
                "\n",
                "CREATE DATABASE mysql;",
                "USE mysql;",
                Files.readString(scripts.resolve("mysql_system_tables.sql")),
                Files.readString(scripts.resolve("mysql_system_tables_data.sql")),
                "CREATE DATABASE shop;",
                "USE shop;",
                script));
    Process process = server("--bootstrap").redirectInput(sql.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes());
    if (output.contains("ERROR")) {
      throw new IllegalStateException(output);
    }
  }

  private void run(List<String> options) throws IOException {
    Path grants =
        Files.writeString(
            data.resolve("grants.sql"),
            "GRANT ALL ON *.* TO root@'127.0.0.1' WITH GRANT OPTION;\n");
    ProcessBuilder server =
        server(
            "--port=" + port,
            "--bind-address=127.0.0.1",
            "--skip-name-resolve",
            "--default-time-zone=+09:00",
            "--socket=" + data.resolve("s"),
            "--init-file=" + grants);
    server.command().addAll(options);
    WatchedServer.start(server, "ready for connections");
  }

  private ProcessBuilder server(String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                root.resolve("usr/sbin/mariadbd").toString(),
                "--no-defaults",
                "--datadir=" + data,
                // a server that starts deletes the temporary tables of all others in its directory
                "--tmpdir=" + Files.createDirectories(data.resolve("tmp")),
                "--lc-messages-dir=" + root.resolve("usr/share/mysql"),
                "--innodb-log-file-size=8M",
                "--innodb-flush-log-at-trx-commit=0",
                "--user=" + System.getProperty("user.name")));
    command.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LD_LIBRARY_PATH", libraries());
    return builder;
  }

  /** The packages' own directories, which are named after the machine's architecture. */
  private String libraries() {
    File[] directories = root.resolve("usr/lib").toFile().listFiles(File::isDirectory);
    return List.of(directories == null ? new File[0] : directories).stream()
            .map(File::toString)
            .collect(Collectors.joining(File.pathSeparator))
        + File.pathSeparator;
  }
}
