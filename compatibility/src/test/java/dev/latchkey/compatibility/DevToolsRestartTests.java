package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import java.net.URL;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.devtools.restart.classloader.RestartClassLoader;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Restarts an application as devtools does: in the same JVM, with its classes loaded again. */
final class DevToolsRestartTests {

  @TempDir private Path directory;

  @Test
  void keepsKeysWhenDevToolsRestartsTheApplication() throws Exception {
    String[] embedded = {
      "--latchkey.store.file.directory=" + directory + "/store",
      "--latchkey.store.file.key=" + directory + "/key"
    };

    byte[] ciphertext = restart("encrypt", new byte[] {7}, embedded);

    assertThat(restart("decrypt", ciphertext, embedded)).containsExactly(7);
  }

  /** Runs the application once, and waits for the end of its threads. */
  static byte[] restart(String method, byte[] input, String[] store) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    URL classes = Application.class.getProtectionDomain().getCodeSource().getLocation();
    RestartClassLoader restarted = new RestartClassLoader(previous, new URL[] {classes});
    try (restarted) {
      thread.setContextClassLoader(restarted);
      Class<?> application = restarted.loadClass(Application.class.getName());
      assertThat(application).isNotSameAs(Application.class);
      return (byte[])
          application.getMethod(method, String[].class, byte[].class).invoke(null, store, input);
    } finally {
      thread.setContextClassLoader(previous);
      await("the end of all threads that hold the old classes")
          .until(
              () ->
                  Thread.getAllStackTraces().keySet().stream()
                      .noneMatch(each -> each.getContextClassLoader() == restarted));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @SuppressWarnings("NullAway.Init")
  public static class Application {

    @RotatingKey("orders")
    private Aead aead;

    public static byte[] encrypt(String[] store, byte[] plaintext) throws Exception {
      try (ConfigurableApplicationContext context = start(store)) {
        return context.getBean(Application.class).aead.encrypt(plaintext, null);
      }
    }

    public static byte[] decrypt(String[] store, byte[] ciphertext) throws Exception {
      try (ConfigurableApplicationContext context = start(store)) {
        return context.getBean(Application.class).aead.decrypt(ciphertext, null);
      }
    }

    private static ConfigurableApplicationContext start(String[] store) {
      return new SpringApplicationBuilder(Application.class)
          .web(WebApplicationType.NONE)
          .properties(
              "spring.cloud.vault.enabled=false",
              "spring.cloud.compatibility-verifier.enabled=false",
              "latchkey.keysets.orders.template=AES256_GCM")
          .run(store);
    }
  }
}
