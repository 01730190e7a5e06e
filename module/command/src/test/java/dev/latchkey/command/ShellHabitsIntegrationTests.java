package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.TcpProxy;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs {@code bao kv get} and {@code latchkey} in the same shell, against a real server. */
@Tag("openbao")
class ShellHabitsIntegrationTests {

  private static final String VALUE = "value-in-the-root";

  private static final String PRODUCTION_LOGIN =
      """
      latchkey.vault.authentication=approle
      latchkey.vault.app-role.role-id=shop
      latchkey.vault.app-role.secret-id-file=/not/on/this/machine
      """;

  /** What the words in angle brackets mean in a shell or in a configuration. */
  private static final Map<String, String> words = new HashMap<>();

  @TempDir private static Path files;

  private static BaoServer server;
  private static TunnelProxy proxy;
  private static TcpProxy broken;

  private final Map<String, String> shell = new HashMap<>();

  @TempDir private Path home;

  @BeforeAll
  static void start() throws IOException {
    BaoServer issuer = BaoServer.shared();
    String pki = issuer.newName("pki");
    issuer.post("sys/mounts/" + pki, Map.of("type", "pki"));
    save(
        "authorities/ca",
        issuer
            .post(
                pki + "/root/generate/internal",
                Map.of("common_name", "ca", "key_type", "ec", "ttl", "48h"))
            .at("/data/certificate")
            .asString());
    issuer.post(pki + "/roles/any", Map.of("allow_any_name", true, "key_type", "ec", "ttl", "24h"));
    for (String name : List.of("local", "vault", "client")) {
      JsonNode issued =
          issuer.post(
              pki + "/issue/any",
              Map.of(
                  "common_name",
                  name + ".example.test",
                  "ip_sans",
                  name.equals("local") ? "127.0.0.1" : ""));
      save(name, issued.at("/data/certificate").asString());
      save(name + "-key", issued.at("/data/private_key").asString());
    }
    server =
        BaoServer.start(
            save(
                "listeners.hcl",
                listener("tls", "local")
                    + listener("mutual", "local")
                    + listener("named", "vault")));
    server.post("secret/data/db", Map.of("data", Map.of("password", VALUE)));
    server.post("sys/namespaces/team", Map.of());
    server.mountKvIn("team", "secret", 2);
    server.post("team/secret/data/db", Map.of("data", Map.of("of-team", "value-of-the-team")));
    proxy = new TunnelProxy(URI.create(expand("<named>")).getPort());
    broken = TcpProxy.before(server.uri().getPort());
    broken.cut();
    words.put("plain", server.uri().toString());
    words.put("forwarded", expand("<named>").replace("127.0.0.1", "localhost"));
    words.put("proxy", proxy.authority());
    words.put("broken", "http://127.0.0.1:" + broken.port());
    words.put("token", server.rootToken());
    words.put("authorities", files.resolve("authorities").toString());
    assertThat(
            save("helper", expand("#!/bin/sh\n[ \"$1\" = get ] && printf %s <token>\n"))
                .toFile()
                .setExecutable(true))
        .isTrue();
    save("hcl", expand("# token_helper = \"/old\"\ntoken_helper = \"<helper>\"\n"));
    save("json", expand("{\"token_helper\": \"<helper>\"}"));
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    proxy.close();
    broken.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "VAULT_ADDR=<plain>",
        "BAO_ADDR=<plain> BAO_TOKEN=<token> VAULT_TOKEN=old",
        "BAO_ADDR=<plain> ~/.bao=<hcl-text> ~/.vault-token=old",
        "VAULT_ADDR=<mutual> VAULT_CACERT=<ca> VAULT_CLIENT_CERT=<client> VAULT_CLIENT_KEY=<client-key>",
        "VAULT_ADDR=<named> VAULT_CACERT=<ca> VAULT_TLS_SERVER_NAME=vault.example.test",
        "VAULT_ADDR=https://vault.example.test VAULT_CACERT=<ca> https_proxy=<proxy> NO_PROXY=ample.test"
      })
  void readsWhereBaoReads(String habits) throws Exception {
    use(habits, PRODUCTION_LOGIN);

    assertThat(bothRead().err()).doesNotContain("Warning");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "BAO_ADDR=<plain> VAULT_TOKEN=<token> ~/.vault-token=old",
        "VAULT_ADDR=<plain> BAO_TOKEN=<token> ~/.vault-token=old",
        "BAO_ADDR=<plain> BAO_TOKEN= VAULT_TOKEN=old",
        "BAO_ADDR=<plain> BAO_TOKEN_PATH=<home>/other ~/other=<token> ~/.vault-token=old",
        "VAULT_ADDR=<plain> VAULT_CONFIG_PATH=<json> ~/.vault-token=old",
        "VAULT_ADDR=<plain> VAULT_CLIENT_TIMEOUT=1m30s VAULT_NAMESPACE=/ HTTP_PROXY=<broken>",
        "VAULT_AGENT_ADDR=<plain>",
        "VAULT_ADDR=<tls> VAULT_CACERT=<client> VAULT_CAPATH=<authorities>",
        "BAO_ADDR=<tls> BAO_CAPATH=<authorities>",
        "BAO_ADDR=<tls> VAULT_CACERT_BYTES=<ca-text>",
        "VAULT_ADDR=<forwarded> VAULT_CACERT=<ca> VAULT_TLS_SERVER_NAME=vault.example.test",
        "BAO_ADDR=https://vault.example.test BAO_CACERT=<ca> BAO_PROXY_ADDR=http://<proxy> NO_PROXY=*"
      })
  void readsWhereBaoReadsInFurtherCases(String habits) throws Exception {
    readsWhereBaoReads(habits);
  }

  @ParameterizedTest
  @CsvSource({
    "VAULT_ADDR=<named> VAULT_SKIP_VERIFY=1, VAULT_SKIP_VERIFY is set",
    "VAULT_ADDR=<broken> VAULT_AGENT_ADDR=<plain>, the command uses VAULT_AGENT_ADDR",
    "VAULT_ADDR=<plain> VAULT_RATE_LIMIT=100, VAULT_RATE_LIMIT has no effect"
  })
  void readsWithAWarning(String habits, String warning) throws Exception {
    use(habits, PRODUCTION_LOGIN);

    assertThat(bothRead().err()).containsOnlyOnce(warning);
  }

  /** The oracle lacks these, in its version or on some systems. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "VAULT_ADDR=<plain> ~/.vault=<hcl-text> ~/.vault-token=old",
        "VAULT_ADDR=<tls> VAULT_CACERT=<ca> VAULT_CAPATH=/absent",
        "VAULT_ADDR=<tls> SSL_CERT_FILE=<ca>",
        "VAULT_ADDR=<tls> SSL_CERT_DIR=<authorities>",
        "BAO_ADDR=<mutual> BAO_CACERT=<ca> BAO_CLIENT_CERT_BYTES=<client-text> BAO_CLIENT_KEY_BYTES=<client-key-text>"
      })
  void readsWithFurtherHabits(String habits) throws Exception {
    use(habits, "");

    assertThat(read().err()).doesNotContain("Warning");
  }

  @ParameterizedTest
  @CsvSource({
    "VAULT_ADDR=<plain> ~/.vault-token=, run `vault login`",
    "VAULT_ADDR=<plain> ~/.vault-token=old, run `vault login`",
    "VAULT_ADDR=<plain> ~/.bao=token_helper=\"/absent\", The token helper /absent",
    "VAULT_ADDR=<tls> VAULT_SKIP_VERIFY=false, TLS handshake failed",
    "VAULT_ADDR=<tls> VAULT_CACERT=/absent, Cannot use VAULT_CACERT",
    "VAULT_ADDR=<tls> VAULT_CACERT=<client>, Check VAULT_CACERT",
    "VAULT_ADDR=<mutual> VAULT_CACERT=<ca>, VAULT_CLIENT_CERT",
    "VAULT_ADDR=<mutual> VAULT_CACERT=<ca> VAULT_CLIENT_CERT=<client>, VAULT_CLIENT_KEY",
    "VAULT_ADDR=<mutual> VAULT_CLIENT_CERT=<client> VAULT_CLIENT_KEY=<ca>, Cannot use VAULT_CLIENT_KEY",
    "VAULT_ADDR=<named> VAULT_CACERT=<ca>, TLS handshake failed",
    "VAULT_ADDR=<named> VAULT_CACERT=<ca> VAULT_TLS_SERVER_NAME=other.test, TLS handshake failed"
  })
  void failsWhereBaoFails(String habits, String message) throws Exception {
    use(habits, PRODUCTION_LOGIN);

    Run run = latchkey("secret", "get", "secret/db");

    assertThat(bao("kv", "get", "secret/db").code()).isNotZero();
    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains(message).doesNotContain("Create it");
  }

  @Test
  void migratesAfterALoginAndLeavesItValid() throws Exception {
    use("BAO_ADDR=<plain> ~/.vault-token=", PRODUCTION_LOGIN + "db.password=Zk48qLp2-one");
    assertThat(bao("login", server.token("root")).code()).isZero();

    assertThat(latchkey("migrate", "--apply").out()).contains("with the token in ~/.vault-token");
    assertThat(bao("kv", "get", "secret/shop").out()).contains("Zk48qLp2-one");
  }

  @ParameterizedTest
  @ValueSource(strings = {"revoked", "reader"})
  void migratesWithTheApplicationsLoginDespiteAWeakerStoredToken(String kind) throws Exception {
    String reading = "path \"secret/*\" { capabilities = [\"read\"] }";
    String policy = server.policy(reading);
    String token =
        switch (kind) {
          case "bare" -> server.tokenWithoutDefault(policy);
          case "batch" ->
              server
                  .post("auth/token/create", Map.of("type", "batch", "policies", List.of(policy)))
                  .at("/auth/client_token")
                  .asString();
          case "team" -> server.tokenIn("team/", reading);
          default -> server.token(policy);
        };
    if (kind.equals("revoked")) {
      server.post("auth/token/revoke", Map.of("token", token));
    }
    use(
        "VAULT_ADDR=<plain> ~/.vault-token=" + token,
        "latchkey.vault.token=<token>\ndb.password=Zk48qLp2-one");

    Run run = latchkey("migrate", "--apply", "--path", "secret/" + kind);

    assertThat(run.code()).as("%s", run).isZero();
    assertThat(server.get("secret/data/" + kind).toString()).contains("Zk48qLp2-one");
    assertThat(latchkey("secret", "list", "secret").out()).contains("secret/" + kind);
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"bare", "batch", "team"})
  void migratesWithTheApplicationsLoginDespiteAWeakerStoredTokenInFurtherCases(String kind)
      throws Exception {
    migratesWithTheApplicationsLoginDespiteAWeakerStoredToken(kind);
  }

  @Test
  void leavesNoSystemPropertyForAProxyPassword() throws Exception {
    use("VAULT_ADDR=<tls> VAULT_PROXY_ADDR=http://me:canary@127.0.0.1:" + broken.port(), "");

    Run run = latchkey("secret", "get", "secret/db");

    assertThat(run.err()).contains("MAVEN_OPTS").doesNotContain("canary");
    assertThat(System.getProperty("jdk.http.auth.tunneling.disabledSchemes")).isNull();
  }

  /** In a new JVM, since the JDK decides once whether it sends a password for a tunnel. */
  @Test
  void logsInToTheProxy() throws Exception {
    use(
        "VAULT_ADDR=https://vault.example.test VAULT_CACERT=<ca> HTTPS_PROXY=http://me:canary%2F@1@<proxy>",
        "");
    proxy.requests().clear();

    assertThat(bao("kv", "get", "secret/db").out()).contains(VALUE);
    Run run =
        inShell(
            JavaProcess.of(
                LatchkeyCommand.class.getName(),
                "secret",
                "get",
                "--reveal",
                "secret/db",
                "--project",
                project().directory().toString()));

    assertThat(run.out()).contains(VALUE).doesNotContain("canary");
    String login = Base64.getEncoder().encodeToString("me:canary/@1".getBytes(UTF_8));
    assertThat(proxy.requests())
        .isNotEmpty()
        .allMatch(each -> each.contains(login) && !each.contains(server.rootToken()));
  }

  @Test
  void leavesTheTokenToAnAgent() throws Exception {
    HttpServer agent =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    agent.createContext(
        "/v1/",
        exchange -> {
          HttpResponse<String> response =
              server.exchange(
                  server.rootToken(),
                  exchange.getRequestMethod(),
                  exchange.getRequestURI().toString().substring(4),
                  null);
          exchange.getResponseHeaders().set("Content-Type", "application/json");
          exchange.sendResponseHeaders(response.statusCode(), 0);
          exchange.getResponseBody().write(response.body().getBytes(UTF_8));
          exchange.close();
        });
    agent.start();
    try {
      use(
          "VAULT_ADDR=<plain> ~/.vault-token= VAULT_AGENT_ADDR=http://127.0.0.1:"
              + agent.getAddress().getPort(),
          PRODUCTION_LOGIN);

      assertThat(bothRead().err()).contains("with the login of the agent in VAULT_AGENT_ADDR");
    } finally {
      agent.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "VAULT_PROXY_ADDR=<broken>, VAULT_PROXY_ADDR failed",
    "VAULT_PROXY_ADDR=socks5://me:canary@<proxy>, does not support socks5",
    "VAULT_CACERT=<client>, VAULT_CACERT failed",
    "VAULT_CLIENT_CERT=/absent, VAULT_CLIENT_CERT failed",
    "VAULT_HEADERS=canary, VAULT_HEADERS: it is not JSON",
    "VAULT_CLIENT_TIMEOUT=soon, not a duration",
    "~/.vault-token=old, Trying the application's login",
    "~/.vault-token= VAULT_AGENT_ADDR=<broken>, Trying the application's login",
    "~/.vault=token_helper=\"/absent\", your own login is not used"
  })
  void usesTheProjectWhenTheShellFails(String habits, String note) throws Exception {
    use("VAULT_ADDR=<tls> " + habits, "latchkey.vault.token=<token>\n" + trusting("<ca>"));

    assertThat(read().err()).contains(note).doesNotContain("canary");
  }

  @Test
  void needsNoFileOfTheProductionBundle() throws Exception {
    use("VAULT_ADDR=<tls> VAULT_CACERT=<ca>", PRODUCTION_LOGIN + trusting("file:/absent"));

    assertThat(bothRead().err()).contains("without the project's SSL bundle");
  }

  @ParameterizedTest
  @ValueSource(strings = {"classpath:ca.pem", "file:src/main/resources/ca.pem"})
  void checksWithABundleInTheProject(String location) throws Exception {
    use(
        "VAULT_ADDR=<tls> VAULT_CACERT=<ca>",
        "latchkey.vault.token-file=~/.vault-token\n" + trusting(location));
    project().resource("ca.pem", expand("<ca-text>"));

    Run run = latchkey("check");

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains("No problems");
  }

  @ParameterizedTest
  @CsvSource({"latchkey.vault.token=<token>, 1", "'', 0"})
  void checksWithTheShellsAuthorityOnlyWithoutALogin(String login, int code) throws Exception {
    use("VAULT_ADDR=<tls> VAULT_CACERT=<ca>", login);

    Run run = latchkey("check");

    assertThat(run.err()).contains("VAULT_CACERT has no effect", "latchkey.vault.ssl.bundle");
    assertThat(run.code()).isEqualTo(code);
  }

  @Test
  void checksTheNamespaceOfTheApplication() throws Exception {
    String reference = "db=${vault@secret/db#of-team}\n";
    use("VAULT_ADDR=<plain> VAULT_NAMESPACE=team", reference);
    Run operator = latchkey("secret", "get", "secret/db");
    Run inRoot = latchkey("check");
    use("VAULT_ADDR=<plain>", reference + "latchkey.vault.namespace=${VAULT_NAMESPACE}");
    Run inTeam = latchkey("check");

    assertThat(operator.out()).contains("of-team");
    assertThat(operator.err()).contains("the application uses the root namespace");
    assertThat(inRoot.out()).contains("has no field 'of-team'");
    assertThat(inRoot.err()).contains("VAULT_NAMESPACE has no effect");
    assertThat(inTeam.out()).contains("No problems");
    assertThat(inTeam.err()).isEmpty();
  }

  @Test
  void advisesAPolicyInTheNamespaceOfTheSecrets() throws Exception {
    use("VAULT_ADDR=<plain> VAULT_NAMESPACE=team", PRODUCTION_LOGIN + "db.password=Zk48qLp2-one");

    Run run = latchkey("migrate", "--apply", "--path", "secret/cart");
    Path policy = Files.writeString(home.resolve("policy"), latchkey("policy").out());
    bao("policy", "write", "-namespace", "/", "cart", policy.toString());

    assertThat(run.err()).contains("the command uses the root namespace");
    assertThat(run.out()).contains("vault policy write -namespace / cart -");
    assertThat(server.get("sys/policies/acl/cart").toString()).contains("secret/data/cart");
  }

  /** Sets variables and writes files after a login. The first variable has the project's server. */
  private void use(String habits, String configuration) throws IOException {
    words.put("home", home.toString());
    for (String each : ("HOME=<home> ~/.vault-token=<token> " + habits).split(" ", -1)) {
      String[] pair = expand(each).split("=", 2);
      if (pair[0].startsWith("~/")) {
        Files.writeString(home.resolve(pair[0].substring(2)), pair[1]);
      } else {
        shell.put(pair[0], pair[1]);
      }
    }
    project()
        .resource(
            "application.properties",
            expand(
                "latchkey.vault.uri=%s\n%s\n"
                    .formatted(habits.split("[= ]", -1)[1], configuration)));
  }

  private TestProject project() {
    return new TestProject(home.resolve("shop"));
  }

  private Run bothRead() throws Exception {
    assertThat(bao("kv", "get", "secret/db").out()).as("bao in %s", shell.keySet()).contains(VALUE);
    return read();
  }

  private Run read() {
    Run run = latchkey("secret", "get", "--reveal", "secret/db");
    assertThat(run.out()).as("%s", run).contains(VALUE);
    return run;
  }

  private Run latchkey(String... arguments) {
    Run run =
        new Terminal(shell)
            .latchkey(
                Stream.concat(Stream.of(arguments), Stream.of("--project=" + project().directory()))
                    .toArray());
    assertThat(run.toString()).doesNotContain(server.rootToken(), "PRIVATE KEY");
    return run;
  }

  private Run bao(String... arguments) throws Exception {
    ProcessBuilder bao = new ProcessBuilder(BaoServer.binary().toString());
    bao.command().addAll(List.of(arguments));
    return inShell(bao);
  }

  private Run inShell(ProcessBuilder program) throws Exception {
    program.environment().keySet().retainAll(List.of("PATH"));
    program.environment().putAll(shell);
    return Terminal.execute(program, "");
  }

  private static String trusting(String location) {
    return "latchkey.vault.ssl.bundle=own\nspring.ssl.bundle.pem.own.truststore.certificate="
        + location;
  }

  private static String listener(String name, String certificate) {
    int port = BaoServer.freePort();
    words.put(name, "https://127.0.0.1:" + port);
    return expand(
        """
        listener "tcp" {
          address = "127.0.0.1:%1$s"
          cluster_address = "127.0.0.1:0"
          tls_cert_file = "<%2$s>"
          tls_key_file = "<%2$s-key>"
          tls_client_ca_file = "<ca>"
          tls_require_and_verify_client_cert = %3$s
        }
        """
            .formatted(port, certificate, name.equals("mutual")));
  }

  private static Path save(String name, String text) throws IOException {
    Path file = files.resolve(name);
    Files.createDirectories(file.getParent());
    words.put(file.getFileName().toString(), file.toString());
    words.put(file.getFileName() + "-text", text);
    return Files.writeString(file, text);
  }

  private static String expand(String text) {
    return Pattern.compile("<([a-z-]+)>")
        .matcher(text)
        .replaceAll(word -> Matcher.quoteReplacement(words.get(word.group(1))));
  }
}
