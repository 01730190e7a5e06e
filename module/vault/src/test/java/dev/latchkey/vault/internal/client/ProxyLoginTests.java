package dev.latchkey.vault.internal.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.web.client.RestClient;

/** Reaches a server whose name only the proxy knows. */
class ProxyLoginTests {

  private final FakeVault vault = new FakeVault().answers("secret/db", 200, "{\"data\":{}}");
  private final LoginProxy proxy = new LoginProxy(vault.uri().getPort());

  @AfterEach
  void stop() throws IOException {
    for (String scheme : List.of("http", "https")) {
      for (String name : List.of("proxyHost", "proxyPort", "proxyUser", "proxyPassword")) {
        System.clearProperty(scheme + "." + name);
      }
    }
    proxy.close();
    vault.close();
  }

  @Test
  void logsInToTheProxy() {
    use("http", "app", "canary-pw");

    try (VaultConnection connection = connection("http")) {
      assertThat(connection.get("secret/db").status()).isEqualTo(200);
    }
    assertThat(proxy.requests).contains("GET http://vault.example.test:80/v1/secret/db HTTP/1.1");
  }

  @Test
  void namesThePropertiesWhenTheLoginIsMissingOrWrong() {
    use("http", null, null);
    rejects("http", "-Dhttp.proxyUser=… and -Dhttp.proxyPassword=…, or exclude");

    use("http", "app", "canary-wrong");
    rejects("http", "-Dhttp.proxyUser=…");
  }

  /** Correct credentials would not help. */
  @Test
  void saysThatTheProxyDoesNotAcceptAPassword() {
    proxy.challenge = "Negotiate";
    use("http", "app", "canary-pw");

    for (Function<RestClient, ClientAuthentication> login :
        List.of(
            VaultTestConnection.token("token"),
            new VaultTestConnection.AppRole("role", "secret"))) {
      assertThatExceptionOfType(StoreUnavailableException.class)
          .isThrownBy(() -> connection("http", login).get("secret/db"))
          .withMessageEndingWith("the proxy in front of it does not accept Basic authentication");
    }
  }

  /** The JDK reads the property once per process: a tunnel cannot log in here. */
  @Test
  void namesThePropertyThatAllowsPasswordsForTunnels() {
    use("https", "app", "canary-pw");

    rejects("https", "-Djdk.http.auth.tunneling.disabledSchemes= (empty)");
  }

  @Test
  void logsInToAProxyForTunnelsWhenTheJvmAllowsPasswords() throws Exception {
    Process process =
        JavaProcess.of(
                "-Djdk.http.auth.tunneling.disabledSchemes=",
                "-Dhttps.proxyHost=127.0.0.1",
                "-Dhttps.proxyPort=" + proxy.port(),
                "-Dhttps.proxyUser=app",
                "-Dhttps.proxyPassword=canary-pw",
                Tunnel.class.getName())
            .redirectErrorStream(true)
            .start();
    process.getInputStream().transferTo(OutputStream.nullOutputStream());

    assertThat(proxy.requests).contains("CONNECT vault.example.test:443 HTTP/1.1");
  }

  /** Another process, since the JDK reads the property once. */
  static final class Tunnel {

    public static void main(String[] arguments) {
      connection("https").get("secret/db");
    }
  }

  private static void rejects(String scheme, String action) {
    try (VaultConnection connection = connection(scheme)) {
      assertThatExceptionOfType(StoreUnavailableException.class)
          .isThrownBy(() -> connection.get("secret/db"))
          .withMessageContaining("the proxy in front of it requires a valid username and password")
          .withMessageNotContaining("canary")
          .extracting(LatchkeyException::action)
          .asString()
          .contains(action)
          .doesNotContain("canary");
    }
  }

  private static VaultConnection connection(String scheme) {
    return connection(scheme, VaultTestConnection.token("token"));
  }

  private static VaultConnection connection(
      String scheme, Function<RestClient, ClientAuthentication> login) {
    VaultSettings settings =
        VaultTestConnection.settings(URI.create(scheme + "://vault.example.test"));
    return VaultConnection.to(
        new VaultSettings(
            settings.uri(),
            true,
            null,
            null,
            settings.connectTimeout(),
            settings.readTimeout(),
            settings.proofInterval(),
            settings.proofRetry(),
            null),
        login);
  }

  private void use(String scheme, String username, String password) {
    System.setProperty(scheme + ".proxyHost", "127.0.0.1");
    System.setProperty(scheme + ".proxyPort", String.valueOf(proxy.port()));
    if (username != null) {
      System.setProperty(scheme + ".proxyUser", username);
      System.setProperty(scheme + ".proxyPassword", password);
    }
  }

  /** Forwards authenticated requests to a port of this machine. */
  private static final class LoginProxy implements AutoCloseable {

    private static final String LOGIN =
        "Proxy-Authorization: Basic "
            + Base64.getEncoder().encodeToString("app:canary-pw".getBytes(ISO_8859_1));

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile String challenge = "Basic realm=\"x\"";
    private final ServerSocket listener;
    private final int target;

    LoginProxy(int target) {
      this.target = target;
      try {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
      } catch (IOException ex) {
        throw new AssertionError(ex);
      }
      Thread thread = new Thread(this::serve, "proxy");
      thread.setDaemon(true);
      thread.start();
    }

    int port() {
      return listener.getLocalPort();
    }

    private void serve() {
      while (!listener.isClosed()) {
        try (Socket client = listener.accept()) {
          answer(client);
        } catch (IOException ex) {
          // closed by the test or by the client
        }
      }
    }

    /** One request per connection, without a body. */
    private void answer(Socket client) throws IOException {
      String head = head(client.getInputStream());
      if (!head.contains(LOGIN)) {
        client
            .getOutputStream()
            .write(
                ("HTTP/1.1 407 Proxy Authentication Required\r\nProxy-Authenticate: "
                        + challenge
                        + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                    .getBytes(ISO_8859_1));
        return;
      }
      requests.add(head.lines().findFirst().orElseThrow());
      try (Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
        server
            .getOutputStream()
            .write(
                head.replaceFirst("http://[^/]+", "")
                    .replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n")
                    .getBytes(ISO_8859_1));
        server.getInputStream().transferTo(client.getOutputStream());
      }
    }

    private static String head(InputStream input) throws IOException {
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        int next = input.read();
        if (next < 0) {
          throw new IOException("closed");
        }
        head.append((char) next);
      }
      return head.toString();
    }

    @Override
    public void close() throws IOException {
      listener.close();
    }
  }
}
