package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths arrive as people write them, where no shell has expanded them. */
class WrittenPathsTests {

  private Path home;
  private TestProject shop;

  @BeforeEach
  void create(@TempDir Path directory) {
    home = directory.resolve("my home");
    shop = new TestProject(home.resolve("shop"));
    shop.resource("application.properties", "spring.application.name=shop");
  }

  @Test
  void expandsTheTildeInEachOption() {
    run("backup keygen --private-key ~/offline.json --public-key=~/public.json");

    assertThat(home.resolve("offline.json")).isNotEmptyFile();
    assertThat(home.resolve("public.json")).isNotEmptyFile();
  }

  @Test
  void findsAMasterKeyByItsUrl() {
    shop.resource(
        "application.properties",
        "latchkey.sealed-file=classpath:shop.sealed\nlatchkey.master-key-file="
            + home.resolve("shop.key").toUri());
    run("secret keygen --key-file ~/shop.key");
    run("secret rekey --key-file ~/next.key");

    assertThat(home.resolve("next.key")).isNotEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data\\*.properties",
        ".\\data\\",
        "~/shop/data",
        "data\\a.properties data/\\[b].properties"
      })
  void excludesFilesFromAnAudit(String patterns) {
    for (String name : new String[] {"data/a", "data/[b]", "other/c"}) {
      shop.file(name + ".properties", "spring.datasource.password=Tq7vKp2mXw9zLr4d");
    }

    assertThat(run("audit --exclude " + patterns))
        .contains("other/c.properties:1")
        .doesNotContainPattern("data/\\S+:1");
  }

  private String run(String line) {
    Run run =
        new Terminal(Map.of("HOME", home.toString()))
            .latchkey((Object[]) (line + " --project ~/shop").split(" ", -1));
    assertThat(run.code()).as("%s", run).isZero();
    return run.out();
  }
}
