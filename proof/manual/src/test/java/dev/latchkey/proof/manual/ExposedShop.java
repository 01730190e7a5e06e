package dev.latchkey.proof.manual;

import static dev.latchkey.proof.manual.ExistingProject.PASSWORD;
import static dev.latchkey.proof.manual.ExistingProject.RESOURCES;
import static dev.latchkey.proof.manual.SealedShop.PRODUCTION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.ActionRun;
import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.proof.manual.recovery.Accounts;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * An application in production, with a column, its unique index, tokens and files. Instances,
 * actions and the command run in this JVM, so that days can pass for all of them.
 */
final class ExposedShop implements AutoCloseable {

  static final List<String> KEYSETS = List.of("customers", "customers-index", "files", "tokens");

  final Path home;
  final Path directory;
  final Map<String, String> variables = new HashMap<>();
  final JdbcClient sql;
  final Visitors visitors = new Visitors();

  /** The output of all commands and actions. */
  final StringBuilder printed = new StringBuilder();

  private final ExistingProject project;
  private final String user = "exposed_" + UUID.randomUUID().toString().replace("-", "");
  private ConfigurableApplicationContext instance;
  private Path release;
  private Duration ahead = Duration.ZERO;

  ExposedShop(Path temporary) throws IOException {
    home = temporary.toRealPath();
    directory = home.resolve("shop");
    project = new ExistingProject(directory);
    PostgresServer postgres = PostgresServer.shared();
    postgres.execute(
        """
        create user %1$s password '%2$s';
        create schema authorization %1$s;
        create schema %1$s_copy authorization %1$s;
        alter user %1$s set search_path = %1$s, pg_catalog
        """
            .formatted(user, PASSWORD));
    sql = JdbcClient.create(new DriverManagerDataSource(postgres.url(), user, PASSWORD));
    Files.createDirectory(home.resolve("backups"));
    project.append(
        RESOURCES + "application.properties",
        """
        spring.application.name=shop
        spring.main.web-application-type=none
        latchkey.refresh.interval=1s
        latchkey.rotation.drain=1s
        latchkey.keysets.customers.template=AES256_GCM
        latchkey.keysets.customers-index.template=HMAC_SHA256_PRF
        latchkey.keysets.files.template=AES256_GCM
        latchkey.keysets.tokens.template=JWT_ES256
        """);
    configure(
        """
        spring.datasource.url=%s
        spring.datasource.username=%s
        spring.datasource.password=${vault@secret/shop/prod#password}
        app.payments-key=${vault@secret/shop/prod#payments-key}
        latchkey.owner=shop-prod
        latchkey.backup.public-key=classpath:backup-key.json
        latchkey.reencryption.unsearched-tables=%s
        """
            .formatted(postgres.url(), user, tablesOfOtherTests()));
    latchkey(
        "./latchkeyw backup keygen --private-key ~/offline.json --public-key src/main/resources/backup-key.json",
        "");
  }

  void useMasterKey() throws IOException {
    sql.sql(Page.of("stores/database.md").section("Create the table").first("sql")).update();
    configure(
        "latchkey.sealed-file=classpath:prod.sealed\nlatchkey.store.type=jdbc\nlatchkey.kms.type=master-key");
    latchkey("./latchkeyw secret keygen --profiles prod --key-file ~/shop-prod.key", "");
    giveMasterKeys("shop-prod.key");
  }

  /** Puts the keys of these files into the file of the servers. */
  void giveMasterKeys(String... files) throws IOException {
    List<String> keys = new ArrayList<>();
    for (String each : files) {
      keys.add(Files.readString(home.resolve(each)).strip());
    }
    Files.writeString(home.resolve("master-key"), String.join(",", keys));
  }

  void goLive() throws IOException {
    latchkey("./latchkeyw secret put secret/shop/prod password --profiles prod", PASSWORD);
    latchkey("./latchkeyw secret put secret/shop/prod payments-key --profiles prod", "c4nary-old");
    deploy("--spring.jpa.hibernate.ddl-auto=create-only");
  }

  /** Adds lines to the profile. Of two lines for a property, the later one counts. */
  void configure(String properties) throws IOException {
    project.append(PRODUCTION, properties + "\n");
  }

  /** Starts an instance with the project's files, and then stops the previous instance. */
  void deploy(String... arguments) throws IOException {
    release = Files.createTempDirectory(home, "release");
    FileSystemUtils.copyRecursively(directory.resolve(RESOURCES), release);
    Path profile = release.resolve("application-prod.properties");
    Files.writeString(
        profile,
        Files.readString(profile)
            .replace("classpath:", "file:" + UserPaths.asProperty(release) + "/"));
    ConfigurableApplicationContext previous = instance;
    instance = application().profiles("prod").run(arguments);
    visitors.sendTo(instance);
    if (previous != null) {
      previous.close();
    }
  }

  ConfigurableApplicationContext instance() {
    return instance;
  }

  private SpringApplicationBuilder application() {
    BeanPostProcessor later =
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof ApplicationTime time) {
              time.advance(ahead);
            }
            return bean;
          }
        };
    Path keys = home.resolve("master-key");
    return new SpringApplicationBuilder(Accounts.class)
        .properties("spring.config.location=file:%s/".formatted(UserPaths.asProperty(release)))
        .properties(
            Files.exists(keys) ? Map.of("latchkey.master-key-file", keys.toString()) : Map.of())
        .initializers(context -> context.getBeanFactory().addBeanPostProcessor(later));
  }

  void stop() {
    visitors.sendTo(null);
    instance.close();
  }

  /** Stops the instance, and moves the clocks of the database and of later processes. */
  void stopFor(Duration time) {
    stop();
    ahead = time;
    for (String clock : List.of("now", "clock_timestamp")) {
      sql.sql(
              "create function %1$s() returns timestamptz language sql as $$select pg_catalog.%1$s() + interval '%2$s'$$"
                  .formatted(clock, time))
          .update();
    }
  }

  /** Copies the application's table, and returns the URL of the copy. */
  String copyDatabase() {
    sql.sql(
            "create table %1$s_copy.customer (like customer including all); insert into %1$s_copy.customer select * from customer"
                .formatted(user))
        .update();
    String url = PostgresServer.shared().url();
    return "%s%scurrentSchema=%s_copy".formatted(url, url.contains("?") ? "&" : "?", user);
  }

  /** A destruction would name these, since the server is shared. */
  private String tablesOfOtherTests() {
    return sql.sql("select string_agg(nspname || '.*', ',') from pg_namespace where nspname !~ ?")
        .param("^(pg_|%s$|%s_copy$)".formatted(user, user))
        .query(String.class)
        .single();
  }

  /** Runs a line that begins with {@code java -jar}. */
  ActionRun jar(String line) {
    assertThat(line).startsWith("java -jar ");
    ActionRun result =
        ActionRun.of(
            application(),
            Stream.of(line.split(" (?=--)", -1))
                .skip(1)
                .map(it -> it.replace("=/backups", "=" + home.resolve("backups")))
                .toList());
    show(line, result.out());
    return result;
  }

  String jar(String line, int code) {
    ActionRun result = jar(line);
    assertThat(result.code()).as("%s%n%s", line, result.out()).isEqualTo(code);
    return result.out();
  }

  /** Runs a line of the command, which may begin with a variable, and answers its prompt. */
  String latchkey(String line, String answer) {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.replaceAll(
        it ->
            it.startsWith("src/")
                ? directory.resolve(it).toString()
                : it.replace("~/", home + "/"));
    Map<String, String> variables = new HashMap<>(this.variables);
    if (words.get(0).contains("=")) {
      String[] variable = words.remove(0).split("=", 2);
      variables.put(variable[0], variable[1]);
    }
    assertThat(words.remove(0)).isEqualTo(Machine.LAUNCHER);
    words.add("--project=" + directory);
    StringWriter out = new StringWriter();
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(answer.getBytes(UTF_8)));
    try (PrintWriter both = new PrintWriter(out)) {
      int code =
          new Invocation(Launcher.of(Machine.LAUNCHER), variables)
              .run(LatchkeyCommand.class, both, both, words.toArray(String[]::new));
      assertThat(code).as("%s%n%s", line, out).isZero();
    } finally {
      System.setIn(before);
    }
    show(line, out.toString());
    return out.toString();
  }

  private void show(String line, String output) {
    printed.append(output);
    System.out.println("$ " + line + "\n" + output);
  }

  @Override
  public void close() {
    visitors.close();
    if (instance != null) {
      instance.close();
    }
  }
}
