package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code add-to} with a script in place of Maven. {@code .ci/release} uses the real build. */
@Tag("slow")
class AddToScriptTests {

  private static final String MAVEN =
      """
      #!/bin/sh
      for each; do
        case $each in
          */pom.xml) version=$(sed 's/<[^>]*>//g' "$each") ;;
          -DaltDeploymentRepository=*) repository=${each#*file://} ;;
          --fail | --apply) exit 1 ;;
        esac
      done
      for artifact in latchkey-bom latchkey-command; do
        mkdir -p "$repository/dev/latchkey/$artifact/$version"
        for ending in .pom .jar .jar.sha1 -exec.jar -bin.zip; do
          echo "$ending" >"$repository/dev/latchkey/$artifact/$version/$artifact-$version$ending"
        done
      done
      """;

  /** {@code AddToTests} covers the class that this script replaces. */
  private static final String JAVA =
      """
      #!/bin/sh
      test -f "$2" && grep -q '<latchkey.version>1' "$5" && test ! -e refuse || exit 1
      if [ "$8" = --way-to-top ]; then cat way; exit; fi
      echo "Edited ${6#"$(pwd -P)"/} for ${7#"$(pwd -P)"/}"
      """;

  private static final String APPLY = "JAVA_HOME=$(pwd -P) clone/add-to ";

  private static final String MILESTONE =
      Page.of("add-to").text().replaceFirst("(?s).*next_milestone=(\\d+).*", "$1");

  private static final String ADD = "clone/add-to 'my shop'";

  @TempDir private Path directory;

  @BeforeEach
  void createRepositories() throws IOException {
    Files.writeString(Files.createDirectory(directory.resolve("bin")).resolve("mvn"), MAVEN);
    Files.writeString(directory.resolve("bin/java"), JAVA);
    assertThat(
            run(
                """
                chmod +x bin/mvn bin/java
                mkdir -p clone/proof 'my shop/apps/web'
                cp -p "$0/add-to" clone
                cp -R "$0/proof/release" clone/proof
                echo '<version>1.0.0-SNAPSHOT</version>' >clone/pom.xml
                echo target >clone/.gitignore
                echo '<project/>' >'my shop/pom.xml'
                printf '*.jar\\ndev/\\n' >'my shop/.gitignore'
                """))
        .isEmpty();
    commit("clone");
    commit("my shop");
  }

  @Test
  void givesAnotherCloneTheSameJarsAndPoms() throws IOException {
    String version = version();
    String file = "latchkey-command-" + version;

    assertThat(run(ADD))
        .contains("<latchkey.version>" + version + "<", "COPY .mvn .mvn", "external:*")
        .doesNotContain("Warning", "gradle");

    assertThat(run("git -C clone status -s; git -C 'my shop' status -s"))
        .isEqualTo("?? .gitattributes\n?? .mvn/\n?? latchkeyw\n");
    assertThat(directory.resolve("clone/target/" + file + "-bin.zip")).exists();
    commit("my shop");
    assertThat(run("git clone -qc core.autocrlf=true 'my shop' b; diff -r 'my shop/.mvn' b/.mvn"))
        .isEmpty();
    assertThat(
            run(
                "cmp b/latchkeyw clone/proof/release/lines/latchkeyw; test -x b/latchkeyw || echo no"))
        .isEmpty();
    assertThat(run("ls b/.mvn/latchkey/dev/latchkey/latchkey-command/*").lines())
        .containsExactlyInAnyOrder(file + ".jar", file + ".jar.sha1", file + ".pom");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'my shop/apps/web' --apply", "--apply 'my shop/apps/web' -U"})
  void editsThePomsInsteadOfPrintingTheirLines(String arguments) throws IOException {
    run("echo '<module>./apps/web</module>' >'my shop/pom.xml'; touch 'my shop/apps/web/pom.xml'");

    assertThat(run(APPLY + arguments + "; echo exit $?"))
        .contains("Edited my shop for my shop/apps/web", "COPY .mvn .mvn", "external:*", "exit 0")
        .doesNotContain("<latchkey.version>", "Warning");
  }

  @Test
  void printsItsOwnAddressForAModuleThatNeedsOne() throws IOException {
    run("echo '<module>apps/web</module>' >'my shop/pom.xml'; touch 'my shop/apps/web/pom.xml'");

    assertThat(run("echo ../.. >way; " + APPLY + "'my shop/apps/web'"))
        .containsSubsequence(
            "Add these lines to ",
            "my shop/apps/web/pom.xml.",
            "<url>file:///${project.basedir}/../../.mvn/latchkey</url>",
            "<url>file:///${project.basedir}/../../.mvn/latchkey</url>",
            "Docker's build context must include the folder")
        .doesNotContain("multiModuleProjectDirectory", "to the top pom.xml");
    assertThat(run(": >way; " + APPLY + "'my shop/apps/web'"))
        .contains("to the top pom.xml", "<url>file:///${maven.multiModuleProjectDirectory}/.mvn");
  }

  @Test
  void findsTheBuildOfAParentThatIsNotListed() throws IOException {
    run(
        """
        cd 'my shop'; mkdir parent; touch parent/pom.xml; echo '<module>apps</module>' >pom.xml
        echo '<relativePath>../parent/pom.xml</relativePath>' >apps/pom.xml
        """);

    assertThat(run(APPLY + "'my shop/parent' --apply"))
        .contains("Edited my shop for my shop/parent");
  }

  @Test
  void printsTheLinesWhenThePomsCannotBeEdited() throws IOException {
    assertThat(run("touch refuse; " + APPLY + "'my shop' --apply; echo exit $?"))
        .containsSubsequence("No POM was changed", "<latchkey.version>", "external:*", "exit 1");
  }

  @Test
  void saysThatItEditsNoGradleBuild() throws IOException {
    run("mv 'my shop/pom.xml' 'my shop/build.gradle'");
    commit("my shop");

    assertThat(run(APPLY + "'my shop' --apply; echo exit $?; git -C 'my shop' status -s"))
        .containsSubsequence("No build file of Gradle was edited", "apply from:")
        .endsWith("exit 0\n?? .gitattributes\n?? gradle/\n?? latchkeyw\n");
  }

  @Test
  void replacesTheOldVersionAndNamesTheFilesThatHaveIt() throws IOException {
    String old = version();
    run(ADD + "; echo " + old + " >'my shop/pom.xml'");
    commit("clone");

    assertThat(run(ADD)).contains("replace " + old + " with " + version(), "is in pom.xml");
    assertThat(run("find 'my shop/.mvn'")).contains(version()).doesNotContain(old);
  }

  @Test
  void upgradesAGradleBuildWithinItsFolder() throws IOException {
    run("mv 'my shop/pom.xml' 'my shop/build.gradle'");
    run(ADD + " | grep '^    apply' >line; mv line 'my shop/settings.gradle'");
    commit("my shop");
    commit("clone");

    assertThat(run(ADD)).doesNotContain("Add this line", "The old version is in");
    assertThat(run("cat 'my shop/gradle/latchkey/latchkey.gradle'")).contains(version());
  }

  @Test
  void replacesItsOwnLauncherAndAddsTheAttributeOnce() throws IOException {
    run(
        "printf '* text=auto' >'my shop/.gitattributes'; "
            + ADD
            + "; echo old >>'my shop/latchkeyw'");

    assertThat(run(ADD)).contains("The launcher is").doesNotContain("Warning", "--chmod");
    assertThat(directory.resolve("my shop/latchkeyw"))
        .hasSameTextualContentAs(directory.resolve("clone/proof/release/lines/latchkeyw"));
    assertThat(directory.resolve("my shop/.gitattributes"))
        .hasContent("* text=auto\n/latchkeyw text eol=lf\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo mine >latchkeyw", "mkdir latchkeyw", "ln -s absent latchkeyw"})
  void leavesAnotherFileWithTheLaunchersName(String command) throws IOException {
    run("cd 'my shop'; " + command);
    commit("my shop");

    assertThat(run(ADD + "; echo exit $?; git -C 'my shop' status -s"))
        .contains("is not Latchkey's launcher", "<latchkey.version>")
        .endsWith("exit 0\n?? .mvn/\n");
  }

  @Test
  void saysWhatKeepsOtherClonesFromRunningTheLauncher() throws IOException {
    run("cd 'my shop'; git config core.fileMode false; echo 'latchkey?' >.gitignore");

    assertThat(run(ADD)).contains("git add --chmod=+x latchkeyw", "other clones have no command");
  }

  @Test
  void changesNothingWhenTheBuildFails() throws IOException {
    run(ADD);
    commit("my shop");
    commit("clone");

    assertThat(run(ADD + " --fail; echo exit $?")).contains("is unchanged", "exit 1");
    assertThat(run("git -C 'my shop' status -s --ignored")).isEmpty();
  }

  @Test
  void warnsOfAnIgnoredFolderAndOfUncommittedChanges() throws IOException {
    assertThat(run("echo .mvn/ >'my shop/.gitignore'; echo >>clone/pom.xml; " + ADD))
        .contains("Git ignores", ".gitignore:1:.mvn/", "uncommitted changes");
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, pom.xml, .mvn, <latchkey.version>",
    "settings.gradle, build.gradle, gradle, apply from:",
    "settings.gradle.kts, build.gradle.kts, gradle, apply(from ="
  })
  void usesTheRootOfTheBuildWhenGivenAModule(String root, String own, String folder, String line)
      throws IOException {
    Files.writeString(directory.resolve("my shop/" + root), "<module>apps/web</module>");
    Files.createFile(directory.resolve("my shop/apps/web/" + own));

    assertThat(run(ADD + "/apps/web")).contains(line);
    assertThat(directory.resolve("my shop/" + folder + "/latchkey/dev")).isNotEmptyDirectory();
    assertThat(directory.resolve("my shop/latchkeyw")).isExecutable();
    assertThat(run("ls -A 'my shop/apps/web'").lines()).containsExactly(own);
  }

  @ParameterizedTest
  @CsvSource({
    "'', Usage",
    "typo, not a directory",
    "bin, has no pom.xml",
    "clone, Latchkey itself"
  })
  void refusesBeforeTheBuild(String argument, String message) throws IOException {
    assertThat(run("clone/add-to " + argument + "; echo exit $?"))
        .contains(message, "exit 2")
        .doesNotContain("Building");
  }

  @Test
  void namesAMilestoneThatIsNotReleased() {
    assertThat(Page.of("CHANGELOG.md").text())
        .as("next_milestone in add-to follows the last milestone of the changelog")
        .containsIgnoringWhitespaces(
            "Milestones 1 to %s:".formatted(Long.parseLong(MILESTONE) - 1));
  }

  private String version() throws IOException {
    return "1.0.0-M%s-g%s".formatted(MILESTONE, run("git -C clone rev-parse HEAD").substring(0, 8));
  }

  private void commit(String repository) throws IOException {
    String script =
        """
        cd '%s' && git init -q && git add . &&
        git -c user.name=a -c user.email=a@example.org commit --allow-empty -qm next
        """
            .formatted(repository);
    assertThat(run(script)).isEmpty();
  }

  private String run(String script) throws IOException {
    return ScriptShell.run(directory, script);
  }
}
