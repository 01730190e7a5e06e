package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which paths count as imported. A preview connects to no server. */
@Tag("slow")
class MigrateImportedPathsTests {

  private static final String MAIN =
      """
      spring.application.name=shop
      latchkey.vault.uri=https://127.0.0.1:8200
      payments.api-key=Zk48qLp2-laptop
      """;

  private static final String REFUSAL = "not moved, since the application imports secret/shop";

  private TestProject shop;

  @BeforeEach
  void create(@TempDir Path directory) {
    shop = new TestProject(directory).resource("application.properties", MAIN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | latchkey:secret/shop
          false | optional:latchkey:vault@secret/shop?prefix=app.
          false | latchkey:secret/${spring.application.name}
          false | latchkey:secret/${tenant}\\ntenant=shop
          false | latchkey:secret/${SHOP_NAME:orders}
          false | latchkey:${SHOP_PATH}
          false | ${SHOP_IMPORT:latchkey:secret/shop}
          false | vault://secret/${spring.application.name}
          false | vault://
          true  | latchkey:secret/shop/prod,latchkey:secret/shop-eu
          true  | latchkey:secret/${tenant}\\ntenant=orders
          true  | latchkey:secret/shop/${SHOP_STAGE:prod}
          true  | latchkey:${SHOP_PATH:secret/orders}
          true  | latchkey:dir@secret/shop
          """)
  void movesASecretOnlyIfNoProfileMayImportItsPath(boolean moves, String imports) {
    shop.resource(
        "application-prod.properties", "spring.config.import=" + imports.replace("\\n", "\n"));

    Run run = shop.run("migrate");

    assertThat(run.out().contains("${vault@secret/shop#")).as("%s", run).isEqualTo(moves);
    assertThat(run.out().contains(REFUSAL)).as("%s", run).isNotEqualTo(moves);
  }

  @Test
  void seesAnImportThatNeedsTwoProfiles() {
    shop.resource(
        "application.yml",
        "spring.config.activate.on-profile: prod & eu\nspring.config.import: latchkey:secret/shop");

    assertThat(shop.run("migrate").out()).contains(REFUSAL, "--path secret/properties/shop");
  }

  @Test
  void seesThePathsThatSpringCloudVaultReadsWithABootstrapFile() {
    shop.resource("bootstrap.properties", "spring.cloud.vault.kv.enabled=true")
        .file(
            "build.gradle",
            "implementation 'org.springframework.cloud:spring-cloud-starter-vault-config'");

    assertThat(shop.run("migrate").out()).contains(REFUSAL);
  }

  @Test
  void movesNoVariableToAnImportedPath() {
    shop.resource("application-prod.properties", "spring.config.import=latchkey:secret/shop/prod")
        .file("variables", "SPRING_MAIL_PASSWORD=Zk48qLp2-mail");

    Run run =
        shop.run(
            "migrate", "--profiles=prod", "--env-file=" + shop.directory().resolve("variables"));

    assertThat(run.out())
        .contains("SPRING_MAIL_PASSWORD: " + REFUSAL + "/prod")
        .doesNotContain("#SPRING_MAIL_PASSWORD");
  }
}
