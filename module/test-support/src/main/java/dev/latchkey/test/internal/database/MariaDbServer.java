package dev.latchkey.test.internal.database;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.process.Programs;
import dev.latchkey.test.internal.process.ServerProcess;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * MariaDB, on a free port of the loopback interface, in a time zone of its own. It stops with the
 * JVM, even if the JVM is killed.
 */
public final class MariaDbServer {

  private final Software software;
  private final Path data;
  private final int port;

  private MariaDbServer(Software software, Path data, int port) {
    this.software = software;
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
    Software software = Software.onPathOrFromApt("mariadbd", "mariadb-server-core");
    try {
      Path data = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "mariadb-");
      MariaDbServer server = new MariaDbServer(software, data, BaoServer.freePort());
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
    Path sql =
        Files.writeString(
            data.resolve("system.sql"),
            String.join(
                "\n",
                "CREATE DATABASE mysql;",
                "USE mysql;",
                Files.readString(script("system_tables.sql")),
                Files.readString(script("system_tables_data.sql")),
                "CREATE DATABASE shop;",
                "USE shop;",
                script));
    String output = Programs.run(server("--bootstrap").redirectInput(sql.toFile()));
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
            "--socket=s",
            "--init-file=" + grants);
    server.command().addAll(options);
    ServerProcess.start(server, Pattern.compile("ready for connections"));
  }

  private ProcessBuilder server(String... options) throws IOException {
    ProcessBuilder server =
        software.command(
            "mariadbd",
            "--no-defaults",
            "--datadir=" + data,
            // a server that starts deletes the temporary tables of all others in its directory
            "--tmpdir=" + Files.createDirectories(data.resolve("tmp")),
            "--lc-messages-dir=" + script("system_tables.sql").getParent(),
            "--innodb-log-file-size=8M",
            "--innodb-flush-log-at-trx-commit=0",
            "--user=" + System.getProperty("user.name"));
    server.command().addAll(List.of(options));
    return server;
  }

  /** Names and directories differ between versions and distributions. */
  private Path script(String name) {
    return software.file(
        Stream.of("share/mariadb/", "share/mysql/", "share/")
            .flatMap(
                directory -> Stream.of(directory + "mariadb_" + name, directory + "mysql_" + name))
            .toArray(String[]::new));
  }
}
