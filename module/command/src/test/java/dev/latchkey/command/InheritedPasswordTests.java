package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The profile {@code prod} has a rotating secret, and inherits the login of the developers. */
@Tag("slow")
class InheritedPasswordTests {

  @TempDir private Path project;

  @Test
  void checksOnlyTheSecretsThatAProfileUses() throws IOException {
    configure("dir@", "latchkey.directory.root: " + project.resolve("mounted"));
    mount("username");
    mount("password");

    assertThat(Run.in(project, "check", "--profiles", "prod").out())
        .contains("ok       dir@shop/prod", "No problems")
        .doesNotContain("shop/dev");
    assertThat(Run.in(project, "check").out()).contains("PROBLEM  dir@shop/dev#");
  }

  @Test
  void asksForAUsernameInTheSecretWhenTheInheritedOneIsAReference() throws IOException {
    configure("dir@", "latchkey.directory.root: " + project.resolve("mounted"));
    mount("password");

    assertThat(Run.in(project, "check", "--profiles", "prod").out())
        .contains("shop/prod has no field 'username'")
        .doesNotContain("shop/dev");
  }

  @Test
  void printsAPolicyWithoutTheInheritedSecret() throws IOException {
    configure("vault@secret/", "latchkey.vault.uri: https://vault.invalid");

    assertThat(Run.in(project, "policy", "--profiles", "prod").out())
        .contains("secret/data/shop/prod")
        .doesNotContain("shop/dev");
    assertThat(Run.in(project, "policy").out()).contains("secret/data/shop/dev");
  }

  private void mount(String field) throws IOException {
    Path secret = Files.createDirectories(project.resolve("mounted/shop/prod"));
    Files.writeString(secret.resolve(field), "value");
  }

  private void configure(String prefix, String source) throws IOException {
    Files.writeString(
        Files.createDirectories(project.resolve("src/main/resources")).resolve("application.yml"),
        """
        %2$s
        spring.application.name: shop
        spring.datasource.username: ${%1$sshop/dev#username}
        spring.datasource.password: ${%1$sshop/dev#password}
        latchkey.lookups.not-empty: spring.datasource.password
        ---
        spring.config.activate.on-profile: prod
        latchkey.secrets.orders-db.reference: %1$sshop/prod
        latchkey.datasource.secret: orders-db
        """
            .formatted(prefix, source));
  }
}
