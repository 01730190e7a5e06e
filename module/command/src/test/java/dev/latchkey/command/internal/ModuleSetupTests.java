package dev.latchkey.command.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleSetupTests {

  @TempDir private Path root;

  @BeforeEach
  void createGateway() throws IOException {
    write("pom.xml", "<project><module>core</module><module>gateway</module></project>");
    write("core/pom.xml", "<project><artifactId>core</artifactId></project>");
    write(
        "gateway/pom.xml",
        "<project><dependencies><dependency><artifactId>core</artifactId></dependency></dependencies></project>");
    write("gateway/~/application.yml", "spring.config.import: optional:file:extra.yml");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | gateway/~/application.properties      | mail.from=ops@example.org;a=${B:c}
          true  | gateway/~/application.properties      | #a=${vault@secret/a#b}
          true  | gateway/~/application.properties      | logging.level.dev.latchkey=debug
          true  | gateway/~/application.properties      | spring.config.import=vault://secret/a
          true  | gateway/src/main/java/A.java          | // ${vault@secret/a#b}
          true  | gateway/src/test/resources/application.yml | latchkey.store.type: memory
          true  | core/~/application.yml                | a: ${vault@secret/hidden#b}
          false | core/~/application-db.yml             | a: ${vault@secret/a#b}
          false | core/~/application-db.yml             | latchkey.owner: shop
          false | gateway/~/application-eu.properties   | a=${aws@a#b}
          false | gateway/~/application-eu.properties   | a=vault@database/creds/a
          false | gateway/~/application-eu.properties   | spring.config.import=optional:latchkey:secret/a
          false | gateway/~/application-eu.yml          | latchkey:;  owner: shop
          false | gateway/~/application.yaml            | spring.config.activate.on-profile: a & b;latchkey.owner: a
          false | gateway/~/other-name.yml              | a: ${vault@secret/a#b}
          false | gateway/~/application.properties      | a=${vault@secret/a
          false | gateway/~/application.yaml            | a: [
          false | gateway/extra.yml                     | a: ${vault@secret/a#b}
          false | gateway/config/db/application-eu.yml  | latchkey.owner: shop
          false | gateway/src/main/java/A.java          | @Value("${vault@secret/a#b}")
          false | gateway/.latchkey/store               | a
          """)
  void ignoresLatchkeyOnlyWithoutAnyReferenceOrProperty(boolean ignores, String file, String lines)
      throws IOException {
    write(file, lines.replace(';', '\n'));

    assertThat(setup(Map.of()).ignoresLatchkey()).isEqualTo(ignores);
  }

  @ParameterizedTest
  @CsvSource({
    "true, LATCHKEY_VAULT_TOKEN, token",
    "true, LATCHKEY_STORE_TYPE, file",
    "false, LATCHKEY_STORE_TYPE, memory",
    "false, LATCHKEY_VAULT_URI, https://vault.example.org"
  })
  void countsAVariableOnlyIfItGivesAStore(boolean ignores, String name, String value) {
    assertThat(setup(Map.of(name, value)).ignoresLatchkey()).isEqualTo(ignores);
  }

  @Test
  void lacksNoStoreIfAllSecretsAreFromOtherSources() throws IOException {
    write("gateway/~/application-prod.yml", "a: ${dir@#a}");

    assertThat(setup(Map.of()).lacksStore()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "true, prod, latchkey.vault.uri, ''",
    "false, dev, latchkey.vault.uri, ''",
    "true, prod, spring.cloud.vault.uri, ''",
    "false, prod, spring.cloud.vault.uri, file"
  })
  void findsVaultInTheSelectedProfile(
      boolean hasVault, String profile, String property, String type) throws IOException {
    write("gateway/~/application-%s.yml".formatted(profile), property + ": ${VAULT_ADDR}");

    assertThat(setup(Map.of("LATCHKEY_STORE_TYPE", type)).hasVault()).isEqualTo(hasVault);
  }

  private ModuleSetup setup(Map<String, String> variables) {
    String gateway = root.resolve("gateway").toString();
    return ModuleSetup.of(
        new Invocation(Launcher.of("latchkey"), variables),
        List.of("--project", gateway, "put", "secret/a", "--replace", "--profiles=prod"));
  }

  private void write(String name, String text) throws IOException {
    Path file = root.resolve(name.replace("~", "src/main/resources"));
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
