package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An application whose store outlives its processes, which run one after another in this JVM. */
final class Shop {

  /** The documents that were written since the first startup. */
  final List<KeysetId> written = new CopyOnWriteArrayList<>();

  final List<String> properties =
      new ArrayList<>(
          List.of(
              "spring.application.name=shop",
              "latchkey.owner=shop",
              "spring.main.banner-mode=console",
              "latchkey.keysets.orders.template=AES256_GCM",
              "latchkey.keysets.tokens.template=JWT_ES256"));
  final List<Class<?>> sources = new ArrayList<>(List.of(Latchkey.class));

  /** Whether only the writer of a generation knows that polls show it. */
  boolean usesChangeMarks;

  /** The name of a document that the policy does not allow to be written. */
  String denied = "";

  final KeysetStore documents = new MemoryKeysetStore(Clock.systemUTC());
  KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  final MemorySecretSource secrets = new MemorySecretSource();
  SecretSource source = secrets;

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    LookupAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationStatusAutoConfiguration.class
  })
  static class Latchkey {}

  record Result(int code, String out) {
    JsonNode json() {
      return JsonMapper.shared().readTree(out);
    }
  }

  /** Starts and stops an instance, and returns the active key of {@code orders}. */
  long deploy() {
    try (ConfigurableApplicationContext instance = application().run()) {
      return instance
          .getBean(RotationService.class)
          .keyset("orders")
          .orElseThrow()
          .metadata()
          .active()
          .id();
    } finally {
      written.clear();
    }
  }

  /** An application that adds the audit event of each action to a list. */
  SpringApplicationBuilder auditedIn(List<AuditEvent> actions) {
    ApplicationListener<ApplicationEvent> trail =
        event -> {
          if (event instanceof AuditApplicationEvent audit
              && audit.getAuditEvent().getType().equals("LATCHKEY_ACTION")) {
            actions.add(audit.getAuditEvent());
          }
        };
    return application().listeners(trail);
  }

  /** Runs the jar with options that are written without {@code --latchkey.}. */
  Result act(String... options) {
    return run(Stream.of(options).map(it -> "--latchkey." + it).toArray(String[]::new));
  }

  Result run(String... arguments) {
    return run(application(), "shop.jar " + String.join(" ", arguments), arguments);
  }

  /** Fails if the application starts. */
  static Result run(SpringApplicationBuilder application, String command, String... passed) {
    List<Result> atExit = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Jvm jvm =
        new Jvm(command, hook -> {}, code -> atExit.add(new Result(code, out.toString(UTF_8))));
    application.addBootstrapRegistryInitializer(
        it -> it.register(Jvm.class, InstanceSupplier.of(jvm)));
    PrintStream before = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    try {
      assertThatExceptionOfType(RuntimeException.class)
          .isThrownBy(() -> application.run(passed).close());
    } finally {
      System.setOut(before);
    }
    return atExit.get(0);
  }

  SpringApplicationBuilder application() {
    return configure(new SpringApplicationBuilder());
  }

  SpringApplicationBuilder configure(SpringApplicationBuilder builder) {
    Backend backend = new Backend("test", usesChangeMarks, new RecordingStore(), kms, source);
    return builder
        .sources(sources.toArray(Class<?>[]::new))
        .web(WebApplicationType.NONE)
        .properties(properties.toArray(String[]::new))
        .addBootstrapRegistryInitializer(
            it -> it.register(Backend.class, InstanceSupplier.of(backend)));
  }

  private final class RecordingStore implements KeysetStore {

    private final Map<KeysetId, Long> own = new ConcurrentHashMap<>();

    @Override
    public Optional<StoredDocument> load(KeysetId keyset) {
      return documents.load(keyset);
    }

    @Override
    public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
      if (keyset.name().equals(denied)) {
        throw new LatchkeyException("Permission denied", "Write the policy again.");
      }
      written.add(keyset);
      own.put(keyset, expectedGeneration + 1);
      return documents.save(keyset, content, expectedGeneration);
    }

    @Override
    public Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
      return Optional.of(writtenAt)
          .filter(it -> !usesChangeMarks || own.getOrDefault(keyset, 0L) >= generation);
    }

    @Override
    public String location(KeysetId keyset) {
      return documents.location(keyset);
    }
  }
}
