package dev.latchkey.directory;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.StoreContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reads mounted files, as in {@code dir@orders-db#password}. All fields are of one version: where
 * the platform replaces all files of a volume together, they are read through one target of its
 * link; elsewhere, once their content has not changed for a while.
 *
 * <p>On some volumes, as on Cloud Run, times say nothing about the content, and each read is a paid
 * request. A check therefore compares the content too, but only once in each refresh interval.
 */
final class DirectorySecretSource implements SecretSource {

  private static final Logger logger = LoggerFactory.getLogger(DirectorySecretSource.class);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** How many times the files may change while they are read, or settle. */
  private static final int ATTEMPTS = 10;

  private final SingletonSupplier<DirectoryProperties> properties;
  private final SingletonSupplier<RefreshProperties> refresh;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();
  private final Clock clock;
  private final AtomicBoolean warned = new AtomicBoolean();

  /**
   * The last content of a path.
   *
   * @param onlyTimesChanged whether the files seemed to change, although their content did not
   */
  private record Reading(Content content, Instant at, boolean onlyTimesChanged) {}

  DirectorySecretSource(StoreContext context) {
    this.properties =
        SingletonSupplier.of(
            () -> context.bind(DirectoryProperties.PREFIX, DirectoryProperties.class));
    this.refresh =
        SingletonSupplier.of(() -> context.bind("latchkey.refresh", RefreshProperties.class));
    this.clock = context.clock();
  }

  private Path root() {
    return UserPaths.of(properties.obtain().root().toString()).toAbsolutePath();
  }

  private Duration settle() {
    return properties.obtain().settle();
  }

  @Override
  public String prefix() {
    return "dir";
  }

  @Override
  public void open() {
    properties.obtain();
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    if (version != null) {
      throw new LatchkeyException(
          "%s has no version %s: files have no versions".formatted(path, version),
          "Remove ?version.");
    }
    MountedFiles earlierFiles = null;
    Content earlier = null;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      MountedFiles files = look(path);
      if (files == null) {
        return Optional.empty();
      }
      Instant now = clock.instant();
      Duration left = files.unsettledFor(settle(), now);
      Content content = content(path, files);
      boolean isUntouched = files.equals(look(path));
      boolean hasSettled = isUntouched && left.isZero();
      if (hasSettled || (earlier != null && content.isSameAs(earlier))) {
        SecretValue value = content.orThrow();
        readings.put(path, new Reading(content, now, !hasSettled && !files.equals(earlierFiles)));
        warnIfReadableByOthers(files);
        return Optional.of(value);
      }
      if (!files.replacedAtOnce()) {
        earlierFiles = files;
        earlier = content;
        pause(isUntouched ? left : settle());
      }
    }
    throw new StoreUnavailableException(
        "The files of %s keep changing".formatted(place(path)),
        "Let the program that writes the files replace them all at the same time, as"
            + " Kubernetes does. Otherwise, it must leave them unchanged for at least"
            + " latchkey.directory.settle.");
  }

  private Content content(String path, MountedFiles files) {
    return Content.read(files, prefix() + "@" + path);
  }

  /** The files of a secret as they are now; null if there are none. */
  private @Nullable MountedFiles look(String path) {
    try {
      return MountedFiles.at(PercentEncoding.decode(path), root());
    } catch (IOException ex) {
      throw MountedFiles.unreadable(place(path), ex);
    }
  }

  private Path place(String path) {
    return root().resolve(PercentEncoding.decode(path).replaceFirst("^/", ""));
  }

  private static void pause(Duration duration) {
    try {
      Thread.sleep(duration.toMillis());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException(
          "Interrupted while files were changing", "Read the secret again.");
    }
  }

  @Override
  public News check(String path, SecretValue held) {
    MountedFiles files = look(path);
    if (files == null) {
      return News.CHANGED; // reading it shows why
    }
    boolean looksSame = held.revision().filter(files.revision()::equals).isPresent();
    if (files.replacedAtOnce()) {
      return looksSame ? News.UNCHANGED : News.CHANGED;
    }
    Instant now = clock.instant();
    Content inUse = Content.of(held);
    Reading last = readings.computeIfAbsent(path, it -> new Reading(inUse, now, false));
    if (Duration.between(last.at(), now).abs().compareTo(refresh.obtain().interval()) >= 0) {
      if (!content(path, files).isSameAs(inUse)) {
        return News.CHANGED;
      }
      last = new Reading(inUse, now, !looksSame);
      readings.put(path, last);
    }
    boolean isFresh = !files.unsettledFor(settle().plus(CHECK_INTERVAL), now).isZero();
    if (looksSame || (last.onlyTimesChanged() && isFresh)) {
      return last.content().isSameAs(inUse) ? News.UNCHANGED : News.CHANGED;
    }
    Duration left = files.unsettledFor(settle(), now);
    // files from the future would not settle before the clock reaches their time: read waits for
    // them
    return left.isZero() || left.equals(settle()) ? News.CHANGED : News.UNPROVED;
  }

  @Override
  public Optional<Duration> checkInterval() {
    return Optional.of(CHECK_INTERVAL);
  }

  /** The rejected value may be a mixture of two versions, whose last file was just written. */
  @Override
  public Optional<SecretValue> readInstead(String path, SecretValue rejected) {
    MountedFiles files = look(path);
    boolean isSame = files != null && content(path, files).isSameAs(Content.of(rejected));
    return isSame ? Optional.empty() : read(path, null);
  }

  /** Waits until logging is initialized, since the first reads come before that. */
  private void warnIfReadableByOthers(MountedFiles files) {
    if (logger.isWarnEnabled() && !warned.get()) {
      files
          .readableByOthers()
          .filter(file -> warned.compareAndSet(false, true))
          .ifPresent(
              file ->
                  logger.warn(
                      "Every user of this machine or container can read {}. Allow only the user of"
                          + " the application: with defaultMode: 0440 and fsGroup in Kubernetes, or"
                          + " with uid and mode: 0400 in Docker Swarm. With Compose, restrict the file on the host",
                      file));
    }
  }

  @Override
  public boolean mayLease(String path) {
    return false;
  }

  @Override
  public String description() {
    return "directory " + root();
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return Optional.of(
        isFirst
            ? "Mount the secret at %s, or set latchkey.directory.root to the directory that contains it."
                .formatted(place(path))
            : "To add the field, mount the file %s.".formatted(place(path).resolve(field)));
  }
}
