package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The application depends on club-data, and that on domain. Only its tests use the module other.
 */
class SeveralModulesIntegrationTests extends ClubProject {

  private static final String BREAKS = "Members.findAllByOrderByIdAscEmailDesc will stop working";

  @BeforeEach
  void createTables() throws IOException {
    usePostgres();
    jdbc.execute("create table club_member (id int, email text, email_index bytea unique)");
    jdbc.execute("create table club_card (id int, photo bytea)");
    compileInto("other/target/classes", Club.Fee.class);
  }

  @Test
  void readsTheDependenciesOfAMavenModule() throws IOException {
    buildWithMaven();

    Run run = Run.in(project, "encrypt-column");

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains(BREAKS).doesNotContain("club_fee", "Not examined");
  }

  @Test
  void connectsToTheDatabaseThatALibraryNames() throws IOException {
    buildWithMaven();
    Path resources = Files.createDirectories(home.resolve("domain/src/main/resources"));
    Files.move(
        project.resolve("application.properties"), resources.resolve("application-db.properties"));
    write("club/application.properties", "spring.profiles.group.prod=db");

    assertThat(Run.in(project, "encrypt-column", "--profiles", "prod").out())
        .contains("club_member.email: 0 plain");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "implementation project(':libs:club-data')",
        "implementation project(':domain'), project(':libs:club-data')",
        "runtimeOnly(project(path = \":libs:club-data\"))",
        "implementation(projects.libs.clubData)"
      })
  void readsTheDependenciesOfAGradleModule(String dependency) throws IOException {
    compileInto("domain/build/classes/kotlin/main", Club.Member.class);
    compileInto("libs/club-data/build/classes/java/main", Club.Members.class);
    write("settings.gradle", "");
    write("libs/club-data/build.gradle.kts", "dependencies { api(project(\":domain\")) }");
    write(
        "club/build.gradle",
        "dependencies {\n  %s\n  testImplementation project(':other')\n  // api project(':other')\n}"
            .formatted(dependency));

    assertThat(Run.in(project, "encrypt-column").out())
        .contains(BREAKS)
        .doesNotContain("club_fee", "Not examined");
  }

  @Test
  void holdsBackForAMethodOutsideOfTheNamedClassesThatWillFail() throws IOException {
    buildWithMaven();

    Run run = Run.in(project, "encrypt-column", "--classes", "../domain/target/classes");

    assertThat(run.out()).containsOnlyOnce(BREAKS).contains("Change the methods");
    assertThat(run.code()).as(run.out()).isOne();
  }

  @Test
  void namesOtherMethodsOutsideOfTheNamedClassesWithoutFailing() throws IOException {
    buildWithMaven();
    Files.delete(home.resolve("libs/club-data/target/classes/Members.class"));
    compileInto("libs/club-data/target/classes", Club.Roster.class);

    Run run = Run.in(project, "encrypt-column", "--classes", "../domain/target/classes");

    assertThat(run.out()).containsOnlyOnce("Roster.reachable may go wrong");
    assertThat(run.code()).as(run.out()).isZero();
  }

  @Test
  void namesTheEntitiesOfOtherModulesWithoutFailing() throws IOException {
    buildWithMaven();
    compile(Club.Card.class);

    Run run = Run.in(project, "encrypt-column");

    assertThat(run.out()).contains("Not examined: club_member.email", BREAKS);
    assertThat(run.code()).as(run.out()).isZero();
    String advised = run.out().lines().findFirst().orElseThrow().replaceFirst(".*, use ", "");
    for (String options : new String[] {advised, "--with-pause"}) {
      assertThat(Run.in(project, ("encrypt-column " + options).split(" ", -1)).out())
          .contains("club_member.email: 0 plain", "club_card.photo: 0 plain", BREAKS);
    }
  }

  @Test
  void namesAModuleThatIsNotCompiled() throws IOException {
    buildWithMaven();
    Path module = home.resolve("libs/club-data");
    Files.move(
        module.resolve("target"), Files.createDirectory(module.resolve("src")).resolve("main"));

    assertThat(Run.in(project, "encrypt-column").out()).contains("club-data has no classes");
  }

  @Test
  void failsForACorruptClassOnlyIfItNeedsThatModule() throws IOException {
    buildWithMaven();
    compile(Club.Card.class);
    write("domain/target/classes/Corrupt.class", "");

    Run run = Run.in(project, "encrypt-column");
    Run withPause = Run.in(project, "encrypt-column", "--with-pause");

    assertThat(run.out()).contains("Not examined", "Corrupt.class", "club_card.photo: 0 plain");
    assertThat(run.code()).as(run.out()).isZero();
    assertThat(withPause.err()).contains("Corrupt.class is not a valid class file");
    assertThat(withPause.code()).isOne();
  }

  @Test
  void namesADirectoryThatDoesNotExist() throws IOException {
    compile(Club.Card.class);

    assertThat(Run.in(project, "encrypt-column", "--classes=target", "--classes=typo").out())
        .contains("Not examined: --classes typo does not exist", "club_card.photo: 0 plain");
  }

  private void buildWithMaven() throws IOException {
    compileInto("domain/target/classes", Club.Member.class);
    compileInto("libs/club-data/target/classes", Club.Members.class);
    write(
        "pom.xml",
        """
        <project><groupId>club</groupId><artifactId>root</artifactId><modules>
          <module>club</module><module>libs/club-data</module><module>domain</module><module>other</module>
        </modules></project>
        """);
    pom("club", "web", dependency("club", "data", "runtime") + dependency("club", "other", "test"));
    pom("libs/club-data", "data", dependency("${project.groupId}", "domain", "compile"));
    pom("domain", "domain", dependency("library", "other", "compile"));
    pom("other", "other", dependency("club", "domain", "compile"));
  }

  private void pom(String directory, String artifact, String dependencies) throws IOException {
    write(
        directory + "/pom.xml",
        """
        <project><parent><groupId>club</groupId><artifactId>root</artifactId></parent>
        <artifactId>%s</artifactId><dependencies>%s</dependencies></project>
        """
            .formatted(artifact, dependencies));
  }

  private static String dependency(String group, String artifact, String scope) {
    return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><scope>%s</scope></dependency>"
        .formatted(group, artifact, scope);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(home.resolve(file), text);
  }
}
