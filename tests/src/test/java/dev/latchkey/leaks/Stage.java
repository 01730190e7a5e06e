package dev.latchkey.leaks;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.MountedVolume;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Servers, a database and files with everything that an application can use, and their failures.
 */
final class Stage implements AutoCloseable {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final String ROLE = "auth/approle/role/shop";
  private static final String MANAGED = "prod/mail";
  private static final Map<String, String> AWS_LOGIN =
      Map.of("aws.accessKeyId", "id", "aws.secretAccessKey", "secret");

  private final BaoServer server;
  private final PostgresServer database = PostgresServer.shared();
  private final DatabaseSecrets engine;
  private final Path directory = createDirectory();
  private final MountedVolume mounted = new MountedVolume(directory.resolve("mail"));
  private final SecretsManagerClient managed;
  private final String mount;
  private final String transit;
  private final String pki;
  private final String leased;
  private final String lookedUp;
  private final String changed;

  private Stage(BaoServer server) {
    this.server = server;
    this.engine = DatabaseSecrets.mount(server, database);
    this.mount = server.mountKv(2);
    this.transit = server.mountTransit();
    this.pki = server.newName("pki");
    server.post("sys/mounts/" + pki, Map.of("type", "pki"));
    server.post(pki + "/root/generate/internal", Map.of("common_name", "Root", "key_type", "ec"));
    server.post(pki + "/roles/shop", Map.of("key_type", "ec", "ttl", "1h"));
    this.leased = engine.role(Duration.ofSeconds(2), Duration.ofSeconds(6));
    this.lookedUp = engine.role(Duration.ofSeconds(2), HOUR);
    this.changed = engine.staticRole(HOUR);
    AWS_LOGIN.forEach(System::setProperty);
    this.managed =
        SecretsManagerClient.builder()
            .region(Region.EU_WEST_1)
            .endpointOverride(MotoServer.shared().uri())
            .build();
    managed.createSecret(it -> it.name(MANAGED).secretString("{}"));
    server.post("sys/auth/approle", Map.of("type", "approle"));
    server.post("sys/auth/userpass", Map.of("type", "userpass"));
    server.post(
        ROLE,
        Map.of(
            "token_policies",
            server.policy("path \"*\" { capabilities = [\"create\", \"read\", \"update\"] }")));
  }

  private static Path createDirectory() {
    try {
      return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "mounted-");
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  static Stage start() {
    return new Stage(BaoServer.start());
  }

  String mount() {
    return mount;
  }

  void write(String path, String field, String value) {
    server.post(mount + "/data/" + path, Map.of("data", Map.of(field, value)));
  }

  /** Replaces the mounted files of a secret. */
  void mount(String value) {
    mounted.write(Map.of("x", value));
  }

  /** Writes the next version of the secret in AWS Secrets Manager. */
  void writeToAws(String value) {
    String json = JsonMapper.shared().writeValueAsString(Map.of("x", value));
    managed.putSecretValue(it -> it.secretId(MANAGED).secretString(json));
  }

  void rotateStaticRole() {
    engine.rotate(changed);
  }

  void changePasswordBehindItsBack() {
    database.execute("ALTER ROLE %s PASSWORD 'another'".formatted(changed.replaceFirst(".*/", "")));
  }

  /** Revokes every login of the application. */
  void endLogins() {
    JsonNode accessors =
        JsonMapper.shared()
            .readTree(
                server.exchange(server.rootToken(), "LIST", "auth/token/accessors", null).body())
            .at("/data/keys");
    for (JsonNode accessor : accessors) {
      Map<String, String> body = Map.of("accessor", accessor.stringValue());
      if (server
          .post("auth/token/lookup-accessor", body)
          .at("/data/path")
          .stringValue()
          .equals("auth/approle/login")) {
        server.post("auth/token/revoke-accessor", body);
      }
    }
  }

  void pause() {
    server.pause();
  }

  void resume() {
    server.resume();
  }

  void seal() {
    server.seal();
  }

  void unseal() {
    server.unseal();
  }

  /** The properties of an application that uses everything and shows as much as possible. */
  Map<String, Object> properties(Canaries canaries) {
    canaries.add("root token", server.rootToken());
    write("db", "x", canaries.plant("looked up"));
    write("imported", "x", canaries.plant("imported"));
    write("payments", "x", canaries.plant("payments"));
    mount(canaries.plant("mounted"));
    writeToAws(canaries.plant("managed by AWS"));
    String secretId = canaries.plant("secret id");
    server.post(ROLE + "/custom-secret-id", Map.of("secret_id", secretId));

    Map<String, Object> properties = new TreeMap<>();
    properties.put("spring.config.location", "optional:classpath:/none/");
    properties.put("spring.application.name", "shop");
    properties.put("latchkey.owner", "shop");
    properties.put("server.port", "0");
    properties.put("latchkey.vault.uri", server.uri().toString());
    properties.put("latchkey.vault.read-timeout", "1s");
    properties.put("latchkey.vault.authentication", "approle");
    properties.put(
        "latchkey.vault.app-role.role-id",
        server.get(ROLE + "/role-id").at("/data/role_id").stringValue());
    properties.put("latchkey.vault.app-role.secret-id", secretId);
    properties.put("latchkey.store.vault.mount", mount);
    properties.put("latchkey.store.vault.transit-mount", transit);
    properties.put("latchkey.refresh.interval", "300ms");
    properties.put("latchkey.keysets.orders.template", "AES256_GCM");
    properties.put("latchkey.keysets.tokens.template", "JWT_ES256");
    properties.put("latchkey.keysets.tokens.jwks.path", "/jwks.json");
    properties.put("latchkey.certificates.web.mount", pki);
    properties.put("latchkey.certificates.web.role", "shop");
    properties.put("latchkey.certificates.web.common-name", "localhost");
    properties.put("latchkey.directory.root", directory.toString());
    properties.put("latchkey.aws.region", Region.EU_WEST_1.id());
    properties.put("latchkey.aws.endpoint", MotoServer.shared().uri().toString());
    secret(properties, "payments", "vault@%s/payments".formatted(mount));
    secret(properties, "orders-db", "vault@" + leased);
    secret(properties, "reports-db", "vault@" + changed);
    secret(properties, "mounted", "dir@mail");
    secret(properties, "managed", "aws@" + MANAGED);
    properties.put("spring.datasource.url", database.url());
    properties.put("spring.datasource.hikari.connection-timeout", "1000");
    properties.put("spring.datasource.hikari.maximum-pool-size", "2");
    properties.put("spring.datasource.hikari.register-mbeans", "true");
    properties.put("latchkey.datasource.secret", "orders-db");
    properties.put("latchkey.datasource.drain", "1s");
    properties.put("latchkey.datasources.reports.secret", "reports-db");
    properties.put("app.reference", "${vault@%s/db#x}".formatted(mount));
    properties.put("app.leased", "${vault@%s#password}".formatted(lookedUp));
    properties.put("app.generated", "${vault@%s/made?generate=32#x}".formatted(mount));
    properties.put("app.mounted", "${dir@mail#x}");
    properties.put("app.managed", "${aws@%s#x}".formatted(MANAGED));
    properties.put(
        "app.indirect", "<${app.reference}|${app.imported.x}|${app.mounted}|${app.managed}>");
    properties.put("app.bound.password", "${app.reference}");
    properties.put("app.bound.payments", "vault@%s/payments".formatted(mount));
    properties.put("app.bound.database", "orders-db");
    properties.put(
        "spring.config.import", "latchkey:%s/imported?prefix=app.imported.".formatted(mount));
    showAll(properties);
    return properties;
  }

  private static void secret(Map<String, Object> properties, String name, String reference) {
    properties.put("latchkey.secrets.%s.reference".formatted(name), reference);
  }

  static void showAll(Map<String, Object> properties) {
    properties.put("logging.level.root", "TRACE");
    properties.put("spring.jmx.enabled", "true");
    properties.put("spring.web.error.include-message", "always");
    properties.put("spring.web.error.include-stacktrace", "always");
    properties.put("management.endpoints.access.default", "read-only");
    properties.put("management.endpoint.rotation.access", "unrestricted");
    properties.put("management.endpoints.web.exposure.include", "*");
    properties.put("management.endpoints.jmx.exposure.include", "*");
    properties.put("management.endpoint.env.show-values", "always");
    properties.put("management.endpoint.configprops.show-values", "always");
    properties.put("management.endpoint.health.show-details", "always");
  }

  @Override
  public void close() {
    managed.close();
    AWS_LOGIN.keySet().forEach(System::clearProperty);
    server.close();
  }
}
