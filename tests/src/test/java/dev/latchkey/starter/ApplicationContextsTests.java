package dev.latchkey.starter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.Aead;
import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.AsyncTaskExecutor;

/** Several contexts in one JVM, and settings of Spring that change when and where code runs. */
@Tag("slow")
class ApplicationContextsTests {

  @TempDir private Path directory;

  @Test
  void sharesTheStoreOfTwoApplicationsInOneJvm() throws Exception {
    try (ConfigurableApplicationContext first = start("shared")) {
      byte[] ciphertext;
      try (ConfigurableApplicationContext second = start("shared")) {
        ciphertext = encrypt(second);
      }
      assertThat(decrypt(first, ciphertext)).isEqualTo("card");
    }
  }

  @Test
  void separatesApplicationsThatHaveTheirOwnStores() throws Exception {
    try (ConfigurableApplicationContext first = start("first");
        ConfigurableApplicationContext second = start("second")) {
      byte[] ciphertext = encrypt(first);
      assertThatExceptionOfType(GeneralSecurityException.class)
          .isThrownBy(() -> decrypt(second, ciphertext));

      first.close();
      assertThat(decrypt(second, encrypt(second))).isEqualTo("card");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Cards.class, Application.class})
  void injectsKeysInAChildContext(Class<?> child) throws Exception {
    try (ConfigurableApplicationContext parent = start("store")) {
      byte[] ciphertext;
      try (ConfigurableApplicationContext context =
          new SpringApplicationBuilder(child)
              .parent(parent)
              .web(WebApplicationType.NONE)
              .run(arguments("store"))) {
        assertThat(context.getBean(Cards.class)).isNotSameAs(parent.getBean(Cards.class));
        ciphertext = encrypt(context);
      }
      assertThat(decrypt(parent, ciphertext)).isEqualTo("card");
    }
  }

  @Test
  void followsKeysAndConnectsPoolsWithLazyInitialization() throws Exception {
    try (ConfigurableApplicationContext context =
        start(
            "store",
            "--spring.main.lazy-initialization=true",
            "--app.password=${vault@secret/orders-db?generate=32#password}",
            "--latchkey.secrets.orders-db.reference=vault@secret/orders-db",
            "--latchkey.datasource.secret=orders-db")) {
      assertThat(context.getBean("latchkeyRefreshSchedule", SmartLifecycle.class).isRunning())
          .isTrue();
      assertThat(decrypt(context, encrypt(context))).isEqualTo("card");
      assertThat(
              context
                  .getBean(HikariDataSource.class)
                  .getCredentialsProvider()
                  .getCredentials()
                  .getPassword())
          .hasSize(32)
          .isEqualTo(context.getEnvironment().getProperty("app.password"));
    }
  }

  @Test
  void rotatesWhileVirtualThreadsEncrypt() throws Exception {
    try (ConfigurableApplicationContext context =
        start("store", "--spring.threads.virtual.enabled=true")) {
      AsyncTaskExecutor executor = context.getBean(AsyncTaskExecutor.class);
      Callable<Boolean> task =
          () -> {
            assertThat(decrypt(context, encrypt(context))).isEqualTo("card");
            return Thread.currentThread().toString().startsWith("VirtualThread");
          };
      List<Future<Boolean>> virtual = new ArrayList<>();
      for (int i = 0; i < 500; i++) {
        virtual.add(executor.submit(task));
        if (i % 100 == 50) {
          context
              .getBean(RotationService.class)
              .find("orders")
              .orElseThrow()
              .perform(KeyAction.ROTATE, null, true, "test");
        }
      }
      for (Future<Boolean> each : virtual) {
        assertThat(each.get()).isTrue();
      }
    }
  }

  private static byte[] encrypt(ApplicationContext context) throws GeneralSecurityException {
    return context.getBean(Cards.class).aead.encrypt("card".getBytes(UTF_8), null);
  }

  private static String decrypt(ApplicationContext context, byte[] ciphertext)
      throws GeneralSecurityException {
    return new String(context.getBean(Cards.class).aead.decrypt(ciphertext, null), UTF_8);
  }

  private ConfigurableApplicationContext start(String store, String... more) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(Stream.of(arguments(store), more).flatMap(Stream::of).toArray(String[]::new));
  }

  private String[] arguments(String store) {
    return new String[] {
      "--latchkey.keysets.orders.template=AES256_GCM",
      "--latchkey.store.file.directory=" + directory.resolve(store),
      "--latchkey.store.file.key=" + directory.resolve(store + ".key")
    };
  }

  @SuppressWarnings("NullAway.Init")
  static class Cards {

    @RotatingKey("orders")
    private Aead aead;
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import(Cards.class)
  static class Application {

    /** It is never connected. */
    @Bean
    HikariDataSource pool() {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:1/postgres");
      pool.setUsername("app");
      return pool;
    }
  }
}
