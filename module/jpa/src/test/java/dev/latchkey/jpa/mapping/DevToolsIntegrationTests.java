package dev.latchkey.jpa.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.process.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** DevTools loads the application's classes in a class loader below that of Latchkey. */
@Tag("thorough")
class DevToolsIntegrationTests {

  private static final String APPLICATION =
      """
      package restarted;

      import jakarta.persistence.*;
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.devtools.restart.Restarter;

      @org.springframework.boot.autoconfigure.SpringBootApplication
      public class Shop {
        public record Card(String number) {}

        @Entity(name = "Wallet")
        public static class Wallet {
          @Id long id;
          @dev.latchkey.fields.annotation.Encrypted("customers") Card card = new Card("4111");
        }

        public static void main(String[] args) {
          var factory = SpringApplication.run(Shop.class, args).getBean(EntityManagerFactory.class);
          if (System.setProperty("shop.started", "true") == null) {
            factory.runInTransaction(entities -> entities.persist(new Wallet()));
            new Thread(Restarter.getInstance()::restart).start();
            return;
          }
          Card card = factory.callInTransaction(entities -> entities.find(Wallet.class, 0L).card);
          System.out.println(card + " of " + Card.class.getClassLoader().getClass().getSimpleName()
              + ", Latchkey of " + dev.latchkey.fields.FieldCipher.class.getClassLoader().getName());
          System.exit(0);
        }
      }
      """;

  @Test
  @Timeout(120)
  void readsARecordOfTheApplicationAfterARestart(@TempDir Path directory) throws IOException {
    Path classes = directory.resolve("restarted-classes");
    Files.writeString( // as if Latchkey were in jars
        Files.createDirectories(classes.resolve("META-INF")).resolve("spring-devtools.properties"),
        "restart.exclude.libraries=^(?!.*restarted-classes)");
    String libraries = System.getProperty("java.class.path");
    String source = Files.writeString(directory.resolve("Shop.java"), APPLICATION).toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", libraries, "-d", classes + "", source))
        .isZero();

    String output =
        Programs.run(
            JavaProcess.of(
                "-cp",
                classes + File.pathSeparator + libraries,
                "restarted.Shop",
                "--spring.datasource.url=jdbc:h2:" + directory.resolve("shop"),
                "--spring.jpa.hibernate.ddl-auto=update",
                "--latchkey.store.type=file",
                "--latchkey.store.file.directory=" + directory.resolve("store"),
                "--latchkey.store.file.key=" + directory.resolve("key")));

    assertThat(output).contains("Card[number=4111] of RestartClassLoader, Latchkey of app");
  }
}
