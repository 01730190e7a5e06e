package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates projects of Spring Cloud Vault, whose secrets are already in Vault. */
class MigrateWithoutStoreTests {

  private static final String ADDRESS = "spring.cloud.vault.uri=https://vault.example.org\n";

  @TempDir private Path project;

  @ParameterizedTest
  @ValueSource(
      strings = {ADDRESS, "spring.cloud.vault.uri=${ADDRESS}", "spring.cloud.vault.host=vault"})
  void needsNoStoreIfNoSecretMoves(String address) throws IOException {
    Path file = configure(address);

    Run run = Run.in(project, "migrate", "--apply");

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(run.out()).contains("path \"secret/data/shop\"").doesNotContain("set latchkey");
    assertThat(file)
        .content()
        .contains("latchkey.vault.uri=", "import=latchkey:secret/shop?if-exists");
    assertThat(project.resolve(".latchkey")).doesNotExist();
  }

  @Test
  void asksForTheAddressOnlyIfNoProfileHasOne() throws IOException {
    configure("");
    assertThat(Run.in(project, "migrate").out()).contains("set latchkey.vault.uri to the address");

    Path prod = Files.writeString(project.resolve("application-prod.properties"), ADDRESS);

    assertThat(Run.in(project, "migrate", "--apply").out()).doesNotContain("set latchkey");
    assertThat(prod).content().startsWith("latchkey.vault.uri=");
  }

  @Test
  void stillNeedsAStoreForASecret() throws IOException {
    Path file = configure(ADDRESS + "mail.password=Zk48qLp2-mail");

    assertThat(Run.in(project, "migrate", "--apply", "--path=secret/mail").err())
        .contains("no store to move secrets to");
    assertThat(file).content().contains(ADDRESS, "Zk48qLp2-mail");
  }

  private Path configure(String lines) throws IOException {
    return Files.writeString(
        project.resolve("application.properties"),
        "spring.application.name=shop\nspring.config.import=vault://secret/shop\n" + lines);
  }
}
