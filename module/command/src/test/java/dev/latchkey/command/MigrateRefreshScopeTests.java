package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class MigrateRefreshScopeTests {

  /** Valid in both formats, with a semicolon for the end of a line. */
  private static final String GENERAL = "shop.key: ${dir@key#};";

  @TempDir private Path project;

  @BeforeEach
  void configureStore(@TempDir Path outside) throws IOException {
    Files.writeString(
        Files.createDirectory(project.resolve("config")).resolve("application.properties"),
        "latchkey.store.type=file\nlatchkey.store.file.directory=%s\nlatchkey.store.file.key=%s\n"
            .formatted(outside.resolve("store"), outside.resolve("key"))
            .replace('\\', '/'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          properties | a=b                                  | a=b;latchkey.lookups.follow=true
          yml        | ---;spring.config.activate.on-profile: eu | latchkey:;  lookups:;    follow: true;---;spring.config.activate.on-profile: eu
          """)
  void letsPropertiesFollowWhenItFindsRefreshScope(String extension, String end, String newEnd)
      throws IOException {
    String name = "application." + extension;
    String text = (GENERAL + end + ";").replace(';', '\n');
    write(name, text);
    write("../java/Client.java", "// without @RefreshScope\nclass Client {}");
    assertThat(migrate("--apply").err()).isEmpty();
    assertThat(read(name)).isEqualTo(text);

    write("../java/Client.java", "@Component @RefreshScope class Client {}");
    assertThat(migrate().out()).contains("+ latchkey.lookups.follow: true");
    assertThat(migrate("--apply").err()).isEmpty();
    assertThat(migrate("--apply").err()).isEmpty();

    assertThat(read(name)).isEqualTo((GENERAL + newEnd + ";").replace(';', '\n'));
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          properties | #---;spring.config.activate.on-profile=eu | latchkey.lookups.follow=true;#---;spring.config.activate.on-profile=eu
          properties | #---;spring.config.activate.on-profile=eu;# end | latchkey.lookups.follow=true;#---;spring.config.activate.on-profile=eu;# end
          yml        | latchkey:;  owner: shop                  | latchkey:;  owner: shop;  lookups:;    follow: true
          yml        | ---;{a: b}                            | latchkey:;  lookups:;    follow: true;---;{a: b}
          """)
  void letsPropertiesFollowWhenItFindsRefreshScopeInFurtherCases(
      String extension, String end, String newEnd) throws IOException {
    letsPropertiesFollowWhenItFindsRefreshScope(extension, end, newEnd);
  }

  @Test
  void namesTheBeansThatGoWithSpringCloudVault(@TempDir Path other) {
    TestProject shop =
        new TestProject(other)
            .file(
                "build.gradle",
                "implementation 'org.springframework.cloud:spring-cloud-starter-vault-config'")
            .resource("application.properties", "spring.config.import=vault://secret/shop");
    assertThat(shop.run("migrate").out())
        .contains("these beans are gone: VaultTemplate")
        .doesNotContain("uses Spring Vault");

    shop.file("src/main/kotlin/Keys.kt", "import org.springframework.vault.core.VaultOperations");
    assertThat(shop.run("migrate").out())
        .contains("To do by hand:\nsrc/main/kotlin/Keys.kt: uses Spring Vault");

    shop.file(
        "src/main/java/Own.java",
        "import org.springframework.vault.config.EnvironmentVaultConfiguration;");
    assertThat(shop.run("migrate").out()).doesNotContain("uses Spring Vault");
  }

  @Test
  void saysWhatRefreshScopeNeedsWithoutSpringCloudVault() throws IOException {
    write("application-prod.properties", "spring.config.import=vault://secret/shop\n");
    write("../kotlin/Client.kt", "@RefreshScope\nclass Client");
    Files.writeString(
        project.resolve("build.gradle"),
        "implementation 'org.springframework.cloud:spring-cloud-starter-vault-config'");

    assertThat(migrate().out())
        .contains(
            "latchkey.lookups.follow: set it to true",
            "build.gradle: add org.springframework.cloud:spring-cloud-context, for @RefreshScope");
  }

  private Run migrate(String... options) {
    return Run.of(
        Stream.concat(Stream.of("migrate", "--project", project), Stream.of(options)).toArray());
  }

  private void write(String name, String text) throws IOException {
    Path file = project.resolve("src/main/resources").resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private String read(String name) throws IOException {
    return Files.readString(project.resolve("src/main/resources").resolve(name));
  }
}
