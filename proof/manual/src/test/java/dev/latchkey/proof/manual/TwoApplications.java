package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.ActionRun;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jjwt.JjwtAutoConfiguration;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.security.KeysetSecurityAutoConfiguration;
import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TypedQuery;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A build in which web and backoffice share the module domain, with the entity, the migrations and
 * the database's address. Commands and applications run in this process.
 */
final class TwoApplications implements AutoCloseable {

  enum Tool {
    MAVEN,
    GRADLE
  }

  static final List<String> NAMES = List.of("web", "backoffice");

  final Machine machine;
  final Path home;
  final JdbcClient database;

  /** The property that gives each application its master key or its secret ID. */
  final Map<String, String> credentials = new HashMap<>();

  private final String classes;
  private final List<AutoCloseable> opened = new ArrayList<>();

  TwoApplications(Path home, Tool tool) throws IOException {
    this.home = home.toRealPath();
    machine = new Machine(this.home);
    classes = tool == Tool.MAVEN ? "target/classes" : "build/classes/java/main";
    String user = "two_" + UUID.randomUUID().toString().replace("-", "");
    PostgresServer postgres = PostgresServer.shared();
    postgres.execute("create user %s password '%s'".formatted(user, ExistingProject.PASSWORD));
    postgres.execute("create schema authorization " + user);
    var source = new DriverManagerDataSource(postgres.url(), user, ExistingProject.PASSWORD);
    database = JdbcClient.create(source);
    append(
        "domain",
        "application-db.properties",
        "spring.datasource.url=%s\nspring.datasource.username=%s\n"
            .formatted(postgres.url(), user));
    append("domain", "db/migration/V1__customers.sql", ExistingProject.SCHEMA);
    Flyway.configure()
        .dataSource(source)
        .locations("filesystem:" + resource("domain", "db"))
        .load()
        .migrate();
    for (String each : NAMES) {
      Sources.write(module(each), "Main", "@SpringBootApplication class Main {}");
      append(
          each,
          "application.properties",
          """
          spring.application.name=%s
          spring.main.web-application-type=none
          spring.profiles.group.prod=db
          spring.profiles.group.dev=db
          """
              .formatted(each));
      append(
          each,
          "application-prod.properties",
          "spring.datasource.password=" + ExistingProject.PASSWORD + "\n");
    }
    writeBuild(tool);
  }

  private void writeBuild(Tool tool) throws IOException {
    String pom = "<project><groupId>shop</groupId><artifactId>%s</artifactId>%s</project>";
    String domain =
        "<dependencies><dependency><groupId>shop</groupId><artifactId>domain</artifactId></dependency></dependencies>";
    Map<String, String> files =
        tool == Tool.MAVEN
            ? Map.of(
                "pom.xml",
                pom.formatted(
                    "root",
                    "<modules><module>domain</module><module>web</module><module>backoffice</module></modules>"),
                "domain/pom.xml",
                pom.formatted("domain", ""),
                "web/pom.xml",
                pom.formatted("web", domain),
                "backoffice/pom.xml",
                pom.formatted("backoffice", domain))
            : Map.of(
                "settings.gradle",
                "include 'domain', 'web', 'backoffice'",
                "domain/build.gradle",
                "",
                "web/build.gradle",
                "dependencies { implementation project(':domain') }",
                "backoffice/build.gradle.kts",
                "dependencies { implementation(project(\":domain\")) }");
    for (Map.Entry<String, String> each : files.entrySet()) {
      Files.writeString(machine.directory.resolve(each.getKey()), each.getValue());
    }
  }

  Path module(String name) {
    return machine.directory.resolve(name);
  }

  Path resource(String module, String name) {
    return module(module).resolve(ExistingProject.RESOURCES + name);
  }

  void append(String module, String name, String text) throws IOException {
    new ExistingProject(module(module)).append(ExistingProject.RESOURCES + name, text);
  }

  /** Adds properties to the file that their first line names. */
  void append(String block) throws IOException {
    new ExistingProject(machine.directory).append(block.substring(2, block.indexOf('\n')), block);
  }

  /** Removes the lines with a text from the main configuration file. */
  void remove(String module, String text) throws IOException {
    Path file = resource(module, "application.properties");
    Files.write(file, Files.readAllLines(file).stream().filter(it -> !it.contains(text)).toList());
  }

  void compile(String entity) throws IOException {
    Sources.write(module("domain"), "Customer", entity);
    Sources.compile(module("domain"), classes);
  }

  /** Runs a command in a module, and returns its standard output. */
  String latchkey(String module, String line, int expectedCode) {
    String[] words =
        Stream.concat(
                Stream.of(line.strip().split(" ", -1)).skip(1),
                Stream.of("--project=" + module(module)))
            .toArray(String[]::new);
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new Invocation(Launcher.of(Machine.LAUNCHER), machine.variables)
            .run(LatchkeyCommand.class, new PrintWriter(out), new PrintWriter(err), words);
    System.out.printf("%s$ %s%n%s%s", module, line, out, err);
    assertThat(code).as("%s%n%s%s", line, out, err).isEqualTo(expectedCode);
    return out.toString();
  }

  Instance start(String name, String... arguments) throws IOException {
    ConfigurableApplicationContext context = launch(name, it -> it.run(arguments));
    opened.add(0, context);
    return new Instance(context.getBean(EntityManagerFactory.class));
  }

  /** Runs a line such as {@code java -jar web.jar --latchkey.action=status}. */
  ActionRun act(String line) throws IOException {
    List<String> words = List.of(line.replace("/mnt/backups", home.toString()).split(" ", -1));
    ActionRun run =
        launch(
            words.get(2).replace(".jar", ""),
            it -> ActionRun.of(it, words.subList(3, words.size())));
    System.out.printf("$ %s%n%s%n", line, run);
    return run;
  }

  private <T> T launch(String name, Function<SpringApplicationBuilder, T> run) throws IOException {
    URL[] path = {
      resource(name, "").toUri().toURL(),
      resource("domain", "").toUri().toURL(),
      module("domain").resolve(classes).toUri().toURL()
    };
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    URLClassLoader loader = new URLClassLoader(path, before);
    opened.add(loader);
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(new DefaultResourceLoader(loader), Application.class);
    StandardEnvironment environment = new StandardEnvironment();
    Properties deployment = new Properties();
    deployment.load(new StringReader(credentials.getOrDefault(name, "")));
    deployment.setProperty("user.home", home.toString());
    deployment.setProperty("latchkey.refresh.interval", "1s");
    deployment.setProperty("latchkey.rotation.drain", "0s");
    environment
        .getPropertySources()
        .addFirst(new PropertiesPropertySource("deployment", deployment));
    Thread.currentThread().setContextClassLoader(loader);
    try {
      return run.apply(application.environment(environment));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  void stop() throws Exception {
    while (!opened.isEmpty()) {
      opened.remove(0).close();
    }
  }

  @Override
  public void close() throws Exception {
    try (machine) {
      stop();
    }
  }

  /** A running application. */
  record Instance(EntityManagerFactory entities) {

    void register(long id, String email) {
      Object customer =
          BeanUtils.instantiateClass(entities.getMetamodel().entity("Customer").getJavaType());
      new DirectFieldAccessor(customer).setPropertyValues(Map.of("id", id, "email", email));
      entities.runInTransaction(session -> session.persist(customer));
    }

    List<String> find(String email) {
      return emails(
          session ->
              session
                  .createQuery("from Customer where email = :email", Object.class)
                  .setParameter("email", email));
    }

    List<String> all() {
      return emails(session -> session.createQuery("from Customer order by id", Object.class));
    }

    private List<String> emails(Function<EntityManager, TypedQuery<Object>> query) {
      return entities.callInTransaction(session -> query.apply(session).getResultList()).stream()
          .map(each -> String.valueOf(new DirectFieldAccessor(each).getPropertyValue("email")))
          .toList();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @AutoConfigurationPackage(basePackages = "shop")
  @ImportAutoConfiguration({
    DataSourceAutoConfiguration.class,
    FlywayAutoConfiguration.class,
    KeysetSecurityAutoConfiguration.class,
    JjwtAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class,
    KeysetAutoConfiguration.class,
    LookupAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class,
    JdbcStoreAutoConfiguration.class,
    FieldCipherAutoConfiguration.class,
    EncryptedEntitiesAutoConfiguration.class,
    ReencryptionAutoConfiguration.class
  })
  static class Application {}
}
