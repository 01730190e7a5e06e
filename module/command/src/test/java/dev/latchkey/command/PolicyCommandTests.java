package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyCommandTests {

  @TempDir private Path project;

  @BeforeEach
  void writeConfiguration() throws IOException {
    Path resources = Files.createDirectories(project.resolve("src/main/resources"));
    Files.writeString(
        resources.resolve("application.yml"),
        """
        spring.application.name: shop
        latchkey.keysets:
          orders.template: AES256_GCM
          tokens.template: ED25519
        ---
        spring.config.activate.on-profile: cloud
        latchkey.store.vault.mount: team
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {"application", "consumer", "public-consumer", "operator", "auditor"})
  void printsPolicyOfEveryRole(String role) {
    Run run = Run.of("policy", role, "--project", project);

    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("path \"secret/").contains("latchkey/shop/tokens");
  }

  @Test
  void writesThePolicyToAFile() {
    Path file = project.resolve("target/policy.hcl");

    assertThat(Run.of("policy", "--project", project, "--output", file).out()).isEmpty();

    assertThat(file).content().isEqualTo(Run.of("policy", "--project", project).out());
  }

  @Test
  void pointsToProfilesIfNothingNeedsAPolicy() throws IOException {
    Files.writeString(project.resolve("src/main/resources/application.yml"), "a: b");

    assertThat(Run.of("policy", "--project", project).err()).contains("--profiles");
  }

  @Test
  void readsConfigurationOfProfiles() {
    assertThat(Run.of("policy", "--project", project, "--profiles", "cloud").out())
        .contains("path \"team/data/latchkey/shop/orders\"")
        .doesNotContain("secret/");
  }

  @Test
  void readsImportsRelativeToTheProject() throws IOException {
    Files.writeString(
        project.resolve("application.properties"),
        "spring.config.import=optional:file:./.env[.properties]");
    Files.writeString(project.resolve(".env"), "latchkey.keysets.payments.template=AES256_GCM");

    assertThat(Run.of("policy", "--project", project).out()).contains("latchkey/shop/payments");
  }

  @Test
  void readsConfigurationThatMavenFilters() throws IOException {
    Files.writeString(
        project.resolve("src/main/resources/application.yml"),
        """
        spring.application.name: @project.artifactId@
        spring.profiles.active: '@spring.profiles.active@'
        info.version: @project.version@ of @project.name@
        latchkey.keysets.orders.template: AES256_GCM
        """);
    Files.writeString(
        project.resolve("pom.xml"),
        "<project><parent><artifactId>parent</artifactId></parent><artifactId>store</artifactId>"
            + "<dependencies><dependency><artifactId>other</artifactId></dependency></dependencies>"
            + "</project>");

    assertThat(Run.of("policy", "--project", project).out())
        .contains("path \"secret/data/latchkey/store/orders\"");
  }

  @Test
  void documentationShowsTheOutput() throws IOException {
    Files.writeString(
        project.resolve("src/main/resources/application.yml"),
        """
        spring.application.name: shop
        latchkey.keysets.orders.template: AES256_GCM
        spring.datasource.password: ${vault@secret/orders-db#password}
        """);

    assertThat(Files.readString(Path.of("../../docs/stores/policies.md")))
        .contains("```hcl\n" + Run.of("policy", "--project", project).out() + "```");
  }

  @Test
  void unknownRoleNamesTheRoles() {
    Run run = Run.of("policy", "admin", "--project", project);

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("application, consumer, public-consumer, operator");
  }
}
