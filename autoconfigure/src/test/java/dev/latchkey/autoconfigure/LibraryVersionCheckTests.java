package dev.latchkey.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.RequiredLibrary;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.mock.env.MockEnvironment;

final class LibraryVersionCheckTests {

  private static final String MODULES =
      "latchkey-core-0.1.0.jar:latchkey-vault-0.1.0.jar:latchkey-jpa-0.1.0-SNAPSHOT.jar"
          + ":latchkey-kms-aws-0.1.0.jar:/lib/";

  private final MockEnvironment everything =
      new MockEnvironment()
          .withProperty("latchkey.vault.uri", "https://vault.example.org")
          .withProperty("latchkey.kms.type", "aws")
          .withProperty("latchkey.keysets.orders.template", "AES256_GCM");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          spring-vault-core-3.2.0     | latchkey-vault requires Spring Vault 4.0.4 or later, found 3.2.0
          spring-vault-core-4.0.3     | latchkey-vault requires Spring Vault 4.0.4 or later, found 4.0.3
          tink-1.9.0                  | latchkey-core requires Tink 1.24.0 or later, found 1.9.0
          protobuf-java-4.33.2        | Protocol Buffers 4.33.6 or later, found 4.33.2
          kms-2.21.0                  | latchkey-kms-aws requires AWS SDK 2.31.59 or later, found 2.21.0
          hibernate-core-7.3.0.Final  | Hibernate 7.4 or later, but not 8, found 7.3.0.Final
          hibernate-core-8.0.0.Alpha1 | Hibernate 7.4 or later, but not 8, found 8.0.0.Alpha1
          """)
  void refusesAnUnsupportedVersionByName(String jar, String message) {
    assertThat(RequiredLibrary.problemsIn(MODULES + jar + ".jar", everything))
        .singleElement()
        .satisfies(problem -> assertThat(problem).hasMessageEndingWith(message));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring-vault-core-4.0.4",
        "spring-vault-core-4.1.0-SNAPSHOT",
        "protobuf-java-4.100.0",
        "protobuf-java-util-3.25.5",
        "google-cloud-kms-2.20.0",
        "tink-gcpkms-1.10.0",
        "hibernate-core-7.10.0.Final",
        "hibernate-core"
      })
  void acceptsASupportedOrUnknownVersionAndOtherLibraries(String jar) {
    assertThat(RequiredLibrary.problemsIn(MODULES + jar + ".jar", everything)).isEmpty();
  }

  @Test
  void acceptsAnyVersionOfALibraryThatLatchkeyDoesNotUse() {
    String old = "tink-1.9.0.jar:spring-vault-core-3.2.0.jar";

    assertThat(RequiredLibrary.problemsIn(MODULES + old, new MockEnvironment())).isEmpty();
    assertThat(RequiredLibrary.problemsIn("hibernate-core-8.0.0.Final.jar", everything)).isEmpty();
  }

  @Test
  void failsStartupUnlessLatchkeyIsDisabled(@TempDir Path directory) throws IOException {
    Path jar = directory.resolve("hibernate-core-8.0.0.Final.jar");
    try (JarOutputStream content = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String each : List.of("org/hibernate/Session", "dev/latchkey/jpa/package-info")) {
        content.putNextEntry(new JarEntry(each + ".class"));
      }
    }
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
      SpringApplication application =
          new SpringApplication(new DefaultResourceLoader(loader), Object.class);
      application.setWebApplicationType(WebApplicationType.NONE);

      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(application::run)
          .withMessageContaining("latchkey-jpa requires Hibernate 7.4 or later, but not 8");
      try (ConfigurableApplicationContext context = application.run("--latchkey.enabled=false")) {
        assertThat(context.isRunning()).isTrue();
      }
    }
  }
}
