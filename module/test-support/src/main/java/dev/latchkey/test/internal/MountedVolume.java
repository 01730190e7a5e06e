package dev.latchkey.test.internal;

import static org.awaitility.Awaitility.await;

import dev.latchkey.secret.RotatingSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a volume as the kubelet does: all files of a version together, by replacing one link. */
public final class MountedVolume {

  /** How often the test of a client replaces its volume. */
  public static final int REPLACEMENTS = Integer.getInteger("latchkey.volume.replacements", 5);

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Path directory;
  private @Nullable Path current;
  private int version;

  public MountedVolume(Path directory) {
    this.directory = directory;
  }

  /** Replaces all files. */
  public void write(Map<String, String> files) {
    try {
      Path next = Files.createDirectories(directory.resolve("..version" + ++version));
      for (Map.Entry<String, String> each : files.entrySet()) {
        Files.writeString(next.resolve(each.getKey()), each.getValue());
      }
      Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), next.getFileName());
      Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
      for (String each : files.keySet()) {
        if (!Files.isSymbolicLink(directory.resolve(each))) {
          Files.createSymbolicLink(directory.resolve(each), Path.of("..data", each));
        }
      }
      if (current != null) {
        delete(current);
      }
      current = next;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Replaces username and password, and waits until a secret that follows the volume has both. */
  public void rotate(RotatingSecret secret, String username, String password) {
    Map<String, String> files = Map.of("username", username, "password", password);
    write(files);
    await("%s has version %s".formatted(secret, version))
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .until(() -> has(secret, files) || (secret.refresh(TIMEOUT) && has(secret, files)));
  }

  private static boolean has(RotatingSecret secret, Map<String, String> files) {
    return secret.current().texts().equals(files);
  }

  private static void delete(Path version) throws IOException {
    try (var files = Files.list(version)) {
      for (Path each : files.toList()) {
        Files.delete(each);
      }
    }
    Files.delete(version);
  }
}
