package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The source of one path that was looked up. Its first answer is the value of the lookup, and a
 * later one that the application cannot use is a failure. The engine calls it from one thread at a
 * time.
 */
final class ContinuedSource implements SecretSource {

  private final SecretSource source;
  private final SecretReference reference;
  private final BiConsumer<SecretValue, SecretValue> requireUsable;

  /** Represents a path without a value, whose references have a fallback. */
  private final SecretValue nothing;

  private volatile SecretValue last;
  private volatile boolean continued;
  private volatile boolean leased;

  ContinuedSource(
      SecretSource source,
      SecretReference reference,
      @Nullable SecretValue found,
      BiConsumer<SecretValue, SecretValue> requireUsable) {
    this.source = source;
    this.reference = reference;
    this.requireUsable = requireUsable;
    this.nothing = SecretValue.keyValue(reference.path(), Map.of(), 0);
    this.last = found != null ? found : nothing;
  }

  boolean hasVersions() {
    return last.version() > 0;
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    if (!continued || leased) {
      continued = true;
      return Optional.of(last);
    }
    Optional<SecretValue> found = reference.isHierarchy() ? settled(path) : source.readNewest(path);
    if (found.isEmpty()) {
      return last == nothing ? Optional.of(nothing) : Optional.empty();
    }
    SecretValue next = found.get();
    if (next.lease().isPresent()) {
      leased = true; // an optional import was skipped, so that the kind was unknown
      source.revoke(next.lease().get());
      return Optional.of(last);
    }
    if (!next.values().equals(last.values())) {
      requireUsable(next);
    }
    last = next;
    return found;
  }

  private void requireUsable(SecretValue next) {
    try {
      requireUsable.accept(last, next);
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          "The newest version cannot be used: " + ex.getMessage(),
          "Write a version that the application can use. If a field is no longer needed,"
              + " remove the references to it, and restart the application.",
          ex);
    }
  }

  /** A hierarchy is written and read in several requests, so a change needs a second look. */
  private Optional<SecretValue> settled(String path) {
    Optional<SecretValue> found = source.read(path, null);
    Optional<Map<String, @Nullable Object>> values = found.map(SecretValue::values);
    if (values.filter(each -> !each.equals(last.values())).isPresent()
        && !values.equals(source.read(path, null).map(SecretValue::values))) {
      throw new StoreUnavailableException(
          "%s changed while it was read".formatted(reference), "Wait for the next poll.");
    }
    return found;
  }

  @Override
  public News check(String path, SecretValue held) {
    return held == nothing ? News.CHANGED : source.check(path, held);
  }

  @Override
  public Optional<Duration> checkInterval() {
    return source.checkInterval();
  }

  @Override
  public String description() {
    return source.description();
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return source.howToWrite(path, field, isFirst);
  }
}
