package dev.latchkey.command.encryptcolumn.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.example.upgraded.Upgraded;
import dev.latchkey.action.internal.JarStatus;
import dev.latchkey.command.Run;
import dev.latchkey.fields.internal.watch.TableProblems;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What {@code status} and the command say about the tables that the guides of earlier releases
 * leave behind.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReleasedSchemasIntegrationTests {

  @TempDir private Path home;
  private Path project;
  private JdbcTemplate jdbc;

  @EnableAutoConfiguration
  static class Shop {

    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(
          Upgraded.Member.class.getName(), Upgraded.Guest.class.getName());
    }
  }

  @ParameterizedTest
  @CsvSource({"milestone-5, uk_club_member_email_index", "milestone-6, club_member_email_key"})
  void aFinishedTableIsOkAndCanDropItsLeftovers(String release, String key) throws IOException {
    create(release);
    try (ConfigurableApplicationContext shop = application().run()) {
      save(new Upgraded.Member(), shop);
    }

    JarStatus status = JarStatus.of(application());
    Run report = Run.in(project, "encrypt-column", "--migration", "V9__more.sql");

    assertThat(status.out()).startsWith("shop: ok");
    assertThat(status.code()).isZero();
    assertThat(report.out())
        .doesNotContain("Plaintext.", "set data type", "Let it encrypt")
        .contains("No statement can run now");
    assertThat(report.out().lines().filter(line -> line.endsWith("."))).doesNotHaveDuplicates();
    assertThat(report.code()).as(report.out()).isZero();

    jdbc.execute(
        report
            .out()
            .lines()
            .dropWhile(line -> !line.contains("-- Optional"))
            .filter(line -> line.endsWith(";"))
            .collect(joining()));
    assertThat(
            jdbc.queryForList(
                "select indexrelid::regclass::text from pg_index where indrelid = 'club_member'::regclass and not indisprimary",
                String.class))
        .containsExactly(key);
    Run again = Run.in(project, "encrypt-column");
    assertThat(again.out()).doesNotContain("Optional");
    assertThat(again.code()).isZero();

    jdbc.execute("insert into club_member (id, iban) values (2, 'plain'), (3, 'plain')");
    assertThat(Run.in(project, "encrypt-column").out())
        .contains("club_member.iban=accept")
        .doesNotContain("WRITE", "email=");
  }

  @Test
  void whatFailsNeedsAttentionUntilOneScriptHasRun(CapturedOutput log) throws IOException {
    create("milestone-5");
    jdbc.execute("create table purchase (member bigint references club_member)");
    try (ConfigurableApplicationContext shop = application().profiles("prod").run()) {
      Upgraded.Member member = new Upgraded.Member();
      save(member, shop);
      ProblemList attention = shop.getBean(ProblemList.class);
      assertThat(log)
          .containsOnlyOnce("still has the unique key")
          .containsPattern(
              "still has the unique key.{0,100}`latchkey encrypt-column --profiles prod` prints.\\R")
          .doesNotContain("drop constraint");
      assertThat(attention.current())
          .singleElement()
          .extracting(Problem::asText)
          .asString()
          .contains("deadlock", "drop constraint");

      Run report = Run.in(project, "encrypt-column", "--migration", "V9__more.sql");
      assertThat(report.out())
          .contains("deadlock", "Run it now")
          .doesNotContain("Plaintext.", "set data type")
          .doesNotContainPattern("-- \\d");
      assertThat(report.code()).as("as in Milestone 5").isZero();
      follow(Files.readString(project.resolve("V9__more.sql")), shop);
      assertThat(Run.in(project, "encrypt-column").code()).isZero();

      member.iban = "x".repeat(200);
      assertThatThrownBy(() -> save(member, shop)).hasStackTraceContaining("cannot be saved");
      Problem overflow = await().until(attention::current, all -> !all.isEmpty()).get(0);
      assertThat(overflow.asText()).contains("club_member.iban").doesNotContain("nickname", "xxx");
      follow(String.join("", overflow.remedy().commands()), shop);
      save(member, shop);
    }
  }

  @Test
  void aDataSourceThatRoutesToReplicasIsOkUntilAStepNeedsACount() throws IOException {
    create("milestone-5");
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
          }
        };
    routing.setTargetDataSources(
        Map.of(false, jdbc.getDataSource(), true, new DelegatingDataSource(jdbc.getDataSource())));
    routing.afterPropertiesSet();
    ApplicationContextInitializer<GenericApplicationContext> replicas =
        it -> it.registerBean(DataSource.class, () -> routing);
    try (ConfigurableApplicationContext shop = application().initializers(replicas).run()) {
      save(new Upgraded.Member(), shop);
      assertThat(JarStatus.of(application().initializers(replicas)).out()).startsWith("shop: ok");

      Rotator keyset = shop.getBean(RotationService.class).find("customers").orElseThrow();
      long first = keyset.status().metadata().active().id();
      keyset.perform(KeyAction.ROTATE, null, true, "operator");
      keyset.perform(KeyAction.COMPROMISE, first, false, "operator");

      assertThat(shop.getBean(RotationService.class).owned("customers").orElseThrow().inspect())
          .anyMatch(each -> each.text().contains("Tenants.sameRows()"));
    }
  }

  private void follow(String script, ConfigurableApplicationContext shop) {
    jdbc.execute(script);
    shop.getBean(TableProblems.class).judgeAgain();
    assertThat(shop.getBean(ProblemList.class).current()).isEmpty();
  }

  private static void save(Object entity, ConfigurableApplicationContext shop) {
    shop.getBean(EntityManagerFactory.class).runInTransaction(entities -> entities.merge(entity));
  }

  private SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Shop.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.flyway.enabled=false",
            "spring.data.jpa.repositories.enabled=false",
            "spring.config.location=" + project.toUri());
  }

  private void create(String release) throws IOException {
    String schema = "s" + UUID.randomUUID().toString().replace("-", "");
    PostgresServer.shared().execute("create schema " + schema);
    String url = PostgresServer.shared().url() + "?prepareThreshold=0&currentSchema=" + schema;
    jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "postgres", ""));
    jdbc.execute(new ClassPathResource(release + ".sql", getClass()).getContentAsString(UTF_8));
    project = home.resolve("shop");
    Path classes = Files.createDirectories(project.resolve("target/classes"));
    for (Class<?> type : Upgraded.class.getClasses()) {
      String name = "Upgraded$%s.class".formatted(type.getSimpleName());
      Files.write(classes.resolve(name), new ClassPathResource(name, type).getContentAsByteArray());
    }
    Files.writeString(
        project.resolve("application.properties"),
        """
        spring.application.name=shop
        spring.datasource.url=%s
        spring.datasource.username=postgres
        latchkey.store.type=file
        latchkey.store.file.directory=%s
        latchkey.store.file.key=%s
        latchkey.keysets.customers.template=AES256_GCM
        latchkey.keysets.index.template=HMAC_SHA256_PRF
        """
            .formatted(url, home.resolve("store"), home.resolve("store.key"))
            .replace('\\', '/'));
  }
}
