package dev.latchkey.jpa.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.test.internal.AheadOfTime;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.AotDetector;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The generated twins also behave alike if the encrypted ones are processed ahead of time. */
@Tag("thorough")
public class AheadOfTimeTwinsIntegrationTests {

  private static final long SEED = Long.getLong("twin.first", 2);

  private static final String APPLICATION =
      """
      package generated;

      import dev.latchkey.jpa.twin.AheadOfTimeTwinsIntegrationTests;
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.boot.persistence.autoconfigure.EntityScan;
      import org.springframework.context.annotation.Import;
      import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
      import org.springframework.data.repository.Repository;

      @SpringBootApplication
      @EntityScan("encrypted")
      @EnableJpaRepositories(considerNestedRepositories = true)
      @Import(AheadOfTimeTwinsIntegrationTests.Recording.class)
      public class App {
        public interface Rows extends Repository<encrypted.M0Entity, Object> {
          long countByCity(String city);
        }

        public static void main(String[] arguments) {
          try (var context = SpringApplication.run(App.class, arguments)) {
            AheadOfTimeTwinsIntegrationTests.compare(context);
          }
        }
      }
      """;

  public static class Recording {
    @Bean
    static Recorder recorder() {
      return new Recorder();
    }
  }

  @Test
  void behaveAlike(@TempDir Path directory) throws Exception {
    Experiment experiment = Experiment.on(Database.POSTGRESQL, SEED);
    Classes.compile(experiment.models(), "varchar", directory).close();
    Stream<String> own =
        Stream.of(
            "twin.seed=" + SEED,
            "twin.plain-url=" + Database.POSTGRESQL.create().url(),
            "latchkey.keysets.customers.template=AES256_GCM");

    AheadOfTime result =
        AheadOfTime.run(
            APPLICATION,
            directory,
            Stream.concat(own, experiment.properties().stream())
                .map(it -> "--" + it)
                .toArray(String[]::new));

    assertThat(result.output()).contains("The twins are alike");
    assertThat(result.hasGeneratedRepositories()).isFalse();
  }

  /** Runs in the processed application. */
  public static void compare(ApplicationContext encrypted) {
    System.clearProperty(AotDetector.AOT_ENABLED); // the plain twins are not processed
    Environment given = encrypted.getEnvironment();
    Schema plain = new Schema(given.getRequiredProperty("twin.plain-url"), "postgres");
    new Experiment(given.getRequiredProperty("twin.seed", long.class), () -> plain, "varchar")
        .assertNoDifference(encrypted);
    System.out.println("The twins are alike");
  }
}
