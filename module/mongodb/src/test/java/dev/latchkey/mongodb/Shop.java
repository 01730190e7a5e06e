package dev.latchkey.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.event.CommandFailedEvent;
import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandSucceededEvent;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.store.Backend;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.bson.Document;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.mongodb.autoconfigure.MongoClientSettingsBuilderCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.mongodb.core.MongoTemplate;
import org.springframework.data.mongodb.core.ReactiveMongoTemplate;
import org.springframework.data.mongodb.core.query.Criteria;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.data.mongodb.core.query.Update;
import reactor.core.publisher.Mono;

/** An application with both drivers, and a collection of its own. */
final class Shop implements AutoCloseable {

  static final String COUNT = "count";

  final String collection = "c" + UUID.randomUUID().toString().substring(0, 8);
  private final MongoServer server = MongoServer.shared();
  private final ConfigurableApplicationContext context;
  private final List<String> commands = new CopyOnWriteArrayList<>();
  private final AtomicReference<Runnable> afterNext = new AtomicReference<>(() -> {});
  private int version;

  /** Starts with the first user in the memory store, unless the properties name another store. */
  Shop(String... properties) {
    server.allow(user(0), password(0));
    server.shop().getCollection(collection).insertOne(new Document("_id", COUNT).append(COUNT, 0));
    context =
        new SpringApplicationBuilder(Application.class)
            .properties(
                "spring.main.banner-mode=off",
                "logging.level.org.mongodb=warn",
                "spring.mongodb.uri=" + server.uri(),
                "latchkey.store.type=memory",
                "latchkey.refresh.interval=1h",
                "latchkey.secrets.catalog.reference=vault@secret/catalog",
                "latchkey.mongodb.secret=catalog")
            .initializers((GenericApplicationContext each) -> addBeans(each))
            .run(Stream.of(properties).map("--"::concat).toArray(String[]::new));
  }

  private void addBeans(GenericApplicationContext beans) {
    if ("memory".equals(beans.getEnvironment().getProperty("latchkey.store.type"))) {
      Backend backend = Backend.create(beans.getEnvironment());
      backend
          .secrets()
          .write("secret/catalog", Map.of("username", user(0), "password", password(0)), 0);
      beans.registerBean(Backend.class, () -> backend);
    }
    CommandListener listener =
        new CommandListener() {
          @Override
          public void commandSucceeded(CommandSucceededEvent event) {
            afterNext.getAndSet(() -> {}).run();
          }

          @Override
          public void commandFailed(CommandFailedEvent event) {
            commands.add(event.getCommandName());
          }
        };
    beans.registerBean(
        MongoClientSettingsBuilderCustomizer.class,
        () -> each -> each.addCommandListener(listener));
  }

  /** Runs before the driver continues after the next command that succeeds. */
  void afterNextCommand(Runnable action) {
    afterNext.set(action);
  }

  List<String> failedCommands() {
    return commands;
  }

  String user(int number) {
    return collection + "v" + number;
  }

  private static String password(int number) {
    return "password" + number;
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  MongoTemplate blocking() {
    return bean(MongoTemplate.class);
  }

  ReactiveMongoTemplate reactive() {
    return bean(ReactiveMongoTemplate.class);
  }

  RotatingSecret secret() {
    return bean(RotatingSecret.class);
  }

  /** Writes a version, which the application learns of only if it asks. */
  void store(Map<String, String> fields) {
    bean(Backend.class)
        .secrets()
        .write("secret/catalog", new HashMap<>(fields), secret().current().version());
  }

  /** Creates and stores the next user, and returns the one before. */
  String storeNextUser() {
    version++;
    server.allow(user(version), password(version));
    store(Map.of("username", user(version), "password", password(version)));
    return user(version - 1);
  }

  /** Moves to the next user, and returns the one before. */
  String rotate() {
    String before = storeNextUser();
    refresh();
    return before;
  }

  void refresh() {
    assertThat(secret().refresh(Duration.ofSeconds(30))).as("rotated").isTrue();
  }

  void increment() {
    blocking().updateFirst(counter(), new Update().inc(COUNT, 1), collection);
  }

  Mono<?> incrementReactively() {
    return reactive().updateFirst(counter(), new Update().inc(COUNT, 1), collection);
  }

  private static Query counter() {
    return Query.query(Criteria.where("_id").is(COUNT));
  }

  /** As another client sees it. */
  int count() {
    return server
        .shop()
        .getCollection(collection)
        .find(new Document("_id", COUNT))
        .first()
        .getInteger(COUNT);
  }

  @Override
  public void close() {
    context.close();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
