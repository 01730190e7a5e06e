package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A path that was looked up, as a rotating secret that continues from the value that was found. */
public final class FollowedPath implements AutoCloseable {

  private final String name;
  private final ContinuedSource source;
  private final RotatingSecrets secrets;
  private final RotatingSecret secret;

  /**
   * @param found what the lookup found, or null if the path had no value
   * @param requireUsable gets the value in use and another one, and throws a {@link
   *     LatchkeyException} if that must not replace it
   */
  public FollowedPath(
      SecretReference path,
      @Nullable SecretValue found,
      BiConsumer<SecretValue, SecretValue> requireUsable,
      Polling polling) {
    this.name = path.toString();
    this.source =
        new ContinuedSource(polling.sources().apply(path.prefix()), path, found, requireUsable);
    this.secrets =
        new RotatingSecrets(
            List.of(new RotatingSecretDefinition(name, path, Duration.ZERO, null)),
            prefix -> source,
            polling.interval(),
            polling.maxInterval(),
            polling.followers(),
            polling.clock(),
            event -> {});
    this.secret = secrets.get(name);
  }

  /**
   * Starts polling. Sends no request before the first poll is due.
   *
   * @param onChange runs on the thread that polls, when there is a {@link #later} value
   */
  public void start(Runnable onChange) {
    secret.onRotation(value -> onChange.run());
    secrets.openUsed(Runnable::run);
  }

  /** The newest usable value, if it is not the one that the lookup found. */
  public Optional<SecretValue> later() {
    return secret.previous().map(previous -> secret.current());
  }

  /** Whether the source supplies the versions of values. Otherwise, Latchkey counts them. */
  public boolean hasVersions() {
    return source.hasVersions();
  }

  /** Reads the path on the calling thread. */
  public void readNow() {
    try {
      secrets.rotate(name);
    } catch (LatchkeyException ex) {
      // a poll follows immediately, and reports the problem if it persists
    }
  }

  /** Why the last poll failed, and how to fix that. */
  public Optional<Problem> problem() {
    return secrets.problems().stream().findFirst();
  }

  @Override
  public void close() {
    secrets.close();
  }
}
