package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.FirstStartup;
import dev.latchkey.command.Run;
import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A project with classes of the club, its keysets, and a schema of its own. */
abstract class ClubProject {

  static final String MEMBERS =
      "create table club_member (id bigint primary key, email varchar(191) unique)";

  final String schema = "s" + UUID.randomUUID().toString().replace("-", "");

  @TempDir Path home;
  Path project;
  Path migrations;
  JdbcTemplate jdbc;
  BlindIndex index;

  @BeforeEach
  void createProject() throws IOException {
    project = Files.createDirectory(home.resolve("club"));
    migrations = project.resolve("db/migration");
  }

  Run save(String name) {
    return Run.in(project, "encrypt-column", "--migration", "db/migration/" + name);
  }

  void migrate() {
    migrate(Map.of());
  }

  /** In another time zone than the application's, if that has one. */
  void migrate(Map<String, String> settings) {
    DriverManagerDataSource application = (DriverManagerDataSource) jdbc.getDataSource();
    Flyway.configure()
        .configuration(settings)
        .dataSource(application.getUrl().replace("+03:00", "-08:00"), application.getUsername(), "")
        .locations("filesystem:" + migrations)
        .baselineOnMigrate(true)
        .baselineVersion("0")
        .load()
        .migrate();
  }

  List<String> emails() {
    return jdbc.queryForList(
        "select email from club_member where email is not null order by id", String.class);
  }

  void setMode(String mode) throws IOException {
    setProperty("latchkey.fields.plaintext.club_member.email=" + mode);
  }

  void setProperty(String line) throws IOException {
    Files.write(
        project.resolve("application.properties"), List.of(line), StandardOpenOption.APPEND);
  }

  void usePostgres() throws IOException {
    PostgresServer.shared().execute("create schema " + schema);
    configure(PostgresServer.shared().url() + "?currentSchema=" + schema, "postgres");
  }

  void use(String server, String options) throws IOException {
    new JdbcTemplate(
            new DriverManagerDataSource(server.replace("jdbc:mysql:", "jdbc:mariadb:"), "root", ""))
        .execute("create database " + schema);
    configure(server.replace("/shop", "/" + schema) + options, "root");
  }

  void configure(String url, String user) throws IOException {
    Map<String, Object> properties =
        Map.of(
            "spring.application.name",
            "shop",
            "spring.datasource.url",
            url,
            "spring.datasource.username",
            user,
            "latchkey.store.type",
            "file",
            "latchkey.store.file.directory",
            project.resolve("store").toString(),
            "latchkey.store.file.key",
            home.resolve("store.key").toString(),
            "latchkey.keysets.customers.template",
            "AES256_GCM",
            "latchkey.keysets.index.template",
            "HMAC_SHA256_PRF");
    Files.write(
        project.resolve("application.properties"),
        properties.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList());
    FirstStartup.createKeysets(properties, "customers");
    KeysetRegistry keysets = new KeysetRegistry(Map.of("index", PrimitiveFamily.PRF));
    keysets.publish(
        "index", FirstStartup.createKeyset(properties, "index", "HMAC_SHA256_PRF").snapshot());
    index = new BlindIndexes(keysets).of("index", Normalization.CASE_FOLD);
    jdbc =
        new JdbcTemplate(
            new DriverManagerDataSource(url.replace("jdbc:mysql:", "jdbc:mariadb:"), user, ""));
  }

  void compile(Class<?>... types) throws IOException {
    compileInto("club/target/classes", types);
  }

  void compileInto(String directory, Class<?>... types) throws IOException {
    Path classes = Files.createDirectories(home.resolve(directory));
    for (Class<?> type : types) {
      String name = type.getSimpleName() + ".class";
      try (InputStream compiled = type.getResourceAsStream("Club$" + name)) {
        Files.copy(compiled, classes.resolve(name));
      }
    }
  }
}
