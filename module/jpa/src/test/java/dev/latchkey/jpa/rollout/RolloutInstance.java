package dev.latchkey.jpa.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PrePersist;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Table;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.hibernate.exception.ConstraintViolationException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/**
 * One instance of an application whose users have a unique email address. It answers requests of
 * one line, in the JVM of the test or in a process of its own.
 */
final class RolloutInstance implements UnaryOperator<String> {

  /** The version that has no Latchkey. The others are named by their mode. */
  static final String PLAIN = "plain";

  static final String DONE = "done";
  static final String DUPLICATE = "duplicate";

  private final Schema schema;
  private final Path keys;
  private Running running;

  private record Running(
      Application application,
      Class<? extends User> type,
      CompletableFuture<Void> stop,
      CompletableFuture<Void> stopped) {}

  @MappedSuperclass
  abstract static class User {
    @Id Long id;
    String city;

    abstract String email();

    abstract void email(String address);

    @PrePersist
    @PreUpdate
    void normalize() {
      email(email() == null ? null : email().toLowerCase(Locale.ROOT));
    }

    @Override
    public String toString() {
      return id + "/" + email() + "/" + city;
    }
  }

  @Entity(name = "Member")
  @Table(name = "shop_user")
  static class Before extends User {
    @Column(unique = true)
    String email;

    @Override
    String email() {
      return email;
    }

    @Override
    void email(String address) {
      email = address;
    }
  }

  @Entity(name = "Member")
  @Table(name = "shop_user")
  static class After extends User {
    @Column(unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;

    @Override
    String email() {
      return email;
    }

    @Override
    void email(String address) {
      email = address;
    }
  }

  RolloutInstance(Schema schema, Path keys) {
    this.schema = schema;
    this.keys = keys;
  }

  /** Reads requests from its input. The arguments are the URL, the username and the keys. */
  public static void main(String[] arguments) throws IOException {
    PrintStream responses = new PrintStream(System.out, true, UTF_8);
    System.setOut(System.err);
    RolloutInstance instance =
        new RolloutInstance(new Schema(arguments[0], arguments[1]), Path.of(arguments[2]));
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      responses.println(instance.apply(line));
    }
    System.exit(0);
  }

  Application application() {
    return running.application;
  }

  @Override
  public String apply(String request) {
    String[] words = request.split(" ");
    try {
      return switch (words[0]) {
        case "start" -> start(words[1]);
        case "stop" -> stop();
        default -> application().factory().callInTransaction(entities -> serve(words, entities));
      };
    } catch (RuntimeException ex) {
      for (Throwable cause = ex; cause != null; cause = cause.getCause()) {
        if (cause instanceof ConstraintViolationException) {
          return DUPLICATE;
        }
      }
      return "failed: "
          + NestedExceptionUtils.getMostSpecificCause(ex).toString().replaceAll("\\R", " ");
    }
  }

  private String start(String version) {
    Class<? extends User> type = version.equals(PLAIN) ? Before.class : After.class;
    ApplicationContextRunner runner =
        version.equals(PLAIN)
            ? withoutLatchkey()
            : Application.version(schema, keys, type)
                .withConfiguration(AutoConfigurations.of(JdbcStoreAutoConfiguration.class))
                .withPropertyValues(
                    "latchkey.store.type=jdbc",
                    "latchkey.store.jdbc.initialize-schema=always",
                    "latchkey.kms.type=file",
                    "latchkey.keysets.customers.rotation.destroy-after=7d",
                    "latchkey.keysets.index.rotation.destroy-after=7d",
                    "latchkey.rotation.recent-use=1h",
                    "latchkey.fields.plaintext.shop_user.email=" + version);
    CompletableFuture<Application> started = new CompletableFuture<>();
    CompletableFuture<Void> stop = new CompletableFuture<>();
    CompletableFuture<Void> stopped =
        CompletableFuture.runAsync(
            () ->
                Application.run(
                    runner,
                    application -> {
                      started.complete(application);
                      stop.join();
                    }),
            task -> new Thread(task, "instance-" + version).start());
    CompletableFuture.anyOf(started, stopped).join();
    running = new Running(started.join(), type, stop, stopped);
    return DONE;
  }

  private ApplicationContextRunner withoutLatchkey() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceAutoConfiguration.class, HibernateJpaAutoConfiguration.class))
        .withBean(
            PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(Before.class.getName()))
        .withPropertyValues(
            "spring.datasource.url=" + schema.url(),
            "spring.datasource.username=" + schema.user(),
            "spring.datasource.hikari.minimum-idle=1",
            "spring.jpa.hibernate.ddl-auto=none");
  }

  private String stop() {
    if (running != null) {
      running.stop.complete(null);
      running.stopped.join();
      running = null;
    }
    return DONE;
  }

  private String serve(String[] words, EntityManager entities) {
    if (words[0].equals("find")) {
      return entities
          .createQuery("from Member where email = :email", running.type)
          .setParameter("email", words[1].toLowerCase(Locale.ROOT))
          .getResultList()
          .toString();
    }
    User user = entities.find(running.type, Long.valueOf(words[1]));
    if (user == null && words[0].equals("save")) {
      user = running.type == Before.class ? new Before() : new After();
      user.id = Long.valueOf(words[1]);
      user.email(words[2]);
      entities.persist(user);
      return DONE;
    }
    String before = String.valueOf(user);
    if (user != null) {
      switch (words[0]) {
        case "save" -> user.email(words[2]);
        case "clear" -> user.email(null);
        case "move" -> user.city = words[2];
        case "remove" -> entities.remove(user);
        default -> throw new IllegalArgumentException(words[0]);
      }
    }
    return before;
  }
}
