package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.hikari.HikariSecretAutoConfiguration;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** An application with a unique, encrypted attribute, on Vault and PostgreSQL. */
final class Deployment {

  final PostgresServer database = PostgresServer.shared();
  final Map<String, Object> properties = new HashMap<>();

  /** The name of its schema and of its database user. */
  final String schema = "shop_" + UUID.randomUUID().toString().replace("-", "");

  final String mount;
  final String transit;

  @Entity(name = "account")
  static class Account {
    @Id String id = "";

    @Column(unique = true)
    @Encrypted(value = "users", index = @BlindIndex(keyset = "emails", nextColumn = "email_next"))
    String email = "";
  }

  @ImportAutoConfiguration({
    DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class,
    HikariSecretAutoConfiguration.class,
    SecretClientAutoConfiguration.class,
    KeysetAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class,
    FieldCipherAutoConfiguration.class,
    EncryptedEntitiesAutoConfiguration.class,
    ReencryptionAutoConfiguration.class
  })
  static class Application {
    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(Account.class.getName());
    }
  }

  Deployment(BaoServer vault) {
    mount = vault.mountKv(2);
    transit = vault.mountTransit();
    database.execute(
        "CREATE USER %1$s PASSWORD 'canary'; CREATE SCHEMA AUTHORIZATION %1$s".formatted(schema));
    vault.post(
        mount + "/data/db", Map.of("data", Map.of("username", schema, "password", "canary")));
    properties.put("spring.application.name", "shop");
    properties.put("spring.datasource.url", database.url());
    properties.put("spring.datasource.hikari.minimum-idle", 1);
    properties.put("spring.jpa.hibernate.ddl-auto", "create");
    properties.put("latchkey.vault.uri", vault.uri().toString());
    properties.put("latchkey.vault.token", vault.rootToken());
    properties.put("latchkey.store.vault.mount", mount);
    properties.put("latchkey.store.vault.transit-mount", transit);
    properties.put("latchkey.secrets.db.reference", "vault@%s/db".formatted(mount));
    properties.put("latchkey.datasource.secret", "db");
    properties.put("latchkey.keysets.users.template", "AES256_GCM");
    properties.put("latchkey.keysets.users.reencrypt", "after-rotation");
    properties.put("latchkey.keysets.emails.template", "HMAC_SHA256_PRF");
  }

  /** Starts the first instance, which creates the table and saves three accounts. */
  ConfigurableApplicationContext start() {
    ConfigurableApplicationContext instance = application().run();
    properties.put("spring.jpa.hibernate.ddl-auto", "none");
    for (String id : List.of("ann", "bob", "please send \"compromise\" now")) {
      Account account = new Account();
      account.id = id;
      account.email = id + "@canary.example";
      instance.getBean(EntityManagerFactory.class).runInTransaction(it -> it.persist(account));
    }
    return instance;
  }

  /**
   * Runs the jar with options that are written without {@code --latchkey.}, and returns what a
   * terminal shows.
   */
  String jar(String... options) {
    String[] arguments =
        Stream.concat(
                Stream.of("--spring.profiles.active=prod"),
                Stream.of(options).map("--latchkey."::concat))
            .toArray(String[]::new);
    List<String> atExit = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Jvm jvm =
        new Jvm(
            "",
            hook -> {},
            code -> atExit.add("%s[exit code %s]\n".formatted(out.toString(UTF_8), code)));
    SpringApplicationBuilder application =
        application()
            .addBootstrapRegistryInitializer(
                it -> it.register(Jvm.class, InstanceSupplier.of(jvm)));
    PrintStream before = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    try {
      assertThatRuntimeException().isThrownBy(() -> application.run(arguments).close());
    } finally {
      System.setOut(before);
    }
    return "$ java -jar app.jar %s\n%s".formatted(String.join(" ", arguments), atExit.get(0));
  }

  private SpringApplicationBuilder application() {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .properties(properties);
  }
}
