package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code policy} compares the profiles, and asks no server. */
class SharedKeysetsTests {

  private static final String VAULT = "latchkey.vault.uri=https://vault.example.org";

  @TempDir private Path project;

  @ParameterizedTest
  @CsvSource({
    "'', VAULT, VAULT",
    "VAULT, server.port=1, spring.datasource.url=jdbc:b",
    "'', VAULT, VAULT/;latchkey.store.vault.mount=secret;latchkey.owner=shop",
    "latchkey.owner=team, VAULT, VAULT;spring.application.name=other",
    "VAULT, spring.datasource.url=jdbc:a, spring.datasource.url=jdbc:b",
    ";#---;spring.config.activate.on-profile=staging | qa;VAULT, VAULT,",
    "'', VAULT;latchkey.rotation.several-databases=true, VAULT"
  })
  void warnsOfAnEnvironmentWithTheSameKeysets(String main, String prod, @Nullable String staging)
      throws IOException {
    assertThat(warnings(main, prod, staging))
        .contains("the profile staging", "/orders", "latchkey.owner")
        .doesNotContain("profile prod");
  }

  @ParameterizedTest
  @CsvSource({
    "'', VAULT,",
    "'', VAULT, VAULT;latchkey.owner=shop-staging",
    "'', VAULT, VAULT;latchkey.owner=${OWNER_OF_KEYS}",
    "'', VAULT, VAULT;spring.application.name=staging",
    "'', VAULT, VAULT:8201",
    "'', VAULT, VAULT;latchkey.vault.namespace=staging",
    "'', VAULT, VAULT;latchkey.store.vault.mount=staging",
    "'', VAULT, VAULT;latchkey.store.vault.path=staging",
    "'', VAULT, VAULT;latchkey.store.type=jdbc",
    "'', VAULT/${SERVER_OF_KEYS}, VAULT/${SERVER_OF_KEYS}",
    "VAULT, spring.datasource.url=jdbc:a, server.port=1",
    "spring.profiles.group.staging=prod, VAULT, server.port=1",
    "'', VAULT, VAULT;spring.profiles.active=invalid-here",
    "latchkey.rotation.several-databases=true, VAULT, VAULT"
  })
  void saysNothingOfOtherProfiles(String main, String prod, @Nullable String staging)
      throws IOException {
    assertThat(warnings(main, prod, staging)).isEmpty();
  }

  @Test
  void saysNothingOfTheOnlyEnvironmentWhenNoProfileIsSelected() throws IOException {
    assertThat(warnings("VAULT", "spring.datasource.url=jdbc:a", null)).isEmpty();

    Run run = Run.of("policy", "--project", project);

    assertThat(run.code()).isZero();
    assertThat(run.err()).doesNotContain("latchkey.owner");
  }

  private String warnings(String main, String prod, @Nullable String staging) throws IOException {
    write(
        "application",
        "spring.application.name=shop;latchkey.keysets.orders.template=AES256_GCM;" + main);
    write("application-prod", prod);
    if (staging != null) {
      write("application-staging", staging);
    }
    Run run = Run.of("policy", "--project", project, "--profiles", "prod");
    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).doesNotContain("Warning");
    return run.err();
  }

  private void write(String name, String lines) throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve("src/main/resources"))
            .resolve(name + ".properties"),
        lines.replace("VAULT", VAULT).replace(";", "\r\n"));
  }
}
