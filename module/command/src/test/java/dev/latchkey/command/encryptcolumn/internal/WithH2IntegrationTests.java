package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.command.Terminal;
import dev.latchkey.test.internal.database.MariaDbServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Spring Boot's Flyway runs the saved files on both databases, with the project's properties. */
class WithH2IntegrationTests extends ClubProject {

  private static final String MAIN = "src/main/resources/";
  private static final String TEST = "src/test/resources/";
  private static final String FIRST = MAIN + "db/migration/V1__club.sql";
  private static final String SECOND = MAIN + "db/migration/V2__encrypt.sql";

  private JdbcTemplate h2;

  @BeforeEach
  void createBuild() throws IOException {
    useH2("");
    write(
        "build.gradle",
        """
        implementation 'org.springframework.boot:spring-boot-starter-flyway'
        testRuntimeOnly 'com.h2database:h2'
        """);
  }

  @ParameterizedTest
  @ValueSource(strings = {""})
  void eachDatabaseRunsItsOwnFileAfterAPause(String mode) throws IOException {
    useH2(mode);
    usePostgres();
    start(
        Club.Member.class,
        "create table club_member (id bigint primary key, email varchar(20) default 'a@b' unique check (email like '%@%'));"
            + "insert into club_member values (1, 'seed@club')");

    Run run = run("--with-pause", "--write-properties", "--with-h2", "--migration", SECOND);

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .contains("V2__encrypt.sql: the migration that prepares the tables for encryption.")
        .contains("run the migration unless startup does")
        .doesNotContain("exits with 1");
    assertThat(project.resolve(SECOND)).doesNotExist();
    migrateBoth();
    assertRejectsOnlyEqualIndexes("email_index");
    h2.update("insert into club_member (id) values (9)");
    assertThat(h2.queryForObject("select email from club_member where id = 9", String.class))
        .isNull();
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE", ";DATABASE_TO_UPPER=FALSE"})
  void eachDatabaseRunsItsOwnFileAfterAPauseInFurtherCases(String mode) throws IOException {
    eachDatabaseRunsItsOwnFileAfterAPause(mode);
  }

  @Test
  void movesACompositeKeyOfMariaDb() throws IOException {
    useH2(";MODE=MySQL");
    use(MariaDbServer.shared().url(), "");
    jdbc.execute("alter database %s collate utf8mb4_bin".formatted(schema));
    start(
        Club.Fee.class,
        "create table club_fee (id bigint primary key, club_id bigint, payer varchar(40), amount decimal(19, 2), unique (club_id, payer))");

    run("--with-pause", "--write-properties", "--with-h2", "--migration", SECOND);

    migrateBoth();
    String insert =
        "insert into club_fee (id, club_id, payer, payer_index, amount) values (?, ?, ?, X'01', 'text')";
    for (JdbcTemplate each : List.of(jdbc, h2)) {
      each.update(insert, 1, 1, "a");
      each.update(insert, 2, 2, "b");
      assertThatThrownBy(() -> each.update(insert, 3, 1, "c"))
          .isInstanceOf(DuplicateKeyException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"order\", \"room\", \"Floor\", position, "})
  void movesAUniqueKeyWithQuotedColumns(String others) throws IOException {
    usePostgres();
    start(
        Club.Locker.class,
        "create table club_locker (id bigint primary key, \"key\" varchar(40), \"order\" int default 1, \"room\" int default 1, \"Floor\" int default 1, position int default 1, unique (%s\"key\"))"
            .formatted(others));

    saveAndMigrate(2, "--with-pause");

    String insert = "insert into club_locker (id, \"key\", \"key_index\") values (?, ?, ?)";
    for (JdbcTemplate each : List.of(jdbc, h2)) {
      each.update(insert, 1, "a", new byte[] {1});
      each.update(insert, 2, "b", new byte[] {2});
      assertThatThrownBy(() -> each.update(insert, 3, "c", new byte[] {1}))
          .isInstanceOf(DuplicateKeyException.class);
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {""})
  void movesAUniqueKeyWithQuotedColumnsInFurtherCases(String others) throws IOException {
    movesAUniqueKeyWithQuotedColumns(others);
  }

  @ParameterizedTest
  @ValueSource(strings = {MAIN + "db/migration", "db"})
  void namesTheDirectoriesForAFlywayOutsideOfSpringBoot(String directory) throws IOException {
    usePostgres();
    write("build.gradle", "plugins { id 'org.flywaydb.flyway' }");
    compile(Club.Member.class);
    write(directory + "/V1__club.sql", MEMBERS);
    migrateWithoutSpring(jdbc, directory);

    List<String> named =
        run("--with-pause", "--with-h2", "--migration", directory + "/V2__encrypt.sql")
            .out()
            .lines()
            .filter(line -> line.startsWith("    filesystem:"))
            .map(line -> line.substring(line.indexOf(':') + 1))
            .toList();

    migrateWithoutSpring(jdbc, directory, named.get(0));
    migrateWithoutSpring(h2, directory, named.get(1));
    assertRejectsOnlyEqualIndexes("email_index");
  }

  private void migrateWithoutSpring(JdbcTemplate database, String... directories) {
    Flyway.configure()
        .dataSource(database.getDataSource())
        .locations(
            Stream.of(directories)
                .map(it -> "filesystem:" + project.resolve(it))
                .toArray(String[]::new))
        .load()
        .migrate();
  }

  @Test
  void followsEachStepWithoutAPauseAndBack() throws IOException {
    usePostgres();
    start(Club.RotatingMember.class, MEMBERS);
    setMode("write");

    saveAndMigrate(2);
    saveAndMigrate(3);
    assertRejectsOnlyEqualIndexes("email_index");
    assertRejectsOnlyEqualIndexes("email_next");

    saveAndMigrate(4, "--remove-next-column", "club_member.email_next");
    Files.delete(project.resolve("target/classes/RotatingMember.class"));
    compile(Club.Member.class);
    saveAndMigrate(5, "--remove-next-column", "club_member.email_next");
    assertRejectsOnlyEqualIndexes("email_index");
    assertThatThrownBy(() -> h2.execute("select email_next from club_member"))
        .hasStackTraceContaining("not found");

    saveAndMigrate(6, "--decrypt");
    for (JdbcTemplate each : List.of(jdbc, h2)) {
      each.update("insert into club_member values (1, 'a', '01'), (2, 'b', '01')");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          properties | spring.flyway.locations=classpath:db/migration
          yml | spring:\\n  flyway:\\n    locations:\\n    - db/migration # ours\\n    enabled: true
          """)
  void continuesTheLocationsOfTheProjectAndOfItsTests(String extension, String text)
      throws IOException {
    usePostgres();
    write(MAIN + "application." + extension, text.replace("\\n", "\n"));
    write(TEST + "application." + extension, "");
    start(Club.Member.class, MEMBERS);

    Run run = run("--with-pause", "--write-properties", "--with-h2", "--migration", SECOND);

    assertThat(run.out()).doesNotContain("Change ");
    migrateBoth();
    assertRejectsOnlyEqualIndexes("email_index");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          properties | spring.flyway.locations=classpath:db
          properties | spring.flyway.locations[0]=classpath:/db/migration/
          properties | spring.flyway.locations=classpath:db/migration,classpath:db/own/{vendor}
          properties | spring.flyway.locations=${MIGRATIONS:classpath:db/migration}
          yml | spring.flyway.locations: "classpath:db/migration" # ours
          yml | spring.flyway.locations: [classpath:db/migration]
          """)
  void continuesTheLocationsOfTheProjectAndOfItsTestsInFurtherCases(String extension, String text)
      throws IOException {
    continuesTheLocationsOfTheProjectAndOfItsTests(extension, text);
  }

  @Test
  void usesTheDirectoryThatTheTestsHaveForH2() throws IOException {
    usePostgres();
    write(TEST + "application.properties", "spring.flyway.locations=classpath:db/h2");
    write(MAIN + "db/h2/V1__club.sql", MEMBERS);
    start(Club.Member.class, MEMBERS);

    assertThat(run("--with-pause", "--with-h2", "--migration", SECOND).out())
        .doesNotContain("spring.flyway.locations");

    assertThat(project.resolve(SECOND)).exists();
    migrateBoth();
    assertRejectsOnlyEqualIndexes("email_index");
  }

  @Test
  void advisesTheOptionAndPrintsTheLocations() throws IOException {
    usePostgres();
    start(Club.Member.class, MEMBERS);

    assertThat(run("--with-pause").out()).contains("add --with-h2 --migration FILE");
    Run first = run("--with-pause", "--migration", SECOND);
    String saved = Files.readString(project.resolve(SECOND));
    String[] advised =
        Terminal.advisedBy(first).get(0).substring("latchkey ".length()).split(" ", -1);

    assertThat(Run.of((Object[]) advised).err()).contains("V2__encrypt.sql already exists");
    assertThat(project.resolve(SECOND)).hasContent(saved);
    assertThat(project.resolve(MAIN + "db/vendor")).doesNotExist();

    Files.delete(project.resolve(SECOND));
    write(
        MAIN + "application.properties",
        Run.of((Object[]) advised)
            .out()
            .lines()
            .filter(line -> line.startsWith("    spring.flyway.locations="))
            .findFirst()
            .orElseThrow());
    migrateBoth();
    assertRejectsOnlyEqualIndexes("email_index");
  }

  @Test
  void savesAFileForEachDatabaseWithoutATool() throws IOException {
    usePostgres();
    write("build.gradle", "");
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);
    h2.execute(MEMBERS);
    assertThat(run("--with-pause", "--migration", "db/alone.sql").out()).doesNotContain("H2");

    run("--with-pause", "--with-h2", "--migration", "db/encrypt.sql");

    jdbc.execute(Files.readString(project.resolve("db/encrypt.sql")));
    h2.execute(Files.readString(project.resolve("db/encrypt-h2.sql")));
    assertRejectsOnlyEqualIndexes("email_index");
  }

  private void assertRejectsOnlyEqualIndexes(String column) {
    String insert = "insert into club_member (id, email, %s) values (?, ?, ?)".formatted(column);
    for (JdbcTemplate each : List.of(jdbc, h2)) {
      each.update(insert, 11, "a".repeat(500), new byte[21]);
      each.update(insert, 12, "b".repeat(500), new byte[] {1});
      assertThatThrownBy(() -> each.update(insert, 13, "c", new byte[21]))
          .isInstanceOf(DuplicateKeyException.class);
      each.update("delete from club_member");
    }
  }

  private void start(Class<?> entity, String tables) throws IOException {
    compile(entity);
    write(FIRST, tables);
    migrateBoth();
  }

  private void saveAndMigrate(int version, String... options) throws IOException {
    String file = MAIN + "db/migration/V%s__step.sql".formatted(version);
    Stream<String> saving = Stream.of("--with-h2", "--write-properties", "--migration", file);
    assertThat(run(Stream.concat(saving, Stream.of(options)).toArray(String[]::new)).out())
        .contains("the same migration for H2");
    migrateBoth();
  }

  private void migrateBoth() throws IOException {
    migrate(jdbc.getDataSource(), MAIN);
    migrate(h2.getDataSource(), TEST, MAIN);
  }

  private void migrate(DataSource database, String... classPath) throws IOException {
    URL[] urls = new URL[classPath.length];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = Files.createDirectories(project.resolve(classPath[i])).toUri().toURL();
    }
    try (URLClassLoader resources = new URLClassLoader(urls, getClass().getClassLoader())) {
      new ApplicationContextRunner()
          .withClassLoader(resources)
          .withPropertyValues(
              "spring.config.additional-location=file:" + project.resolve("application.properties"))
          .withInitializer(
              context ->
                  ConfigDataEnvironmentPostProcessor.applyTo(
                      context.getEnvironment(), context, null, List.of()))
          .withBean(DataSource.class, () -> database)
          .withConfiguration(AutoConfigurations.of(FlywayAutoConfiguration.class))
          .run(context -> assertThat(context).hasNotFailed().hasBean("flywayInitializer"));
    }
  }

  private void useH2(String options) {
    h2 =
        new JdbcTemplate(
            new DriverManagerDataSource(
                "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1%s".formatted(schema, options)));
  }

  private void write(String name, String text) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private Run run(String... options) {
    Run run =
        Run.in(
            project,
            Stream.concat(Stream.of("encrypt-column"), Stream.of(options)).toArray(String[]::new));
    assertThat(run.err()).isEmpty();
    return run;
  }
}
