package dev.latchkey.benchmarks;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.FileSystemUtils;

/**
 * Measures startup with many keysets in the embedded store, compared with OpenBao: when they are
 * created, and when they exist. The argument is the number of keysets (default: 1000).
 */
public final class ManyKeysets {

  private ManyKeysets() {}

  public static void main(String[] arguments) throws IOException {
    LoggingSystem.get(ManyKeysets.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    int keysets = arguments.length == 0 ? 1000 : Integer.parseInt(arguments[0]);
    Path directory = Files.createTempDirectory("latchkey");
    try (BaoServer server = BaoServer.start()) {
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      Map<String, Object> vault =
          Map.of(
              "latchkey.vault.uri",
              server.uri().toString(),
              "latchkey.vault.token",
              server.rootToken());
      for (int count : new int[] {20, keysets}) { // the first round loads the classes
        Map<String, Object> file =
            Map.of(
                "latchkey.store.type", "file",
                "latchkey.store.file.directory", directory.resolve("store" + count).toString(),
                "latchkey.store.file.key", directory.resolve("key" + count).toString());
        for (String start : new String[] {"new", "existing"}) {
          long embedded = millis(file, count);
          long openBao = millis(vault, count);
          System.out.printf(
              "%d %s keysets: embedded %d ms, OpenBao %d ms, ratio %.2f%n",
              count, start, embedded, openBao, (double) embedded / openBao);
        }
      }
    } finally {
      FileSystemUtils.deleteRecursively(directory);
    }
  }

  private static long millis(Map<String, Object> store, int keysets) {
    Map<String, Object> properties = new HashMap<>(store);
    properties.put("spring.application.name", "shop" + keysets);
    properties.put("latchkey.store.create-keys-at", "anywhere");
    for (int i = 0; i < keysets; i++) {
      properties.put("latchkey.keysets.k" + i + ".template", "AES256_GCM");
    }
    try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("benchmark", properties));
      ConfigurationPropertySources.attach(context.getEnvironment());
      context.register(KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class);
      long start = System.nanoTime();
      context.refresh();
      return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }
  }
}
