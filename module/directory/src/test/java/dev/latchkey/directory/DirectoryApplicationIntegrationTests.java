package dev.latchkey.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.MountedVolume;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

@ExtendWith(OutputCaptureExtension.class)
class DirectoryApplicationIntegrationTests {

  /** With an active profile, an application without a configured store cannot open one. */
  @Test
  void needsNoStoreOfKeysets(@TempDir Path root) {
    MountedVolume volume = new MountedVolume(root.resolve("orders-db"));
    volume.write(Map.of("username", "app", "password", "one"));

    try (ConfigurableApplicationContext context =
        run(
            "--latchkey.directory.root=" + root,
            "--latchkey.secrets.orders-db.reference=dir@orders-db",
            "--app.password=${dir@orders-db#password}",
            "--app.missing=${dir@mail#password:none}",
            "--spring.config.import=latchkey:dir@orders-db?prefix=db.")) {
      assertThat(context.getEnvironment().getProperty("app.password")).isEqualTo("one");
      assertThat(context.getEnvironment().getProperty("app.missing")).isEqualTo("none");
      assertThat(context.getEnvironment().getProperty("db.username")).isEqualTo("app");

      volume.write(Map.of("username", "app", "password", "two"));

      RotatingSecret secret = context.getBean(Application.class).ordersDb;
      await().until(() -> secret.get("password").equals("two"));
      assertThat(context.getBeanFactory().containsSingleton("latchkeyBackend")).isFalse();
      assertThat(context.getBeanNamesForType(Backend.class, true, false)).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mail#password | directory {root} has no secret at mail | Mount the secret at {root}/mail,"
            + " or set latchkey.directory.root to the directory that contains it.",
        "/mail#password | directory {root} has no secret at /mail | Mount the secret at"
            + " {root}/mail, or set latchkey.directory.root to the directory that contains it.",
        "orders-db#pasword | orders-db in directory {root} has no field 'pasword' (found"
            + " password) | Did you mean 'password'? To add the field, mount the file"
            + " {root}/orders-db/pasword.",
        "#db_password | dir@ in directory {root} has no field 'db_password' (found no fields) |"
            + " Use one of its fields. To add the field, mount the file {root}/db_password."
      })
  void saysWhichFileToMountWhenItIsMissing(
      String reference, String message, String action, @TempDir Path root) {
    new MountedVolume(root.resolve("orders-db")).write(Map.of("password", "one"));

    assertThatExceptionOfType(SecretLookupException.class)
        .isThrownBy(
            () ->
                run("--latchkey.directory.root=" + root, "--app.password=${dir@" + reference + "}"))
        .satisfies(
            failure -> {
              LatchkeyException cause = failure.failures().get(0).cause();
              assertThat(cause).hasMessage(message.replace("{root}", root.toString()));
              assertThat(cause.action()).isEqualTo(action.replace("{root}", root.toString()));
            });
  }

  @Test
  void skipsAnOptionalImportWhenTheRootDoesNotExist(@TempDir Path root) {
    try (ConfigurableApplicationContext context =
        runWithoutSecrets(
            "--latchkey.directory.root=" + root.resolve("none"),
            "--spring.config.import=optional:latchkey:dir@orders-db?prefix=db.")) {
      assertThat(context.getEnvironment().containsProperty("db.password")).isFalse();
    }
  }

  @Test
  void saysWhichFileAnImportIgnores(@TempDir Path root, CapturedOutput output) {
    new MountedVolume(root.resolve("orders-db")).write(Map.of("username", "app", "password", ""));

    try (ConfigurableApplicationContext context =
        runWithoutSecrets(
            "--latchkey.directory.root=" + root,
            "--spring.config.import=latchkey:dir@orders-db?prefix=db.")) {
      assertThat(context.getEnvironment().getProperty("db.username")).isEqualTo("app");
      assertThat(output).containsPattern("ignored field 'password': .*/password is empty");
    }
  }

  @Test
  void saysWhereToMountARotatingSecretWhenItIsMissing(@TempDir Path root) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(
            () ->
                run(
                    "--latchkey.directory.root=" + root,
                    "--latchkey.secrets.orders-db.reference=dir@orders-db"))
        .withMessage(
            "Cannot read secret 'orders-db' (dir@orders-db): directory %s has no secret at"
                + " orders-db",
            root)
        .satisfies(
            failure ->
                assertThat(failure.action())
                    .isEqualTo(
                        "Mount the secret at %s/orders-db, or set latchkey.directory.root to the"
                            + " directory that contains it. Or correct the path.",
                        root));
  }

  private static ConfigurableApplicationContext run(String... properties) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .profiles("production")
        .run(properties);
  }

  private static ConfigurableApplicationContext runWithoutSecrets(String... properties) {
    return new SpringApplicationBuilder(Plain.class).web(WebApplicationType.NONE).run(properties);
  }

  @Configuration
  static class Plain {}

  @Configuration
  @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
  static class Application {

    @RotatingKey("orders-db")
    RotatingSecret ordersDb;
  }
}
