package dev.latchkey.proof.advice;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.schema.Database;
import dev.latchkey.proof.advice.schema.Entities;
import dev.latchkey.proof.advice.twin.Shop;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/**
 * One running version of the application.
 *
 * @param warnings what Latchkey has logged during startup, with the statements that are due now
 */
record Instance(Shop shop, ConfigurableApplicationContext context, List<String> warnings)
    implements AutoCloseable {

  @ImportAutoConfiguration({DataSourceAutoConfiguration.class, HibernateJpaAutoConfiguration.class})
  static class WithHibernate {}

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    FieldCipherAutoConfiguration.class,
    EncryptedEntitiesAutoConfiguration.class,
    ReencryptionAutoConfiguration.class
  })
  static class WithLatchkey {}

  static Instance withoutLatchkey(Project project, Database database) throws IOException {
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(WithHibernate.class)
            .properties(
                "spring.datasource.url=" + database.url(),
                "spring.datasource.username=" + database.user());
    return start(
        "the plain version", application, project.plainClasses(), project.blueprint(), database);
  }

  static Instance in(Plaintext mode, Project project) throws IOException {
    project.configure(mode);
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(WithHibernate.class, WithLatchkey.class)
            .properties("spring.config.location=file:" + project.configuration());
    return start(
        mode.name(), application, project.classes(), project.blueprint(), project.database());
  }

  private static Instance start(
      String version,
      SpringApplicationBuilder application,
      Path classes,
      Blueprint blueprint,
      Database database)
      throws IOException {
    Logger logger = (Logger) LoggerFactory.getLogger("dev.latchkey");
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    try {
      ConfigurableApplicationContext context =
          application
              .resourceLoader(
                  new DefaultResourceLoader(
                      new URLClassLoader(
                          new URL[] {classes.toUri().toURL()}, Instance.class.getClassLoader())))
              .properties(
                  "spring.main.banner-mode=off",
                  "spring.datasource.hikari.minimum-idle=1",
                  "logging.level.root=error")
              .initializers(
                  starting -> {
                    logger.setLevel(Level.WARN);
                    ((Logger) LoggerFactory.getLogger("dev.latchkey.tables")).setLevel(Level.DEBUG);
                    logger.setAdditive(false);
                    logger.addAppender(log);
                    starting
                        .getBeanFactory()
                        .registerSingleton(
                            "entities",
                            PersistenceManagedTypes.of(new Entities(blueprint).names(), List.of()));
                  })
              .run();
      SessionFactory factory =
          context.getBean(EntityManagerFactory.class).unwrap(SessionFactoryImplementor.class);
      return new Instance(
          new Shop(version, blueprint, database, factory),
          context,
          log.list.stream()
              .filter(
                  each ->
                      each.getLevel().isGreaterOrEqual(Level.WARN)
                          || each.getMessage().startsWith("Due now"))
              .map(ILoggingEvent::getFormattedMessage)
              .toList());
    } finally {
      logger.detachAppender(log);
    }
  }

  /** What the endpoint lists under {@code attention} about tables and rows. */
  List<Problem> attention() {
    return context.getBeanProvider(ProblemSource.class).stream()
        .flatMap(each -> each.problems().stream())
        .toList();
  }

  /** The warnings, and what {@code attention} says beyond the next routine step. */
  Advice advice() {
    Stream<String> problems =
        attention().stream().filter(each -> each.severity() != Severity.INFO).map(Problem::asText);
    return new Advice(Stream.concat(warnings.stream(), problems).collect(joining("\n")));
  }

  /** Requests a run, and waits until it is complete with no failed row. */
  void complete(String name, KeyAction action) {
    Rotator keyset = keyset(name);
    KeysetStatus.Reencryption earlier = keyset.status().reencryption();
    KeysetStatus.Reencryption run =
        Awaitility.await()
            .pollInSameThread()
            .pollInterval(Duration.ofMillis(20))
            .atMost(Duration.ofMinutes(5))
            .until(
                () -> {
                  KeysetStatus.Reencryption now = keyset.status().reencryption();
                  if (now == null
                      || (earlier != null && now.startedAt().equals(earlier.startedAt()))) {
                    keyset.perform(action, null, action == KeyAction.DECRYPT, "operator");
                    return null;
                  }
                  return now;
                },
                now ->
                    now != null && (now.complete() || now.problem() != null || now.failed() > 0));
    assertThat(run.problem()).as("the problem of %s", action).isNull();
    assertThat(run.failed()).as("the failures of %s: %s", action, run.failures()).isZero();
  }

  /** Refreshes a keyset until its steps and runs have had an effect. */
  void follow(String name, BooleanSupplier isDone) {
    Rotator keyset = keyset(name);
    Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              keyset.refresh();
              assertThat(isDone.getAsBoolean())
                  .as("%s, %s", keyset.status().next(), keyset.status().reencryption())
                  .isTrue();
            });
  }

  KeysetOwner keyset(String name) {
    return context.getBean(RotationService.class).owned(name).orElseThrow();
  }

  @Override
  public void close() {
    context.close();
  }
}
