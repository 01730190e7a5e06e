package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jasypt.encryption.pbe.StandardPBEStringEncryptor;
import org.jasypt.iv.RandomIvGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of the documentation show what the command prints. */
class CommandPagesTests {

  private static final String CONFIGURATION = "src/main/resources/application.yml";

  @TempDir private Path directory;

  @Test
  void findPlaintextSecrets() throws Exception {
    write(
        CONFIGURATION,
        """
        spring:
          application.name: shop
          datasource:
            url: jdbc:postgresql://db/shop
            username: shop
            password: correct-horse-1
        management.endpoint.health.show-details: always
        ---
        spring.config.activate.on-profile: prod
        spring.rabbitmq.addresses: amqps://shop:b4ttery@mq.example.org
        """);
    git("init", "-q");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@b", "commit", "-q", "-m", "Add configuration");
    write("compose.yaml", "services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: st4ple\n");
    write(
        "src/main/java/shop/Payments.java",
        "class Payments {\n  @Value(\"${payments.api-key:s4mple-9f21c7}\") String apiKey;\n}\n");

    DocumentedOutput.assertIn("secrets/migrate.md#Find plaintext secrets", run("audit"));
  }

  @Test
  void moveFromJasypt() throws IOException {
    StandardPBEStringEncryptor jasypt = new StandardPBEStringEncryptor();
    jasypt.setPassword("m4ster");
    jasypt.setAlgorithm("PBEWITHHMACSHA512ANDAES_256");
    jasypt.setIvGenerator(new RandomIvGenerator());
    write(
        CONFIGURATION,
        """
        spring.application.name: shop
        spring.datasource.password: ENC(%s)
        """
            .formatted(jasypt.encrypt("correct-horse-1")));
    write(
        "pom.xml",
        dependency("com.github.ulisesbocchio", "jasypt-spring-boot-starter", "<version>3.0.5"));
    Path password = Files.writeString(directory.resolve("password"), "m4ster");

    DocumentedOutput.assertRecorded(
        "migrate-jasypt",
        run("migrate", "--jasypt-password-file", password.toString())
            .replace(Launcher.line(List.of(password.toString())), "jasypt-password"));
  }

  @Test
  void moveFromSpringCloudVault() throws IOException {
    write(
        CONFIGURATION,
        """
        spring:
          application.name: shop
          config.import: vault://secret/orders
          cloud.vault:
            uri: https://vault.example.org:8200
            authentication: kubernetes
            kubernetes.role: shop
            database.enabled: true
        """);
    write(
        "pom.xml",
        dependency("org.springframework.cloud", "spring-cloud-starter-vault-config", ""));

    DocumentedOutput.assertRecorded("migrate-spring-cloud-vault", run("migrate"));
  }

  @Test
  void moveFromSpringCloudConfig() throws IOException {
    write(
        "application.yml", "spring.rabbitmq.password: '{cipher}682bc583f4641835fa2db009355293'\n");
    write("application-prod.yml", "spring.datasource.password: correct-horse-1\n");
    write("orders.yml", "payments.api-key: s4mple-9f21c7\n");

    DocumentedOutput.assertRecorded("migrate-spring-cloud-config", run("migrate"));
  }

  private static String dependency(String group, String artifact, String rest) {
    return """
    <project>
      <parent><groupId>org.springframework.boot</groupId><version>4.2.1</version></parent>
      <dependencies>
        <dependency>
          <groupId>%s</groupId>
          <artifactId>%s</artifactId>%s
        </dependency>
      </dependencies>
    </project>
    """
        .formatted(group, artifact, rest.isEmpty() ? "" : rest + "</version>");
  }

  private String run(String command, String... options) {
    Object[] arguments = new Object[options.length + 3];
    System.arraycopy(new Object[] {command, "--project", project()}, 0, arguments, 0, 3);
    System.arraycopy(options, 0, arguments, 3, options.length);
    Run run = Run.of(arguments);
    assertThat(run.err()).isEmpty();
    assertThat(List.of("correct-horse", "b4ttery", "st4ple", "s4mple"))
        .noneMatch(run.out()::contains);
    return run.out();
  }

  private Path project() {
    return directory.resolve("config");
  }

  private void write(String name, String text) throws IOException {
    Path file = project().resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void git(String... arguments) throws Exception {
    String[] command = new String[arguments.length + 3];
    System.arraycopy(new String[] {"git", "-C", project().toString()}, 0, command, 0, 3);
    System.arraycopy(arguments, 0, command, 3, arguments.length);
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
  }
}
