package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/deploy} in a small clone, with a script that prints what Maven would build. */
@Tag("slow")
class DeployScriptTests {

  @TempDir private Path directory;

  @BeforeEach
  void commit() throws Exception {
    assertThat(
            run(
                """
        set -e
        mkdir -p bin clone/.ci clone/bom used/dev/latchkey/latchkey-core/1.0.0
        printf '%s\\n' '#!/bin/sh' 'echo "$@"' 'for each; do [ ! -f "$each" ] || cat "$each"; done' >bin/mvn
        chmod +x bin/mvn
        cd clone
        cp -p "$0/.ci/deploy" .ci
        cp -R "$0/distribution" .
        echo '<version>1.0.0-SNAPSHOT</version>' | tee pom.xml >bom/pom.xml
        git init -q
        git add .
        git -c user.name=a -c user.email=a@example.org commit -qm first
        """))
        .isEmpty();
  }

  @Test
  void buildsTheVersionAndLeavesTheCheckoutUnchanged() throws Exception {
    assertThat(run("clone/.ci/deploy 1.0.0-acme.1 'our jars' acme --offline"))
        .contains(
            "<version>1.0.0-acme.1</version>",
            "Repository=acme::" + directory.toRealPath().resolve("our jars").toUri(),
            "--offline");
    assertThat(run("git -C clone status --porcelain --ignored")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1.0.0, Usage",
    "1.0.0-SNAPSHOT new, not a fixed version",
    "1.0.0 used, already has 1.0.0",
    "1.0.0 https://me:canary@maven.example.org, contains credentials"
  })
  void refusesBeforeTheBuild(String arguments, String message) throws Exception {
    assertThat(run("clone/.ci/deploy " + arguments + " || echo refused"))
        .contains(message, "refused")
        .doesNotContain("Building", "canary");
  }

  private String run(String script) throws Exception {
    return ScriptShell.run(directory, script);
  }
}
