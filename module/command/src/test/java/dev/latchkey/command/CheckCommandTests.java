package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTests {

  @TempDir private Path project;

  @Test
  void checksMountedSecretsWithoutAStore() throws IOException {
    Path root = Files.createDirectories(project.resolve("secrets/orders-db"));
    Files.writeString(root.resolve("password"), "pw");
    Files.writeString(root.resolve("empty"), "");
    Files.writeString(root.resolveSibling("api-key"), "key");
    configure(
        """
        latchkey.directory.root: %s
        latchkey.secrets.orders-db.reference: dir@orders-db
        app:
          - ${dir@orders-db#password}
          - ${dir@api-key#}
          - ${dir@orders-db#empty}
          - ${dir@mail#password}
        """
            .formatted(root.getParent()));

    Run check = Run.of("check", "--project", project);

    assertThat(check.err()).isEmpty();
    assertThat(check.out())
        .contains(
            "ok       dir@orders-db#password: exists",
            "ok       dir@api-key#: exists",
            "ok       dir@orders-db: exists",
            "/orders-db/empty is empty",
            "PROBLEM  dir@mail#password: mail does not exist",
            "Problems: 2");
  }

  @Test
  void reportsAMissingRootForEachSecret() throws IOException {
    configure(
        """
        latchkey.directory.root: /does/not/exist
        app: ["${dir@orders-db#password}", "${none@orders-db#password}"]
        """);

    assertThat(Run.of("check", "--project", project).out())
        .contains(
            "latchkey.directory.root is /does/not/exist, which is not a directory",
            "no source answers the prefix 'none@'",
            "Problems: 2");
  }

  @Test
  void asksAwsForItsSecrets() throws IOException {
    configure("{latchkey.aws.endpoint: localhost, app: '${aws@prod/orders-db#password}'}");

    assertThat(Run.of("check", "--project", project).out())
        .contains(
            "PROBLEM  aws@prod/orders-db#password: Invalid latchkey.aws.endpoint 'localhost'");
  }

  @Test
  void checksApplicationsWithoutANameIfTheirStoreIsNotShared() throws IOException {
    configure("{latchkey.store.type: memory, latchkey.keysets.orders.template: AES256_GCM}");

    assertThat(Run.of("check", "--project", project).out())
        .contains("ok       keyset orders: created by the first startup");
  }

  @Test
  void warnsOfAProfileThatNoDocumentHas() throws IOException {
    configure(
        "latchkey.store.type: memory\n"
            + "---\n"
            + "spring.config.activate.on-profile: [prod, 'eu & qa', dev]\n"
            + "a: b");

    assertThat(Run.in(project, "check", "--profiles", "prod,prdo").err())
        .contains("has the profile prdo")
        .hasLineCount(1);
    assertThat(Run.in(project, "check", "--profiles", "prod,dev").err()).isEmpty();
    assertThat(Run.in(project, "check", "--profiles", "eu,qa").err()).isEmpty();
  }

  @Test
  void namesTheOptionForFilesWithAnotherName() {
    assertThat(new TestProject(project).resource("shop.properties", "a=b").run("check").err())
        .contains("--config-name");
  }

  private void configure(String yaml) throws IOException {
    Path resources = Files.createDirectories(project.resolve("src/main/resources"));
    Files.writeString(resources.resolve("application.yml"), yaml);
  }
}
