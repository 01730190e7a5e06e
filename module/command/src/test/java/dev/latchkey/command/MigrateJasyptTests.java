package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jasypt.encryption.pbe.StandardPBEStringEncryptor;
import org.jasypt.iv.RandomIvGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dependency on jasypt stays for as long as any file needs it. */
@Tag("slow")
class MigrateJasyptTests {

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | src/main/resources/mail.properties   | mail.user=%s
          true  | src/main/resources/mail.xml          | <entry key="a">%s</entry>
          true  | src/main/resources/bootstrap.yml     | a: ${A:%s}
          true  | src/test/resources/application.yml   | a: %s
          true  | lib/src/main/resources/db.properties | a=%s
          true  | ../mail/src/main/resources/mail.yml  | a: %s
          false | ../other/src/main/resources/a.yml    | a: %s
          true  | compose.yaml                         | - MAIL_PASSWORD=%s
          true  | src/main/java/Api.java               | @Value("${a:%s}")
          true  | src/main/java/Api.java               | import org.jasypt.encryption.StringEncryptor;
          false | src/main/resources/mail.properties   | # mail.user=%s
          false | src/main/java/Api.java               | String hint = "Write ENC(...)";
          false | README.md                            | a=%s
          false | target/classes/application.yml       | a: %s
          """)
  void keepsTheDependencyAndNamesTheFile(boolean isNeeded, String file, String line)
      throws IOException {
    TestProject project =
        new TestProject(home.resolve("shop"))
            .file(
                "build.gradle",
                "api 'com.github.ulisesbocchio:jasypt-spring-boot-starter'\napi project(':mail')")
            .file("../settings.gradle", "")
            .file("src/main/java/Mail.java", "@PropertySource(\"mail.properties\")")
            .resource("application.properties", "db.password=" + encrypted("Zk48qLp2-one"))
            .file(file, line.replace("%s", encrypted("Zk48qLp2-two")));
    Path password = Files.writeString(home.resolve("password"), "m4ster");

    Run run = project.run("migrate", "--jasypt-password-file", password.toString());

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("+ db.password: ${vault@");
    assertThat(run.out().contains(file + ":1: needs jasypt")).as(run.out()).isEqualTo(isNeeded);
    assertThat(run.out().contains("- com.github.ulisesbocchio")).isEqualTo(!isNeeded);
  }

  @Test
  void decryptsAsTheBeanOfAModuleDoesAndKeepsItWhileAValueIsEncrypted() throws IOException {
    StandardPBEStringEncryptor bean = new StandardPBEStringEncryptor();
    bean.setPassword("m4ster");
    bean.setAlgorithm("PBEWithMD5AndTripleDES");
    SealedProject shop = new SealedProject(home);
    shop.configure("db.password=ENC(%s)".formatted(bean.encrypt("Zk48qLp2-bean")));
    shop.files
        .file("build.gradle", "api project(':core')")
        .file("../settings.gradle", "")
        .file(
            "../core/src/main/kotlin/Jasypt.kt",
            "import org.jasypt.encryption.*\nval algorithm = \"PBEWithMD5AndTripleDES\"")
        .resource("application-dev.yml", "a: ENC(${CIPHERTEXT})");
    Path password = Files.writeString(home.resolve("password"), "m4ster");
    // A random salt makes about one value in a thousand ambiguous.
    shop.variables.put("JASYPT_ENCRYPTOR_IVGENERATORCLASSNAME", "org.jasypt.iv.NoIvGenerator");

    assertThat(shop.ok("migrate --apply --jasypt-password-file", password))
        .contains("a placeholder supplies", "keep this code")
        .doesNotContain("remove this use");

    shop.useKey("first.key");
    assertThat(shop.ok("secret get --reveal secret/shop").lines())
        .contains("db.password: Zk48qLp2-bean");
    shop.files.resource("application-dev.yml", "");
    assertThat(shop.ok("migrate --jasypt-password-file", password)).contains("remove this use");
  }

  /** Each value was written by that version of jasypt-spring-boot, with its defaults. */
  @Test
  void movesTheDefaultFormatsOfBothVersions() throws IOException {
    SealedProject shop = new SealedProject(home);
    shop.configure(
        """
        version4.password=ENC(LNQhlYCUrF8T0WaHe+GsL5BnyZVRHdYL+otuh3KKs2agsK9wAgP7PPb29aqmxpRG)
        version7.password=ENC(SlNCAgAJJ8BqAvPRpB6VmGXYTrY23ABflfz0owDWpYrozxxsW8VHTdzrttIupVIzrC+6r+uiIbbdaHUwvCvV9Zut)
        """);
    Path password = Files.writeString(home.resolve("password"), "m4ster");

    shop.ok("migrate --apply --jasypt-password-file", password);

    shop.useKey("first.key");
    assertThat(shop.ok("secret get --reveal secret/shop").lines())
        .contains("version4.password: Zk48qLp2-4.0.4", "version7.password: Zk48qLp2-7.3.0");
  }

  @Test
  void movesNoCiphertextThatIsEmbeddedInAValue() throws IOException {
    String part = encrypted("Zk48qLp2-one");
    TestProject project =
        new TestProject(home.resolve("shop"))
            .file("build.gradle", "api 'com.github.ulisesbocchio:jasypt-spring-boot-starter'")
            .resource(
                "application.properties",
                """
                jasypt.encryptor.property.decrypt-embedded=true
                spring.datasource.url=jdbc:postgresql://db/shop?password=%s
                api.token=${API_TOKEN}
                """
                    .formatted(part));
    Path password = Files.writeString(home.resolve("password"), "m4ster");
    Path variables = Files.writeString(home.resolve("prod.env"), "API_TOKEN=Bearer-" + part);

    Run run =
        project.run(
            "migrate",
            "--jasypt-password-file",
            password.toString(),
            "--profiles",
            "prod",
            "--env-file",
            variables.toString());

    assertThat(run.out() + run.err())
        .contains("spring.datasource.url: a part of it is encrypted with jasypt")
        .contains("API_TOKEN: a part of it is encrypted with jasypt")
        .doesNotContain("${vault@", "- com.github.ulisesbocchio");
  }

  @Test
  void doesNotBlameThePasswordForTwoCiphertextsInOneValue() throws IOException {
    TestProject project =
        new TestProject(home.resolve("shop"))
            .resource(
                "application.properties",
                "api.login=%s:%s\napi.token=%1$s"
                    .formatted(encrypted("ann"), encrypted("Zk48qLp2")));
    Path password = Files.writeString(home.resolve("password"), "m4ster");

    Run run = project.run("migrate", "--jasypt-password-file", password.toString());

    assertThat(run.out())
        .as("%s", run)
        .contains("api.login: a part of it is encrypted with jasypt", "#api.token}")
        .doesNotContain("#api.login");
  }

  /** Encrypts with the password {@code m4ster}, as version 4 of the starter does. */
  static String encrypted(String text) {
    StandardPBEStringEncryptor jasypt = new StandardPBEStringEncryptor();
    jasypt.setPassword("m4ster");
    jasypt.setAlgorithm("PBEWITHHMACSHA512ANDAES_256");
    jasypt.setIvGenerator(new RandomIvGenerator());
    return "ENC(%s)".formatted(jasypt.encrypt(text));
  }
}
