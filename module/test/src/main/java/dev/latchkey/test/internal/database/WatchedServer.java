package dev.latchkey.test.internal.database;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Starts a database server that stops with the JVM, even if the JVM is killed. */
final class WatchedServer {

  /** Stops the server when standard input ends, which a killed JVM cannot prevent. */
  private static final String WATCHED =
      "\"$0\" \"$@\" 2>&1 </dev/null & server=$!; exec >/dev/null 2>&1; cat; kill -9 $server";

  private WatchedServer() {}

  /** Returns when the server has printed a text, and fails with its output if it stops before. */
  static void start(ProcessBuilder server, String announcement) throws IOException {
    server.command().addAll(0, List.of("sh", "-c", WATCHED));
    BufferedReader output = server.start().inputReader();
    List<String> lines = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      lines.add(line);
      if (line.contains(announcement)) {
        Thread reader = new Thread(() -> output.lines().forEach(rest -> {}), "server output");
        reader.setDaemon(true);
        reader.start();
        return;
      }
    }
    throw new IllegalStateException(String.join("\n", lines));
  }
}
