package dev.latchkey.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.AheadOfTime;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repositories work after ahead-of-time processing, without a property. */
class AheadOfTimeIntegrationTests {

  private static final String APPLICATION =
      """
      package generated;

      import java.util.List;
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.data.repository.CrudRepository;
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.transaction.annotation.Transactional;
      import jakarta.persistence.*;
      import org.springframework.data.jpa.repository.Modifying;
      import org.springframework.data.jpa.repository.NativeQuery;
      import org.springframework.data.jpa.repository.config.EnableJpaRepositories;

      @SpringBootApplication
      @EnableJpaRepositories(considerNestedRepositories = true)
      public class App {
        @Entity(name = "payee")
        public static class Payee {
          @Id @GeneratedValue public Long id;
          public String name = "Ann";
          @Secret public String iban = "DE02";
        }

        public interface View { String getIban(); }

        public interface Payees extends CrudRepository<Payee, Long> {
          List<View> findByName(String name);

          @Transactional @Modifying @NativeQuery("update payee set iban = :iban")
          int change(String iban);
        }

        public static void main(String[] arguments) {
          try (var context = SpringApplication.run(App.class, arguments)) {
            Payees payees = context.getBean(Payees.class);
            payees.save(new Payee());
            System.out.println("Projected " + payees.findByName("Ann").getFirst().getIban());
            try {
              System.out.println("Changed " + payees.change("FR76"));
            } catch (dev.latchkey.LatchkeyException ex) {
              System.out.println(ex.getMessage());
            }
            var jdbc = context.getBean(JdbcTemplate.class);
            System.out.println("Stored " + jdbc.queryForObject("select iban from payee", String.class));
          }
        }
      }
      """;

  @TempDir Path directory;

  @Test
  void generatesNoRepositoryIfAnEntityIsEncrypted() throws Exception {
    AheadOfTime result = run("@dev.latchkey.fields.annotation.Encrypted(\"customers\")");

    assertThat(result.output()).contains("Projected DE02", "would store plaintext", "Stored lk:");
    assertThat(result.hasGeneratedRepositories()).isFalse();
  }

  @Test
  @Tag("thorough") // processes and compiles a second application
  void keepsTheGeneratedRepositoriesOfThePlainTwin() throws Exception {
    AheadOfTime result = run("");

    assertThat(result.output()).contains("Projected DE02", "Changed 1", "Stored FR76");
    assertThat(result.hasGeneratedRepositories()).isTrue();
  }

  private AheadOfTime run(String annotation) throws Exception {
    return AheadOfTime.run(
        APPLICATION.replace("@Secret", annotation),
        directory,
        "--spring.jpa.hibernate.ddl-auto=create");
  }
}
