package dev.latchkey.proof.manual;

import dev.latchkey.action.internal.ActionRun;
import dev.latchkey.backup.internal.BackupWriter;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.proof.manual.recovery.Accounts;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.SealedFileWriter;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.StringUtils;

/** An application with a master key and PostgreSQL, whose processes all run in this JVM. */
final class ShopWithBackups {

  static final String PASSWORD = "c4nary-Xq7Zt9LmW2";

  final Path home;
  final String user = "shop_" + UUID.randomUUID().toString().substring(0, 8);
  final String url = PostgresServer.shared().url();
  final JdbcTemplate sql = new JdbcTemplate(new DriverManagerDataSource(url, user, PASSWORD));
  final Properties properties = new Properties();
  final List<Class<?>> sources = new ArrayList<>(List.of(Accounts.class));

  ShopWithBackups(Path home) {
    this.home = home;
  }

  void setUp() throws IOException {
    PostgresServer.shared()
        .execute(
            "create user %1$s password '%2$s'; create schema authorization %1$s"
                .formatted(user, PASSWORD));
    Recovery.generateKeys(home.resolve("offline.json"), home.resolve("public.json"));
    Files.createDirectories(home.resolve("src/main/resources"));
    configure(
        "spring.application.name=shop",
        "spring.main.web-application-type=none",
        "spring.datasource.url=" + url,
        "spring.datasource.username=" + user,
        "spring.datasource.password=${vault@secret/shop#password}",
        "spring.datasource.hikari.maximum-pool-size=3",
        "spring.jpa.hibernate.ddl-auto=update",
        "latchkey.store.type=jdbc",
        "latchkey.store.jdbc.initialize-schema=always",
        "latchkey.kms.type=master-key",
        "latchkey.master-key-file=" + home.resolve("master.key"),
        "latchkey.sealed-file=" + home.resolve("prod.sealed").toUri(),
        "latchkey.backup.public-key=" + home.resolve("public.json").toUri(),
        "latchkey.keysets.customers.template=AES256_GCM",
        "latchkey.keysets.customers-index.template=HMAC_SHA256_PRF",
        "latchkey.keysets.tokens.template=JWT_ES256");
    createMasterKey();
    SealedFileWriter.update(
        home.resolve("prod.sealed"),
        file -> file.with("secret/shop", Map.of("password", PASSWORD)));
  }

  /** Loses the master key and the sealed file, if they exist. */
  void createMasterKey() throws IOException {
    Files.deleteIfExists(home.resolve("master.key"));
    Files.deleteIfExists(home.resolve("prod.sealed"));
    MasterKey key = MasterKey.generate();
    key.save(home.resolve("master.key"));
    SealedFileWriter.create(home.resolve("prod.sealed"), key);
  }

  /** Adds lines to the application's configuration file. */
  void configure(String... lines) throws IOException {
    Stream.of(lines)
        .map(it -> it.split("=", 2))
        .forEach(it -> properties.setProperty(it[0], it[1]));
    try (OutputStream file = Files.newOutputStream(configuration())) {
      properties.store(file, null);
    }
  }

  private Path configuration() {
    return home.resolve("src/main/resources/application.properties");
  }

  SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
        .properties(Map.of("spring.config.location", "file:" + configuration()));
  }

  ConfigurableApplicationContext start(String... arguments) {
    return application().run(arguments);
  }

  /** Saves a customer, and returns a token. */
  static String register(ConfigurableApplicationContext instance) {
    return instance.getBean(Accounts.class).register(UUID.randomUUID() + "@example.org");
  }

  static void force(KeyAction action, String keyset, ConfigurableApplicationContext instance) {
    instance
        .getBean(RotationService.class)
        .owned(keyset)
        .orElseThrow()
        .perform(action, null, true, "test");
  }

  BackupWriter.Written backUp(ConfigurableApplicationContext instance) {
    return BackupWriter.write(home, instance);
  }

  ActionRun act(String action, String... arguments) {
    return ActionRun.of(
        application(),
        List.of(StringUtils.addStringToArray(arguments, "--latchkey.action=" + action)));
  }

  ActionRun recover(BackupWriter.Written file, String... options) {
    return command(
        Stream.concat(
                Stream.of(
                    "backup",
                    "recover",
                    file.file(),
                    "--private-key",
                    home.resolve("offline.json").toString(),
                    "--sha256",
                    file.contents().sha256()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private ActionRun command(String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    return new ActionRun(
        LatchkeyCommand.run(out, out, StringUtils.addStringToArray(arguments, "--project=" + home)),
        text.toString());
  }

  /** All rows of a table, as text. */
  List<String> dump(String table) {
    return sql.queryForList("select t::text from %s t order by 1".formatted(table), String.class);
  }
}
