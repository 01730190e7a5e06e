package dev.latchkey.rabbitmq;

import static org.awaitility.Awaitility.await;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.process.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real RabbitMQ on free ports of the loopback interface, whose users the test makes and deletes.
 * It ends with {@link #close()}, and at the latest with the JVM, however that ends.
 */
final class RabbitServer implements AutoCloseable {

  static final String ADMIN = "admin";
  static final String ADMIN_PASSWORD = "password-of-the-admin";

  /** What the server prints when it can be used. */
  private static final Pattern STARTED = Pattern.compile(" completed with ");

  private static final String CONFIGURATION =
      """
      listeners.tcp.1 = 127.0.0.1:%d
      management.tcp.ip = 127.0.0.1
      management.tcp.port = %d
      collect_statistics_interval = 500
      default_user = %s
      default_pass = %s
      log.file = false
      log.console = true
      log.console.level = error
      """;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int port = BaoServer.freePort();
  private final int managementPort = BaoServer.freePort();
  private final int epmdPort = BaoServer.freePort();
  private final Path directory;
  private final List<ServerProcess> processes = new ArrayList<>();

  private RabbitServer(Path directory) {
    this.directory = directory;
  }

  /** Starts a server and waits until it can be used. */
  static RabbitServer start() {
    RabbitBinaries binaries = RabbitBinaries.find();
    try {
      RabbitServer server =
          new RabbitServer(
              Files.createTempDirectory(Path.of("target").toAbsolutePath(), "rabbitmq-"));
      server.run(binaries);
      return server;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Erlang's directory of nodes comes first, or the server would start one that outlives it. */
  private void run(RabbitBinaries binaries) throws IOException {
    Files.writeString(
        directory.resolve("rabbitmq.conf"),
        CONFIGURATION.formatted(port, managementPort, ADMIN, ADMIN_PASSWORD));
    Files.writeString(directory.resolve("enabled_plugins"), "[rabbitmq_management].");
    ProcessBuilder epmd = new ProcessBuilder(binaries.epmd().toString(), "-d", "-d");
    ProcessBuilder server = new ProcessBuilder(binaries.server().toString());
    epmd.environment().putAll(environment(binaries));
    server.environment().putAll(environment(binaries));
    processes.add(ServerProcess.start(epmd, Pattern.compile("entering the main select")));
    processes.add(ServerProcess.start(server, STARTED));
  }

  private Map<String, String> environment(RabbitBinaries binaries) {
    return Map.ofEntries(
        Map.entry("HOME", directory.toString()),
        Map.entry("PATH", binaries.erlang() + ":" + System.getenv("PATH")),
        Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
        Map.entry("ERL_EPMD_PORT", String.valueOf(epmdPort)),
        Map.entry("RABBITMQ_DIST_PORT", String.valueOf(BaoServer.freePort())),
        Map.entry("RABBITMQ_NODENAME", "test%d@localhost".formatted(port)),
        Map.entry("RABBITMQ_CONF_ENV_FILE", directory.resolve("none").toString()),
        Map.entry("RABBITMQ_CONFIG_FILE", directory.resolve("rabbitmq.conf").toString()),
        Map.entry("RABBITMQ_ADVANCED_CONFIG_FILE", directory.resolve("none.config").toString()),
        Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", directory.resolve("enabled_plugins").toString()),
        Map.entry("RABBITMQ_MNESIA_BASE", directory.resolve("data").toString()),
        Map.entry("RABBITMQ_LOG_BASE", directory.resolve("log").toString()),
        // the script becomes the server, instead of waiting for it
        Map.entry("RUNNING_UNDER_SYSTEMD", "true"));
  }

  int port() {
    return port;
  }

  /** The address of the management API, which creates and deletes users. */
  URI managementUri() {
    return URI.create("http://127.0.0.1:" + managementPort);
  }

  /** The server's own processes: Erlang's directory of nodes, and the node. */
  List<ProcessHandle> processes() {
    return processes.stream().map(ServerProcess::handle).toList();
  }

  /** Makes a user who may do everything, or changes its password. */
  void makeUser(String name, String password) {
    put("users/" + name, Map.of("password", password, "tags", ""));
    put("permissions/%2F/" + name, Map.of("configure", ".*", "write", ".*", "read", ".*"));
  }

  /** Takes all permissions from a user, as a virtual host that is created again does. */
  void clearPermissions(String name) {
    exchange("DELETE", "permissions/%2F/" + name, null);
  }

  /** Deletes a user, whose open connections the server then closes. */
  void deleteUser(String name) {
    exchange("DELETE", "users/" + name, null);
  }

  /** The users of open connections, one for each. */
  List<String> connectedUsers() {
    return connections().stream().map(each -> each.path("user").asString("")).toList();
  }

  /** Closes all connections, as an operator does. */
  void closeConnections() {
    connections()
        .forEach(each -> exchange("DELETE", "connections/" + encode(each.path("name")), null));
    await().until(() -> connections().isEmpty());
  }

  private List<JsonNode> connections() {
    return JsonMapper.shared()
        .readTree(exchange("GET", "connections", null))
        .valueStream()
        .toList();
  }

  private static String encode(JsonNode name) {
    return name.asString().replace(" ", "%20").replace(">", "%3E");
  }

  private void put(String path, Map<String, String> json) {
    exchange("PUT", path, JsonMapper.shared().writeValueAsString(json));
  }

  private String exchange(String method, String path, @Nullable String body) {
    HttpRequest request =
        HttpRequest.newBuilder(managementUri().resolve("/api/" + path))
            .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .header("Authorization", "Basic " + credentials())
            .header("Content-Type", "application/json")
            .build();
    try {
      HttpResponse<String> response = http.send(request, BodyHandlers.ofString());
      boolean goneAlready = method.equals("DELETE") && response.statusCode() == 404;
      if (response.statusCode() >= 300 && !goneAlready) {
        throw new IllegalStateException("%s %s: %d".formatted(method, path, response.statusCode()));
      }
      return response.body();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted", ex);
    }
  }

  private static String credentials() {
    return Base64.getEncoder()
        .encodeToString((ADMIN + ":" + ADMIN_PASSWORD).getBytes(StandardCharsets.UTF_8));
  }

  /** Kills all its processes. */
  @Override
  public void close() {
    processes.forEach(ServerProcess::close);
  }
}
