package dev.latchkey.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.internal.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.model.Build;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.util.ReflectionTestUtils;

class SecretMojoTests {

  @TempDir private Path directory;

  private Path configuration;

  private final MavenProject module = new MavenProject();

  /** Only the metadata of the module says that the property is a secret. */
  @BeforeEach
  void writeModule() throws IOException {
    configuration = write("src/main/resources/application.properties", "shop.entry=open-sesame\n");
    write(
        "target/classes/META-INF/spring-configuration-metadata.json",
        "{\"properties\": [{\"name\": \"shop.entry\", \"description\": \"Secret of the door.\"}]}");
    write(
        "config/application.properties",
        "latchkey.store.type=file\nlatchkey.store.file.directory=%s\nlatchkey.store.file.key=%s\n"
            .formatted(
                UserPaths.asProperty(directory.resolve("store")),
                UserPaths.asProperty(directory.resolve("key"))));
    Build build = new Build();
    build.setOutputDirectory(directory.resolve("target/classes").toString());
    module.setBuild(build);
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void auditFailsTheBuildOnFindingsOnlyIfAsked() {
    AuditMojo audit = with(new AuditMojo(), "modules", List.of(module));
    assertThatCode(audit::execute).doesNotThrowAnyException();

    with(audit, "failOnFindings", true);

    assertThatThrownBy(audit::execute).isInstanceOf(MojoFailureException.class);
    with(audit, "args", "--write-baseline");
    assertThatCode(audit::execute).doesNotThrowAnyException();
  }

  @Test
  void migrateChangesFilesOnlyIfAsked() throws MojoFailureException {
    MigrateMojo migrate = with(new MigrateMojo(), "project", module);
    migrate.execute();
    assertThat(configuration).hasContent("shop.entry=open-sesame");

    with(migrate, "apply", true).execute();

    assertThat(configuration).content().startsWith("shop.entry=${vault@secret/");
  }

  private <T extends CommandMojo> T with(T mojo, String field, Object value) {
    ReflectionTestUtils.setField(mojo, "directory", directory.toFile());
    ReflectionTestUtils.setField(mojo, field, value);
    return mojo;
  }
}
