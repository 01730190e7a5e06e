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

/**
 * MySQL from conda-forge, on a free port of the loopback interface, in a time zone of its own. It
 * stops with the JVM, even if the JVM is killed.
 */
public final class MySqlServer {

  private final Software software = Software.fromCondaForge("mysql", "mysql-server=9.6.0");
  private final Path directory;
  private final int port = BaoServer.freePort();

  private MySqlServer(Path directory) {
    this.directory = directory;
  }

  private static final class Shared {
    static final MySqlServer SERVER = start();
  }

  /** The server that all tests of this JVM share. */
  public static MySqlServer shared() {
    return Shared.SERVER;
  }

  /** The URL, without a user: root has no password. */
  public String url() {
    return "jdbc:mysql://127.0.0.1:%s/shop".formatted(port);
  }

  private static MySqlServer start() {
    try {
      MySqlServer server =
          new MySqlServer(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "mysql-"));
      Programs.run(server.server("--initialize-insecure"));
      server.run();
      return server;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private void run() throws IOException {
    Path script = Files.writeString(directory.resolve("shop.sql"), "CREATE DATABASE shop;\n");
    ServerProcess.start(
        server(
            "--port=" + port,
            "--bind-address=127.0.0.1",
            "--mysqlx=OFF",
            "--socket=s",
            "--default-time-zone=+09:00",
            "--init-file=" + script),
        Pattern.compile("ready for connections"));
  }

  private ProcessBuilder server(String... options) {
    ProcessBuilder server =
        software.command(
            "mysqld",
            "--no-defaults",
            "--datadir=" + directory.resolve("data"),
            "--tmpdir=" + directory,
            "--innodb-flush-log-at-trx-commit=0",
            "--sync-binlog=0",
            "--user=" + System.getProperty("user.name"));
    server.command().addAll(List.of(options));
    return server;
  }
}
