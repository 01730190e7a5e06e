package dev.latchkey.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.RecordingSecretSource;
import dev.latchkey.test.internal.database.PostgresServer;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Hibernate logs the URL of the database at each startup. */
@ExtendWith(OutputCaptureExtension.class)
class LoggedUrlIntegrationTests {

  @Test
  void logsNoPasswordWhenTheUrlIsASecret(CapturedOutput output) {
    PostgresServer server = PostgresServer.shared();
    server.execute("CREATE ROLE logged_url LOGIN PASSWORD 'c4nary'");
    String url = server.url() + "?user=logged_url&password=c4nary";
    Backend backend =
        new Backend(
            "memory",
            false,
            new MemoryKeysetStore(Clock.systemUTC()),
            new MemoryKeyEncryptionKeys(),
            new RecordingSecretSource().with("secret/db", "url", url));
    SpringApplication application = new SpringApplication(Shop.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.addBootstrapRegistryInitializer(
        registry -> registry.register(Backend.class, InstanceSupplier.of(backend)));

    application
        .run(
            "--spring.datasource.url=${vault@secret/db#url}",
            "--logging.level.org.hibernate.orm.connections.pooling=info")
        .close();

    assertThat(output).contains("Database JDBC URL [******]").doesNotContain("c4nary");
  }

  @ImportAutoConfiguration({DataSourceAutoConfiguration.class, HibernateJpaAutoConfiguration.class})
  static class Shop {}
}
