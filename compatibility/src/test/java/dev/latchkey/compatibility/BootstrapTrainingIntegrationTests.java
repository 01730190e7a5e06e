package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ActionJvm;
import dev.latchkey.test.internal.RecordingProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** Spring Cloud's bootstrap starts an application of its own, which looks up secrets too. */
@Tag("thorough") // starts a process of its own
class BootstrapTrainingIntegrationTests {

  @Test
  void readsNoSecretForTheBootstrapOfATrainingRun(@TempDir Path directory) throws Exception {
    BaoServer server = BaoServer.shared();
    try (RecordingProxy proxy = RecordingProxy.before(server)) {
      Files.writeString(
          directory.resolve("bootstrap.properties"),
          """
          spring.application.name=shop
          spring.cloud.compatibility-verifier.enabled=false
          spring.cloud.vault.enabled=false
          latchkey.vault.uri=%s
          latchkey.vault.token=%s
          latchkey.keysets.orders.template=AES256_GCM
          app.password=${vault@secret/shop#password}
          """
              .formatted(proxy.uri(), server.rootToken()));

      try (ActionJvm training =
          ActionJvm.start(
              directory,
              List.of(
                  "-Xshare:off", // spares the time to write the cache
                  "-XX:ArchiveClassesAtExit=" + directory.resolve("app.jsa"),
                  "-Dspring.context.exit=onRefresh",
                  "-Dspring.devtools.restart.enabled=false",
                  "-Dspring.cloud.bootstrap.enabled=true",
                  "-Dspring.cloud.bootstrap.location=" + directory.toUri(),
                  Application.class.getName()))) {
        assertThat(training.exitsWith(0)).containsOnlyOnce("Training run");
      }
      assertThat(proxy.requests()).isEmpty();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {

    public static void main(String[] arguments) {
      SpringApplication.run(Application.class, arguments);
    }
  }
}
