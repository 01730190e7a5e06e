package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Projects whose keysets are neither in Vault with Transit nor in the embedded store. */
@Tag("slow")
class OtherStoresTests {

  private static final String FACTORIES = "META-INF/spring.factories";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "memory, pkcs11, latchkey.kms.type=pkcs11",
    "jdbc, aws, spring.datasource.url",
    "jdbc, bean, latchkey.kms.type=bean",
    "consul, '', latchkey.store.type=consul"
  })
  void checksTheRestAndAdvisesTheJarForKeysetsOutOfReach(String store, String kms, String reason) {
    TestProject project =
        project(store, kms, "latchkey.directory.root=mounted\na=${dir@token#}")
            .file("mounted/other", "text")
            .resource(FACTORIES, "dev.latchkey.store.StoreProvider=shop.Consul");
    assertThat(project.run("check").out()).contains("PROBLEM  dir@token#");

    Run check = project.file("mounted/token", "text").run("check");

    assertThat(check.code()).as("%s", check).isZero();
    assertThat(check.out())
        .contains(
            "skipped  keyset orders", reason, "--latchkey.action=status", "dir@token#: exists")
        .doesNotContain("Add the dependency");
  }

  @Test
  void refusesAMistypedStore() {
    assertThat(project("jbdc", "aws", "").run("check").err())
        .contains("Invalid latchkey.store.type");
  }

  @Test
  void skipsAPrefixOnlyIfTheProjectHasASourceOfItsOwn() {
    TestProject project = project("memory", "", "a=${consul@shop/db#password}");
    assertThat(project.run("check").code()).isOne();

    Run check =
        project.resource(FACTORIES, "dev.latchkey.secret.SecretSource=shop.Consul").run("check");

    assertThat(check.code()).as("%s", check).isZero();
    assertThat(check.out()).contains("skipped  consul@shop/db#password");
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc, aws, aws, kms:Decrypt",
    "jdbc, pkcs11, sql, GRANT SELECT",
    "vault, pkcs11, vault, secret/data/latchkey/shop/orders"
  })
  void printsThePolicy(String store, String kms, String system, String rule) {
    Run policy = project(store, kms, "").run("policy", "--only", system);

    assertThat(policy.out()).as(policy.err()).contains(rule).doesNotContain("transit");
  }

  @Test
  void printsAGrantAsACommentInAPolicyOfVault() {
    TestProject project =
        project("jdbc", "transit", "latchkey.vault.uri=https://vault.example.org");

    assertThat(project.run("policy").out().lines())
        .allMatch(line -> line.matches("|path .*|#.*"))
        .anyMatch(line -> line.contains("transit/decrypt"))
        .anyMatch(line -> line.startsWith("# GRANT"));
  }

  @ParameterizedTest
  @CsvSource({
    "file, ''",
    "'', ''",
    "transit, ''",
    "transit, latchkey.vault.uri=${ADDRESS_OF_VAULT}"
  })
  void printsTheRulesForSecretsIfOnlyTheDeploymentKnowsTheAddress(String kms, String address) {
    Run policy = project("jdbc", kms, address + "\na=${vault@secret/mail#password}").run("policy");

    assertThat(policy.out().lines())
        .as(policy.err())
        .allMatch(line -> line.matches("|path .*|#.*"))
        .anyMatch(line -> line.contains("secret/data/mail"));
  }

  private TestProject project(String store, String kms, String more) {
    return new TestProject(directory)
        .resource(
            "application.properties",
            """
            spring.application.name=shop
            latchkey.store.type=%s
            latchkey.kms.type=%s
            latchkey.kms.aws.region=eu-central-1
            latchkey.keysets.orders.template=AES256_GCM
            %s
            """
                .formatted(store, kms, more));
  }
}
