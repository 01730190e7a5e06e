package dev.latchkey.docs.vault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.vault.core.VaultTemplate;

class OwnVaultLoginIntegrationTests {

  @Test
  void templateHasItsOwnPolicyBesideLatchkey() {
    try (BaoServer server = BaoServer.start()) {
      String kv = server.mountKv(1);
      server.post(kv + "/reports", Map.of("key", "of the template"));
      server.post("sys/auth/approle", Map.of("type", "approle"));
      String policy =
          server.policy("path \"%s/reports\" { capabilities = [\"read\"] }".formatted(kv));
      server.post("auth/approle/role/own", Map.of("role_id", "own", "token_policies", policy));
      String secretId =
          server.post("auth/approle/role/own/secret-id", Map.of()).at("/data/secret_id").asString();
      server.post(kv + "/login", Map.of("secret-id", secretId));

      try (ConfigurableApplicationContext context =
          new SpringApplicationBuilder(OwnVaultLogin.class)
              .web(WebApplicationType.NONE)
              .run(
                  "--latchkey.vault.uri=" + server.uri(),
                  "--latchkey.vault.token=" + server.rootToken(),
                  "--app.vault.role-id=own",
                  "--app.vault.secret-id=${vault@%s/login#secret-id}".formatted(kv))) {
        VaultTemplate template = context.getBean(VaultTemplate.class);

        assertThat(template.readRequired(kv + "/reports").getRequiredData())
            .containsEntry("key", "of the template");
        assertThat(template.readRequired("auth/token/lookup-self").getRequiredData())
            .containsEntry("policies", List.of("default", policy));
      }
    }
  }

  @Test
  void pageShowsTheTestedClass() throws IOException {
    String source =
        Files.readString(Path.of("src/test/java/dev/latchkey/docs/vault/OwnVaultLogin.java"));

    assertThat(Files.readString(Path.of("../samples/recipes/README.md")))
        .contains(source.substring(source.indexOf("import")));
  }
}
