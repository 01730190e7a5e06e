package dev.latchkey.together;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.MountedVolume;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.software.SoftHsm;
import dev.latchkey.together.Logins.Method;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kms.KmsClient;

/**
 * JPA with encrypted fields, Spring Security, followed properties, a leased database user and
 * certificates in one application, with the versions that Spring Cloud's BOM selects.
 */
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EverythingTogetherIntegrationTests {

  private static final List<String> STORES = List.of("vault", "file", "jdbc", "memory", "bean");

  private static final List<String> KMS =
      List.of("transit", "bean", "pkcs11", "memory", "aws", "file");

  private final PostgresServer database = PostgresServer.shared();
  private final Logins logins;
  private final BaoServer server;
  private final String leasedUsers;

  EverythingTogetherIntegrationTests(@TempDir Path directory) throws IOException {
    System.setProperty("aws.accessKeyId", "test");
    System.setProperty("aws.secretAccessKey", "test");
    logins = Logins.start(directory);
    server = logins.server();
    server.post("sys/mounts/transit", Map.of("type", "transit"));
    leasedUsers =
        DatabaseSecrets.mount(server, database).role(Duration.ofHours(1), Duration.ofDays(1));
    database.execute(
        """
        CREATE TABLE customer (name text PRIMARY KEY, iban text);
        CREATE TABLE latchkey_keysets (name VARCHAR(255) NOT NULL PRIMARY KEY,
          generation BIGINT NOT NULL, document BYTEA, created_at TIMESTAMP WITH TIME ZONE NOT NULL);
        INSERT INTO latchkey_keysets (name, generation, created_at) VALUES ('latchkey', 0, now());
        GRANT SELECT, INSERT, UPDATE ON customer, latchkey_keysets TO %1$s;
        CREATE ROLE mounted LOGIN PASSWORD 'canary-password' IN ROLE %1$s
        """
            .formatted(PostgresServer.READERS));
  }

  @AfterAll
  void stop() {
    logins.close();
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
  }

  static Stream<Arguments> firstPairs() {
    return pairs((login, kms) -> login < 3 && login.equals(kms));
  }

  static Stream<Arguments> otherPairs() {
    return pairs((login, kms) -> login >= 3 || !login.equals(kms));
  }

  /** A Latin square: with each login method and each KMS, the stores take turns. */
  private static Stream<Arguments> pairs(BiPredicate<Integer, Integer> isSelected) {
    return Stream.of(Method.values())
        .flatMap(
            login -> {
              int row = List.of(Method.values()).indexOf(login);
              return IntStream.range(0, KMS.size())
                  .filter(kms -> isSelected.test(row, kms))
                  .mapToObj(
                      kms ->
                          Arguments.of(
                              STORES.get((row + kms) % STORES.size()), KMS.get(kms), login));
            });
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("otherPairs")
  void doesItsJobWithEachPair(
      String store, String kms, Method login, @TempDir Path directory, CapturedOutput output)
      throws Exception {
    doesItsJob(store, kms, login, directory, output);
  }

  @ParameterizedTest
  @MethodSource("firstPairs")
  void doesItsJob(
      String store, String kms, Method login, @TempDir Path directory, CapturedOutput output)
      throws Exception {
    String name = server.newName("shop");
    boolean isEmbedded = store.equals("file") || store.equals("memory");
    MountedVolume volume = new MountedVolume(directory.resolve(name));
    database.execute("TRUNCATE customer");
    writeSecret(name, volume, "canary-1");
    String properties =
        logins.propertiesOf(login)
            + propertiesOfKms(kms, name)
            + propertiesOfSecrets(isEmbedded, name);

    try (ConfigurableApplicationContext shop = start(name, store, properties, directory)) {
      Visitor alice = Visitor.of(shop, "alice");
      alice.put("/iban", "canary-iban");
      assertThat(alice.get("/bank-key")).isEqualTo("canary-1");
      assertThat(alice.get("/database-user")).startsWith(isEmbedded ? "mounted" : "v-");

      RotationEndpoint endpoint = shop.getBean(RotationEndpoint.class);
      endpoint.perform("customers", "rotate", null, true);
      endpoint.perform("tokens", "rotate", null, true);
      writeSecret(name, volume, "canary-2");

      await().until(() -> alice.get("/bank-key"), "canary-2"::equals);
      assertThat(alice.get("/iban")).isEqualTo("canary-iban");
      assertThat(Visitor.of(shop, "alice").get("/iban")).isEqualTo("canary-iban");
      assertThat(
              shop.getBean(JdbcTemplate.class)
                  .queryForList("select iban from customer", String.class))
          .singleElement()
          .asString()
          .startsWith("lk:");
      assertThat(alice.get("/actuator/health")).contains("\"status\":\"UP\"");
      assertThat(endpoint.rotation().attention()).isEmpty();
    }
    assertThat(output).doesNotContain("canary");
  }

  private void writeSecret(String name, MountedVolume volume, String bankKey) {
    server.post("secret/data/" + name, Map.of("data", Map.of("bank-key", bankKey)));
    volume.write(Map.of("bank-key", bankKey, "username", "mounted", "password", "canary-password"));
  }

  /** An embedded store answers the references to Vault itself, and has no leases. */
  private String propertiesOfSecrets(boolean isEmbedded, String name) {
    String secret = (isEmbedded ? "dir@" : "vault@secret/") + name;
    return """
        shop.bank-key=${%s#bank-key}
        latchkey.secrets.database.reference=%s
        """
        .formatted(secret, isEmbedded ? secret : "vault@" + leasedUsers);
  }

  private static String propertiesOfKms(String kms, String name) {
    String type = "latchkey.kms.type=%s\n".formatted(kms);
    return switch (kms) {
      case "aws" -> type + createAwsKeys(name);
      case "pkcs11" ->
          type
              + """
              latchkey.kms.pkcs11.library=%s
              latchkey.kms.pkcs11.pin-file=%s
              """
                  .formatted(SoftHsm.shared().library(), SoftHsm.shared().pinFile());
      default -> type;
    };
  }

  private static String createAwsKeys(String name) {
    try (KmsClient aws =
        KmsClient.builder()
            .region(Region.EU_WEST_1)
            .endpointOverride(MotoServer.shared().uri())
            .build()) {
      for (String keyset : List.of("customers", "tokens")) {
        String key = aws.createKey().keyMetadata().keyId();
        aws.createAlias(
            it -> it.aliasName("alias/latchkey/%s/%s".formatted(name, keyset)).targetKeyId(key));
      }
    }
    return """
        latchkey.kms.aws.region=eu-west-1
        latchkey.kms.aws.endpoint=%s
        """
        .formatted(MotoServer.shared().uri());
  }

  private ConfigurableApplicationContext start(
      String name, String store, String others, Path directory) throws IOException {
    String properties =
        """
        spring.application.name=%1$s
        latchkey.owner=%1$s
        spring.main.banner-mode=off
        spring.datasource.url=%2$s
        spring.jpa.open-in-view=false
        server.address=127.0.0.1
        server.port=0
        server.shutdown=immediate
        server.ssl.bundle=web
        management.endpoints.web.exposure.include=health,rotation
        management.endpoint.rotation.access=unrestricted
        latchkey.store.type=%3$s
        latchkey.store.file.directory=%4$s/store
        latchkey.store.file.key=%4$s/key
        latchkey.directory.root=%4$s
        latchkey.keysets.customers.template=AES256_GCM
        latchkey.keysets.tokens.template=JWT_ES256
        latchkey.security.jwt.keyset=tokens
        latchkey.certificates.web.role=shop
        latchkey.certificates.web.common-name=localhost
        latchkey.datasource.secret=database
        latchkey.lookups.follow=true
        latchkey.refresh.interval=500ms
        """
            .formatted(name, database.url(), store, directory);
    Path file = Files.writeString(directory.resolve("application.properties"), properties + others);
    return SpringApplication.run(Shop.class, "--spring.config.location=" + file.toUri());
  }
}
