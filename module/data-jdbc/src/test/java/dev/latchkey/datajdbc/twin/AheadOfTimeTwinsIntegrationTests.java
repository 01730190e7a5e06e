package dev.latchkey.datajdbc.twin;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.datajdbc.twin.Shape.Kind;
import dev.latchkey.test.internal.AheadOfTime;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The generated twins also behave alike after ahead-of-time processing. */
@Tag("thorough")
public class AheadOfTimeTwinsIntegrationTests {

  private static final String APPLICATION =
      """
      package generated;

      import dev.latchkey.datajdbc.twin.AheadOfTimeTwinsIntegrationTests;
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.data.jdbc.repository.config.EnableJdbcRepositories;

      @SpringBootApplication
      @EnableJdbcRepositories(considerNestedRepositories = true)
      public class App {
        public static void main(String[] arguments) {
          try (var context = SpringApplication.run(App.class, arguments)) {
            AheadOfTimeTwinsIntegrationTests.compare(context);
          }
        }
      }
      """;

  /** Generated repositories would return the ciphertexts of a projection. */
  static Stream<Model> models() {
    return IntStream.range(400, 500)
        .mapToObj(Model::of)
        .filter(it -> it.hasProjections() && !it.root().has(Kind.CONVERTED))
        .limit(Integer.getInteger("twins.models", 3));
  }

  @ParameterizedTest
  @MethodSource("models")
  void behaveAlike(Model model, @TempDir Path directory) throws Exception {
    Sources.compile(List.of(model), directory).close();
    try (HikariDataSource pool = Database.POSTGRESQL.pool()) {
      for (Twin twin : twins(model)) {
        twin.schema().statements().forEach(new JdbcTemplate(pool)::execute);
      }

      AheadOfTime result =
          AheadOfTime.run(
              APPLICATION,
              directory,
              "--seed=" + model.seed(),
              "--spring.datasource.url=" + pool.getJdbcUrl(),
              "--spring.sql.init.mode=never",
              "--latchkey.rotation.recent-use=0s",
              "--latchkey.keysets.twins.template=AES256_GCM");

      assertThat(result.output()).contains("The twins are alike");
      assertThat(result.hasGeneratedRepositories()).isFalse();
    }
  }

  /** Runs in the processed application. */
  public static void compare(ApplicationContext context) {
    List<Twin> both =
        twins(Model.of(context.getEnvironment().getRequiredProperty("seed", int.class)));
    new Operations(both.getFirst(), both.getLast(), context).perform(1);
    System.out.println("The twins are alike");
  }

  private static List<Twin> twins(Model model) {
    return Stream.of(new Sources(model, false), new Sources(model, true))
        .map(it -> new Twin(it, new Schema(it, Database.POSTGRESQL), Twin.class.getClassLoader()))
        .toList();
  }
}
