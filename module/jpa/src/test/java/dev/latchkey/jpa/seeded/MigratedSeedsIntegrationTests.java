package dev.latchkey.jpa.seeded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Rows that Flyway and Liquibase seed, before and after the migration that adds the index. */
class MigratedSeedsIntegrationTests {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"flyway, memory", "liquibase, file"})
  void findsSeededRowsInTestsAndInDevelopment(String tool, String store) {
    try (ConfigurableApplicationContext application = start(tool, store)) {
      Accounts accounts = application.getBean(Accounts.class);
      JdbcClient jdbc = application.getBean(JdbcClient.class);
      Account saved = new Account();
      saved.id = 3;
      saved.email = "saved@example.com";
      accounts.save(saved);

      assertThat(accounts.findByEmail("admin@example.com").map(it -> it.id)).hasValue(1L);
      assertThat(accounts.findByEmail("demo@example.com").map(it -> it.id)).hasValue(2L);
      assertThat(accounts.findByEmail("saved@example.com").map(it -> it.id)).hasValue(3L);
      assertThat(accounts.findByEmail("other@example.com")).isEmpty();
      assertThat(
              jdbc.sql("select id from account where email like 'lk:%'").query(Long.class).list())
          .containsExactly(3L);

      jdbc.sql("insert into account (id, email) values (4, 'later@example.com')").update();
      assertThat(accounts.findByEmail("later@example.com").map(it -> it.id)).hasValue(4L);
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"flyway, file", "liquibase, memory"})
  void findsSeededRowsWithTheOtherStore(String tool, String store) {
    findsSeededRowsInTestsAndInDevelopment(tool, store);
  }

  private ConfigurableApplicationContext start(String tool, String store) {
    return new SpringApplicationBuilder(Application.class)
        .run(
            "--spring.%s.enabled=true".formatted(tool),
            "--spring.flyway.locations=classpath:seeds",
            "--spring.liquibase.change-log=classpath:seeds/changelog.yaml",
            "--spring.liquibase.analytics-enabled=false",
            "--spring.jpa.hibernate.ddl-auto=validate",
            "--latchkey.store.type=" + store,
            "--latchkey.store.file.directory=" + directory.resolve("store"),
            "--latchkey.store.file.key=" + directory.resolve("store.key"),
            "--latchkey.fields.accept-plaintext=true");
  }

  @EnableAutoConfiguration
  @EnableJpaRepositories(considerNestedRepositories = true)
  static class Application {}

  @Entity(name = "Account")
  static class Account {

    @Id long id;

    @Column(unique = true, length = 100)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "customers-index"))
    String email;
  }

  interface Accounts extends JpaRepository<Account, Long> {

    Optional<Account> findByEmail(String email);
  }
}
