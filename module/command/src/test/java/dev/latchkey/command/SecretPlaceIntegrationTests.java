package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.UserPaths;
import dev.latchkey.test.BaoServer;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The subcommand {@code secret} writes where the application reads, and hides no value there. */
class SecretPlaceIntegrationTests {

  private static final String KEY = "payments.api-key";

  private static final BaoServer SERVER = BaoServer.shared();

  private static final String MOUNT = SERVER.mountKv(2);

  private static final String VAULT =
      "latchkey.vault.uri=%s;latchkey.vault.token=%s".formatted(SERVER.uri(), SERVER.rootToken());

  @TempDir private Path home;

  private TestProject shop;
  private String path;

  @BeforeEach
  void create() {
    shop = new TestProject(home.resolve("shop"));
    path = MOUNT + "/" + home.getFileName();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prod | SEALED                                         | sealed file
          prod | VAULT                                          | Vault
          dev  | VAULT;latchkey.store.type=file                 | Vault
          prod | latchkey.store.type=file                       | embedded store
          dev  | latchkey.store.type=file;latchkey.vault.uri=   | embedded store
          dev  | server.port=8081                               | embedded store
          """)
  void writesToTheStoreThatTheApplicationReads(String profile, String lines, String store) {
    configure(lines + ";REFERENCE");
    if (lines.contains("SEALED")) {
      assertThat(shop.run("secret", "keygen", "--key-file=" + home.resolve("master")).code())
          .isZero();
    }

    assertThat(put(KEY, "--profiles=" + profile).err()).containsPattern("Store: .*" + store);
    assertThat(read(profile)).contains(Map.of(KEY, "new"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prod | server.port=8081          | add --store file
          prod | latchkey.store.type=jdbc  | add --store file
          dev  | latchkey.store.type=jdbc  | add --store file
          dev  | latchkey.store.type=vault | latchkey.vault.uri
          dev  | latchkey.vault.uri=       | latchkey.vault.uri
          """)
  void writesNothingIfTheApplicationHasNoStoreForSecrets(
      String profile, String lines, String advice) {
    configure(lines + ";REFERENCE");

    Run run = put(KEY, "--profiles=" + profile);

    assertThat(run.code()).isOne();
    assertThat(run.err()).contains(advice);
    assertThat(home.resolve("store")).doesNotExist();
    assertThat(put(KEY, "--profiles=" + profile, "--store=file").code()).isZero();
    assertThat(read(profile)).isEmpty();
  }

  @Test
  void createsNoStoreInTheRootOfABuild() {
    shop.file("pom.xml", "<project/>").file("web/src/main/resources/application.properties", "");

    assertThat(put(KEY).err()).contains("web is a module");
    assertThat(shop.directory().resolve(".latchkey")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"true, api-key", "true, apiKey", "false, apiKey", "false, api_key"})
  void changesAnImportedPropertyOnlyWithReplace(boolean isNested, String name) {
    store(isNested ? Map.of("payments", Map.of(name, "old")) : Map.of("payments." + name, "old"));
    configure("VAULT;spring.config.import=latchkey:" + path);

    assertThat(put(KEY).err()).contains("already has another value of payments." + name);
    assertThat(read("prod")).contains(Map.of(KEY, "old"));

    assertThat(put(KEY, "--replace").code()).isZero();
    assertThat(read("prod")).contains(Map.of(KEY, "new"));
    assertThat(shop.run("secret", "get", "--reveal", path).out()).doesNotContain("old");
  }

  @Test
  void keepsSpellingsApartInAPathThatIsNotImported() {
    store(Map.of("payments.apiKey", "old"));
    configure("VAULT");

    assertThat(put(KEY).code()).isZero();
    assertThat(shop.run("secret", "get", "--reveal", path).out())
        .contains("payments.apiKey: old", KEY + ": new");
  }

  @Test
  void copiesAnotherSpellingButHidesNoNestedField() {
    store(Map.of("payments", Map.of("api-key", "old")));
    configure("VAULT;spring.config.import=latchkey:" + path);
    String[] copy = {"secret", "copy", path, "--from=file", "--to=vault"};

    put("payments.apiKey", "--store=file");
    assertThat(shop.run(copy).out()).contains("wrote payments.apiKey");

    put(KEY, "--store=file", "--replace");
    assertThat(shop.run(copy).out()).contains("not copied", "another value of " + KEY);
  }

  @Test
  void copyNamesTheImportedFieldThatAnotherSpellingHides() throws Exception {
    store(Map.of("payments.apiKey", "old"));
    configure("VAULT;spring.config.import=latchkey:" + path);
    put(KEY, "--store=file");

    Run run = shop.run("secret", "copy", path, "--from=file", "--to=vault");

    assertThat(run.err()).contains("can hide payments.apiKey");
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream("old".getBytes(UTF_8)));
    try {
      new Terminal(Map.of()).type(Terminal.advisedBy(run).get(0));
    } finally {
      System.setIn(before);
    }
    assertThat(read("prod")).contains(Map.of(KEY, "old"));
  }

  private void store(Map<String, Object> fields) {
    SERVER.post(path.replaceFirst("/", "/data/"), Map.of("data", fields));
  }

  private void configure(String lines) {
    shop.resource(
        "application.properties",
        ("spring.application.name=shop;latchkey.store.file.directory=~/store;"
                + "latchkey.store.file.key=~/store.key;"
                + lines)
            .replace(
                "SEALED",
                "latchkey.sealed-file=file:~/shop/sealed;latchkey.master-key-file=~/master")
            .replace("VAULT", VAULT)
            .replace("REFERENCE", "%1$s=${vault@%2$s#%1$s}".formatted(KEY, path))
            .replace(';', '\n')
            .replace("~", UserPaths.asProperty(home)));
  }

  private Run put(String field, String... options) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream("new".getBytes(UTF_8)));
    try {
      return shop.run(
          Stream.concat(Stream.of("secret", "put", path, field), Stream.of(options))
              .toArray(String[]::new));
    } finally {
      System.setIn(before);
    }
  }

  private Optional<Map<String, String>> read(String profile) {
    return StartedApplication.read(shop, profile, List.of(KEY));
  }
}
