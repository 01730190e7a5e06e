package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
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
    assertThat(shop.run("migrate", "--path=kv/shop").out()).contains("imports kv/shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | compose.yaml | vault:\\n  SPRING_CONFIG_IMPORT: "optional:latchkey:secret/shop"
          false | compose.yaml | - SPRING_CONFIG_IMPORT=vault://
          false | k8s/shop.yml | - name: SPRING_CONFIG_IMPORT\\n  value: latchkey:secret/shop
          false | k8s/shop.yml | SPRING_CONFIG_IMPORT_0: latchkey:secret/{{ .Release.Name }}
          false | Dockerfile   | ENV SPRING_CONFIG_IMPORT latchkey:secret/shop?if-exists
          false | prod.env     | SPRING_CONFIG_IMPORT=vault://secret/shop
          true  | compose.yaml | SPRING_CONFIG_IMPORT: configtree:/run/\\nOTHER: vault://secret/shop
          true  | prod.env     | SPRING_CONFIG_IMPORT=vault://secret/orders
          """)
  void seesTheImportsThatADeploymentPassesAsAVariable(boolean moves, String file, String text) {
    Run run = shop.file(file, text.replace("\\n", "\n")).run("migrate");

    assertThat(run.out().contains("${vault@secret/shop#")).as("%s", run).isEqualTo(moves);
    assertThat(run.out().contains("--path secret/properties/shop")).isNotEqualTo(moves);
  }

  @Test
  void advisesNoImportedPathForTheFileOfAnAnnotation() throws Exception {
    shop.resource("application.properties", MAIN + "spring.config.import=latchkey:secret/shop")
        .resource("mail.properties", "mail.password=Zk48qLp2-mail")
        .file("src/main/java/Mail.java", "@PropertySource(\"classpath:mail.properties\")");

    Run run = shop.run("migrate");

    assertThat(run.out()).contains("mail.password: " + REFUSAL).doesNotContain("secret put");
    assertThat(new Terminal(Map.of()).type(Terminal.advisedBy(run).get(0)).out())
        .contains("secret put secret/properties/shop mail.password");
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
