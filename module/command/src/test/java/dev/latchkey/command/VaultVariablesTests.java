package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the server that a project names receives of the user's login. */
@Tag("slow")
class VaultVariablesTests {

  private static final String TOKEN = "hvs.token-of-the-user-7b1f";

  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, String> variables = new HashMap<>();

  @TempDir private Path home;

  private HttpServer server;
  private String address;
  private TestProject project;

  @BeforeEach
  void logIn() throws IOException {
    serve(HttpServer.create(LOOPBACK, 0), "http");
    project = new TestProject(Files.createDirectory(home.resolve("shop")));
    Files.writeString(home.resolve(".vault-token"), TOKEN);
    Files.createSymbolicLink(
        Files.createDirectory(home.resolve("shop/tree")).resolve("link"),
        Path.of("../../.vault-token"));
    variables.put("HOME", home.toString());
    variables.put("VAULT_ADDR", address);
    variables.put("VAULT_TOKEN", TOKEN);
    variables.put("VAULT_NAMESPACE", "team-7b1f");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/"})
  void applyWhenTheAddressIsThatOfTheProject(String end) {
    variables.put("VAULT_ADDR", address + end);

    project.resource("application.properties", "latchkey.vault.uri=" + address);

    Run run = run("secret", "get", "secret/db");

    assertThat(requests).isNotEmpty().allMatch(it -> it.contains(TOKEN) && it.contains("team-"));
    assertThat(run.err())
        .contains(
            "Store: Vault at %s, namespace team-7b1f, with the token in VAULT_TOKEN"
                .formatted(address))
        .doesNotContain(TOKEN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "latchkey.vault.token=${VAULT_TOKEN}",
        "latchkey.vault.token=${own}\nown=${vault.token}",
        "latchkey.vault.token-file=${HOME}/.vault-token",
        "latchkey.vault.token-file=~/.vault-token"
      })
  void canBeNamedAsTheLoginForTheSameAddress(String login) {
    check(login);

    assertThat(requests).isNotEmpty().allMatch(each -> each.contains(TOKEN));
  }

  @Test
  void doNotApplyWhenThePropertiesNameALogin() {
    check("latchkey.vault.token=of-the-project");

    assertThat(requests)
        .isNotEmpty()
        .allMatch(each -> each.contains("of-the-project") && !each.contains("7b1f"));
  }

  @Test
  void doNotChooseTheStore() {
    project.resource("application.properties", "db.password=Zk48qLp2-one");

    assertThat(run("migrate", "--apply").err()).contains("latchkey.vault.uri is not set");
    assertThat(run("check").err()).doesNotContain(address);
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "latchkey.vault.token=${VAULT_TOKEN}",
        "latchkey.vault.token=${vault.token:default}",
        "latchkey.vault.token=${${a}_${b}}\na=VAULT\nb=TOKEN",
        "latchkey.vault.token=own\nlatchkey.vault.namespace=${VAULT_TOKEN}",
        "latchkey.vault.token=own\nlatchkey.vault.namespace=${VAULT_NAMESPACE:}",
        "latchkey.vault.token-file=${HOME}/.vault-token",
        "latchkey.vault.token-file=~/.vault-token",
        "latchkey.vault.token-file=~/shop/tree/link",
        "latchkey.vault.token-file=tree/link",
        "latchkey.vault.authentication=jwt\nlatchkey.vault.jwt.tokenFile=${HOME}/.vault-token"
      })
  void reachNoOtherServer(String configuration) {
    variables.put("VAULT_ADDR", "https://vault.example.org");

    Run run = check(configuration);

    assertThat(run.err())
        .contains("VAULT_ADDR is https://vault.example.org, and latchkey.vault.uri is " + address)
        .doesNotContain(TOKEN);
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"BAO_TOKEN_PATH", "VAULT_TOKEN_PATH"})
  void keepAMovedTokenFileFromAnotherServer(String variable) throws IOException {
    variables.put("VAULT_ADDR", "https://vault.example.org");
    variables.put(variable, Files.writeString(home.resolve("moved"), TOKEN).toString());

    Run run = check("latchkey.vault.token-file=${%s}".formatted(variable));

    assertThat(run.err()).contains("a file with your token");
    assertThat(requests).isEmpty();
  }

  @Test
  void leaveVaultTokenPathToTheApplicationWithoutAnAddress() throws IOException {
    variables.remove("VAULT_ADDR");
    variables.put("VAULT_TOKEN_PATH", Files.writeString(home.resolve("own"), "of-shop").toString());

    check("latchkey.vault.token-file=${VAULT_TOKEN_PATH}");

    assertThat(requests).isNotEmpty().allMatch(each -> each.contains("of-shop"));
  }

  @Test
  void doNotReplaceAMissingCredentialInACheck() {
    Run run = check("latchkey.vault.token-file=/not/on/this/machine");

    assertThat(run.code()).isOne();
    assertThat(run.out()).contains("does not exist", "Run it where the application runs");
    assertThat(requests).isEmpty();
  }

  @Test
  void reachNoServerWithoutTheAddress() {
    variables.remove("VAULT_ADDR");

    assertThat(check("").err()).contains("VAULT_TOKEN is not used: VAULT_ADDR is not set");
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "latchkey.vault.ssl.bundle=a\nspring.ssl.bundle.pem.a.truststore.certificate=@/${VAULT_TOKEN}",
        "latchkey.aws.endpoint=@/${latchkey.vault.token}",
        "spring.config.import=configtree:${HOME}/shop/tree/"
      })
  void reachNothingElseThatTheProjectConfigures(String configuration) {
    Run run = check(configuration.replace("@", address));

    assertThat(run.err()).contains("your token").doesNotContain(TOKEN);
    assertThat(requests).isEmpty();
  }

  @Test
  void replaceTheApplicationsLoginOnlyForTheSameAddress() {
    String login = "latchkey.vault.uri=%s\nlatchkey.vault.token=own\n".formatted(address);
    project.resource(
        "application.properties", login + "latchkey.aws.endpoint=${latchkey.vault.token}");
    assertThat(run("secret", "list", "secret").err()).contains("your token").doesNotContain(TOKEN);

    project.resource("application.properties", login);
    variables.put("VAULT_ADDR", "https://vault.example.org");
    run("secret", "list", "secret");

    assertThat(requests).isNotEmpty().noneMatch(each -> each.contains(TOKEN));
  }

  @Test
  void keepTheStoredTokenAndTheHeadersFromAnotherServer() {
    variables.remove("VAULT_TOKEN");
    variables.put("VAULT_ADDR", "https://vault.example.org");
    variables.put("VAULT_HEADERS", "{\"X-Key\": \"7b1f\"}");
    project.resource(
        "application.properties", "latchkey.vault.token=own\nlatchkey.vault.uri=" + address);

    assertThat(run("secret", "get", "secret/db").err())
        .contains("does not use VAULT_ADDR, VAULT_NAMESPACE, VAULT_HEADERS");
    assertThat(requests).isNotEmpty().noneMatch(each -> each.contains("7b1f"));
  }

  @Test
  void yieldToTheApplicationWhenAGatewayDeniesTheStoredToken() {
    variables.remove("VAULT_TOKEN");
    project.resource(
        "application.properties",
        "latchkey.vault.token=of-the-project\nlatchkey.vault.uri=" + address);

    assertThat(run("secret", "get", "secret/db").err()).contains("not from Vault");
    assertThat(requests).anyMatch(each -> each.contains("of-the-project"));
  }

  @Test
  void keepTheStoredTokenFromOtherProperties() {
    variables.remove("VAULT_TOKEN");

    assertThat(check("latchkey.vault.namespace=${latchkey.vault.token}").err())
        .contains("refers to your token")
        .doesNotContain(TOKEN);
    assertThat(requests).isEmpty();
  }

  @Test
  void stayWithTheAddressOfTheirPrefix() {
    variables.put("VAULT_ADDR", "https://vault.example.org");
    variables.put("BAO_ADDR", address);
    variables.put("VAULT_TOKEN", "of-the-other-server");

    check("");

    assertThat(requests).isNotEmpty().noneMatch(each -> each.contains("of-the-other-server"));
  }

  @Test
  void addTheHeadersOfTheShell() {
    variables.put("VAULT_HEADERS", "{\"X-Team\": \"shop\"}");
    variables.put("VAULT_MFA", "totp:123");

    check("");

    assertThat(requests)
        .filteredOn(each -> each.contains(TOKEN))
        .isNotEmpty()
        .allMatch(each -> each.contains("X-team=[shop]") && each.contains("totp:123"));
  }

  @Test
  void areNotVisibleToOtherProperties() {
    check("latchkey.vault.token=own\ndb=${vault@secret/${VAULT_TOKEN:hidden}#password}");
    project.resource("application.properties", "spring.application.name=${VAULT_TOKEN:hidden}");

    assertThat(requests).isNotEmpty().noneMatch(each -> each.contains(TOKEN));
    assertThat(run("database", "postgres").out()).contains("hidden").doesNotContain("7b1f");
  }

  @Test
  void trustTheCertificateOfTheUser() throws Exception {
    server.stop(0);
    HttpsServer secure = HttpsServer.create(LOOPBACK, 0);
    secure.setHttpsConfigurator(new HttpsConfigurator(selfSigned(home.resolve("ca.pem"))));
    serve(secure, "https");
    variables.put("VAULT_ADDR", address);
    check("");
    assertThat(requests).isEmpty();

    variables.put("VAULT_CACERT", home.resolve("ca.pem").toString());
    check("");

    assertThat(requests).isNotEmpty();
  }

  private SSLContext selfSigned(Path certificate) throws Exception {
    Path file = home.resolve("server.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    String options =
        "-genkeypair -alias a -keyalg EC -dname CN=a -ext san=ip:127.0.0.1 -storepass changeit";
    ProcessBuilder command = new ProcessBuilder(keytool, "-keystore", file.toString());
    command.command().addAll(1, List.of(options.split(" ", -1)));
    Terminal.execute(command, "");
    char[] password = "changeit".toCharArray();
    KeyStore keys = KeyStore.getInstance(file.toFile(), password);
    Files.writeString(
        certificate,
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder().encodeToString(keys.getCertificate("a").getEncoded())));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(keys, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  /** Records and denies every request. */
  private void serve(HttpServer created, String scheme) {
    server = created;
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().entrySet());
          exchange.sendResponseHeaders(403, -1);
          exchange.close();
        });
    server.start();
    address = "%s://127.0.0.1:%s".formatted(scheme, server.getAddress().getPort());
  }

  private Run check(String configuration) {
    project.resource(
        "application.properties", "latchkey.vault.uri=" + address + "\n" + configuration);
    return run("check");
  }

  private Run run(String... arguments) {
    List<Object> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--project", project.directory()));
    return new Terminal(variables).latchkey(all.toArray());
  }
}
