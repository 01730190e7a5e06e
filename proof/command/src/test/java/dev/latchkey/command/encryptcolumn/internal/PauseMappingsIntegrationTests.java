package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.example.mappings.Mappings;
import dev.latchkey.command.Run;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.rollout.Rollout;
import dev.latchkey.fields.internal.watch.TableProblems;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Hibernate and startup confirm what a pause does to quoted names, embeddables and composite IDs.
 */
class PauseMappingsIntegrationTests {

  private final String schema = "s" + UUID.randomUUID().toString().replace("-", "");

  @TempDir private Path project;
  private JdbcTemplate jdbc;
  private char quote;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void preparesTheColumnsThatHibernateMaps(boolean isPostgres) throws Exception {
    create(
        isPostgres,
        Mappings.User.class,
        Mappings.Purchase.class,
        Mappings.Delivery.class,
        Mappings.Address.class,
        Mappings.Door.class);
    execute(
        """
        create table "user" (id bigint primary key, "eMail" varchar(99) unique, street_name varchar(99),
          door_code varchar(9), work_street varchar(40), "key" varchar(9));
        create table "ShopOrder" ("orderId" bigint primary key, pin varchar(9), code varchar(9), "from" varchar(9));
        insert into "user" values (1, 'Ann@a', 'Elm', '1', 'Oak', '2')
        """);
    assertThat(Run.in(project, "encrypt-column").out())
        .contains("column was not examined")
        .doesNotContain("alter table");

    Run run = pause();
    assertThat(run.out())
        .as("%s", run)
        .contains("Saved to")
        .doesNotContain("leaves out", "only the application knows");
    jdbc.execute(Files.readString(project.resolve("V2.sql")));

    List<AttributeDescription> attributes =
        Rollout.locatedIn(
            jdbc.getDataSource(),
            EncryptedAttributes.in(
                EncryptedAttributes.buildOutput(project),
                new StandardEnvironment(),
                Reach.EMBEDDED));
    assertThat(attributes).hasSize(8).allMatch(each -> each.doubt() != null, "is not rewritten");
    application(Mappings.User.class, Mappings.Purchase.class)
        .withPropertyValues("spring.jpa.hibernate.ddl-auto=validate")
        .run(
            context -> {
              assertThat(context.getBean(TableProblems.class).problems()).isEmpty();
              SessionFactoryImplementor hibernate = hibernate(context);
              attributes.forEach(each -> assertThat(each).hasToString(columnOf(each, hibernate)));
              hibernate.inTransaction(
                  session ->
                      assertThat(
                              session
                                  .createQuery(
                                      "from User where work.streetName = :street", Object.class)
                                  .setParameter("street", "Oak")
                                  .list())
                          .hasSize(1));
            });

    Files.writeString(
        configuration(), Files.readString(configuration()).replace("=accept", "=write"));
    Run.in(project, "encrypt-column", "--decrypt", "--migration", "back.sql");
    jdbc.execute(Files.readString(project.resolve("back.sql")));
    assertThatExceptionOfType(DuplicateKeyException.class)
        .isThrownBy(() -> execute("insert into \"user\" (id, \"eMail\") values (2, 'Ann@a')"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, com.example.mappings.Mappings$EmbeddedLine",
    "false, com.example.mappings.Mappings$LineWithIdClass"
  })
  void preparesATableWithACompositeId(boolean isPostgres, Class<?> entity) throws Exception {
    create(isPostgres, entity, Mappings.Position.class);
    execute(
        """
        create table line (order_id bigint, line_number int, email varchar(99) unique,
          primary key (order_id, line_number));
        insert into line values (7, 1, 'ann@a'), (7, 2, 'bob@a')
        """);
    if (isPostgres) {
      execute("insert into line values (7, 3, 'Ann@a')");
      assertThat(pause().out()).contains("id 7/1 = 7/3").doesNotContain("Saved to");
      execute("delete from line where line_number = 3");
    }
    assertThat(Run.in(project, "encrypt-column").out()).doesNotContain("was not examined");

    Run run = pause();

    assertThat(run.out()).as("%s", run).contains("Saved to").doesNotContain("leaves out");
    jdbc.execute(Files.readString(project.resolve("V2.sql")));
    application(entity, Mappings.Position.class)
        .withPropertyValues("spring.jpa.hibernate.ddl-auto=validate")
        .run(context -> assertThat(context.getBean(TableProblems.class).problems()).isEmpty());
  }

  @Test
  void leavesOutACompositeIdIfItsTableHasNoPrimaryKey() throws IOException {
    create(true, Mappings.EmbeddedLine.class, Mappings.Position.class);
    execute("create table line (order_id bigint, line_number int, email varchar(99))");

    assertThat(pause().out()).contains("leaves out").doesNotContain("Saved to");
  }

  @Test
  void letsOneStartupLogAllStatementsOfAnotherMapping() throws IOException {
    create(true, Mappings.Site.class, Mappings.Address.class, Mappings.Door.class);
    execute(
        "create table site (id bigint primary key, at_street_name varchar(255) unique, at_door_code varchar(9))");
    assertThat(pause().out())
        .contains("leaves out", "dev.latchkey.tables=debug", "All statements for table")
        .doesNotContain("=accept");
    ApplicationContextRunner application =
        application(Mappings.Site.class)
            .withPropertyValues(
                "latchkey.fields.plaintext.site.at_street_name=accept",
                "latchkey.fields.plaintext.site.at_door_code=accept");

    String logged =
        logOf(application)
            .filter(it -> it.startsWith("All statements for table site"))
            .findFirst()
            .orElseThrow();
    execute("insert into site select n, rpad(n::text, 255), n from generate_series(1, 200) n");
    jdbc.execute(logged.substring(logged.indexOf("\n    ")));

    assertThat(logged).contains("at_street_name set data type");
    application.run(
        context -> assertThat(context.getBean(TableProblems.class).problems()).isEmpty());
  }

  private static Stream<String> logOf(ApplicationContextRunner application) {
    Logger logger = (Logger) LoggerFactory.getLogger("dev.latchkey.tables");
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.DEBUG);
    try {
      application.run(context -> assertThat(context).hasFailed());
    } finally {
      logger.setLevel(null);
      logger.detachAppender(log);
    }
    return log.list.stream().map(ILoggingEvent::getFormattedMessage);
  }

  private static String columnOf(
      AttributeDescription attribute, SessionFactoryImplementor hibernate) {
    String[] name = attribute.name().split("\\.", 2);
    BasicValuedModelPart column =
        hibernate
            .getMappingMetamodel()
            .getEntityDescriptor(Mappings.class.getName() + "$" + name[0])
            .findByPath(name[1])
            .asBasicValuedModelPart();
    return column.getContainingTableExpression() + "." + column.getSelectionExpression();
  }

  private static SessionFactoryImplementor hibernate(ApplicationContext context) {
    return context.getBean(EntityManagerFactory.class).unwrap(SessionFactoryImplementor.class);
  }

  private Run pause() {
    return Run.in(
        project, "encrypt-column", "--with-pause", "--write-properties", "--migration", "V2.sql");
  }

  private void execute(String sql) {
    jdbc.execute(sql.replace('"', quote));
  }

  private Path configuration() {
    return project.resolve("application.properties");
  }

  private void create(boolean isPostgres, Class<?>... classes) throws IOException {
    String server = isPostgres ? PostgresServer.shared().url() : MariaDbServer.shared().url();
    String user = isPostgres ? "postgres" : "root";
    new JdbcTemplate(new DriverManagerDataSource(server, user, ""))
        .execute("create schema " + schema);
    String url =
        isPostgres
            ? server + "?currentSchema=" + schema
            : server.replace("/shop", "/" + schema) + "?allowMultiQueries=true";
    jdbc = new JdbcTemplate(new DriverManagerDataSource(url, user, ""));
    quote = isPostgres ? '"' : '`';
    Files.write(
        configuration(),
        List.of(
            "spring.application.name=shop",
            "spring.datasource.url=" + url,
            "spring.datasource.username=" + user,
            "latchkey.store.type=memory"));
    Path output = Files.createDirectories(project.resolve("target/classes"));
    for (Class<?> type : classes) {
      String name = "Mappings$%s.class".formatted(type.getSimpleName());
      try (InputStream compiled = type.getResourceAsStream(name)) {
        Files.copy(compiled, output.resolve(name));
      }
    }
  }

  private ApplicationContextRunner application(Class<?>... entities) throws IOException {
    return MappingReviewIntegrationTests.withEntities(
            Stream.of(entities).map(Class::getName).toArray(String[]::new))
        .withPropertyValues(Files.readAllLines(configuration()).toArray(String[]::new));
  }
}
